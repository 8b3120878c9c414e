package io.odradek.tools.groups;

import java.io.PrintWriter;
import java.io.Writer;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;

/**
 * Resets the start offsets of one share group like {@code --reset-offsets}, for callers other than the command. The
 * coordinator rejects the change if the group has members.
 */
public record ShareGroupReset(Admin admin, int timeoutMs, String group) {
    /**
     * Returns the new start offset of each partition.
     *
     * @param topic in the syntax of {@code --topic}; empty for all partitions that the group knows
     * @param execute whether to apply the new offsets
     */
    public Map<TopicPartition, Long> run(String topic, ResetStrategy strategy, boolean execute)
            throws ExecutionException, InterruptedException {
        var silent = new PrintWriter(Writer.nullWriter());
        var client = new GroupClient(admin, timeoutMs);
        var groups = new ShareGroupClient(client);
        Collection<TopicPartition> partitions = topic.isEmpty()
                ? groups.offsets(group).keySet()
                : OffsetReset.partitions(client, List.of(TopicArgument.parse(topic)));
        var plan = new ResetPlanner(client, groups::starts, silent, silent).plan(group, partitions, strategy);
        if (execute && !plan.isEmpty()) {
            groups.alterOffsets(group, plan);
        }
        return plan;
    }
}
