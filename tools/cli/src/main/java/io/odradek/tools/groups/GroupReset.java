package io.odradek.tools.groups;

import io.odradek.tools.cli.CommandException;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;

/** Resets the offsets of one group like {@code --reset-offsets}, for callers other than the commands. */
public record GroupReset(Admin admin, int timeoutMs, String group) {
    /**
     * Returns the new offset of each partition.
     *
     * @param topic in the syntax of {@code --topic}; empty for all topics with committed offsets
     * @param execute whether to commit the new offsets
     */
    public Map<TopicPartition, Long> run(String topic, ResetStrategy strategy, boolean execute)
            throws ExecutionException, InterruptedException {
        var silent = new PrintWriter(Writer.nullWriter());
        var topics = topic.isEmpty() ? null : List.of(TopicArgument.parse(topic));
        var plan = new OffsetReset(new GroupClient(admin, timeoutMs), silent, silent, topics, execute)
                .reset(List.of(group), _ -> strategy)
                .get(group);
        if (plan == null) {
            throw new CommandException(
                    "The group '%s' has members, which would overwrite the new offsets: stop its consumers first."
                            .formatted(group));
        }
        return plan;
    }
}
