package io.odradek.tools.topics;

import io.odradek.common.objectstore.BackupAdvice;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;
import org.jspecify.annotations.Nullable;

/**
 * Explains why partitions have no leader, and what to do about it: one message per set of brokers that they wait for.
 */
final class MissingLeaders {
    private static final int NAMED_PARTITIONS_MAX = 3;
    private static final String UNCLEAN_ELECTION_HINT =
            "or accept data loss with an unclean election: kafka-leader-election.sh --election-type unclean";

    /** Partitions by the brokers that are known to have all their records. */
    private final Map<List<Integer>, List<String>> waiting = new LinkedHashMap<>();

    private boolean hasTieredTopic;

    void add(String topic, TopicPartitionInfo info) {
        if (!TopicText.hasLeader(info)) {
            waiting.computeIfAbsent(holders(info), _ -> new ArrayList<>()).add(topic + "-" + info.partition());
        }
    }

    /** A cluster takes backups once any topic is tiered. */
    void addConfig(Config topic) {
        @Nullable ConfigEntry enable = topic.get("remote.storage.enable");
        hasTieredTopic |= enable != null && Boolean.parseBoolean(enable.value());
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    private static List<Integer> holders(TopicPartitionInfo info) {
        List<Integer> eligible = ids(info.elr());
        return eligible.isEmpty() ? ids(info.lastKnownElr()) : eligible;
    }

    private static List<Integer> ids(@Nullable List<Node> nodes) {
        return nodes == null ? List.of() : nodes.stream().map(Node::id).sorted().toList();
    }

    /**
     * @param live the running brokers
     */
    List<String> messages(Set<Integer> live) {
        return Stream.concat(
                        hasTieredTopic ? Stream.of(BackupAdvice.POSSIBLE) : Stream.empty(),
                        waiting.entrySet().stream().map(one -> message(one.getValue(), one.getKey(), live)))
                .toList();
    }

    private static String message(List<String> partitions, List<Integer> holders, Set<Integer> live) {
        String subject = names(partitions) + (partitions.size() == 1 ? " has" : " have") + " no leader";
        if (holders.isEmpty()) {
            return subject
                    + ": no replica is known to have all records. Start the brokers that are down,"
                    + " or elect the best remaining replica: kafka-leader-election.sh"
                    + " --election-type unclean";
        }
        List<Integer> down = holders.stream().filter(id -> !live.contains(id)).toList();
        return down.isEmpty()
                ? ("%s: the log directory in which broker %s had all records is missing or was"
                                + " restored from an older copy, or the replica is corrupt (see its server.log)."
                                + " Bring that disk back, start the other replicas, %s")
                        .formatted(subject, join(holders), UNCLEAN_ELECTION_HINT)
                : "%s: broker %s had all records and is not running. Start it, %s"
                        .formatted(subject, join(down), UNCLEAN_ELECTION_HINT);
    }

    private static String names(List<String> partitions) {
        String first = partitions.stream().limit(NAMED_PARTITIONS_MAX).collect(Collectors.joining(", "));
        return partitions.size() > NAMED_PARTITIONS_MAX
                ? "%s and %d more".formatted(first, partitions.size() - NAMED_PARTITIONS_MAX)
                : first;
    }

    private static String join(List<Integer> ids) {
        return ids.stream().map(String::valueOf).collect(Collectors.joining(" or "));
    }
}
