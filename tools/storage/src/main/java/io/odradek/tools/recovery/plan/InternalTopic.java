package io.odradek.tools.recovery.plan;

import io.odradek.common.id.ReservedTopics;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The coordinators' topics, whose configs follow from {@code server.properties} and need not be guessed. */
enum InternalTopic {
    OFFSETS(ReservedTopics.GROUPS, "offsets.topic.num.partitions", "offsets.topic.segment.bytes", ""),
    TRANSACTIONS(
            ReservedTopics.TRANSACTIONS,
            "transaction.state.log.num.partitions",
            "transaction.state.log.segment.bytes",
            "transaction.state.log.min.isr"),
    SHARES(
            ReservedTopics.SHARES,
            "share.coordinator.state.topic.num.partitions",
            "share.coordinator.state.topic.segment.bytes",
            "share.coordinator.state.topic.min.isr");

    private static final int DEFAULT_PARTITIONS = 50;
    private static final int DEFAULT_SEGMENT_BYTES = 100 << 20;
    private static final int DEFAULT_MIN_ISR = 2;

    private final String topic;
    private final String partitionsKey;
    private final String segmentBytesKey;
    private final String minIsrKey;

    InternalTopic(String topic, String partitionsKey, String segmentBytesKey, String minIsrKey) {
        this.topic = topic;
        this.partitionsKey = partitionsKey;
        this.segmentBytesKey = segmentBytesKey;
        this.minIsrKey = minIsrKey;
    }

    static Optional<InternalTopic> named(String name) {
        return Arrays.stream(values()).filter(kind -> kind.topic.equals(name)).findFirst();
    }

    /** 0 for any other topic. */
    static int configuredPartitions(String name, SurveyedCluster cluster) {
        return named(name)
                .map(kind -> cluster.highestSetting(kind.partitionsKey).orElse(DEFAULT_PARTITIONS))
                .orElse(0);
    }

    List<String> settingKeys() {
        return minIsrKey.isEmpty()
                ? List.of(partitionsKey, segmentBytesKey)
                : List.of(partitionsKey, segmentBytesKey, minIsrKey);
    }

    /** The configs with which a broker creates it. */
    Map<String, String> configs(SurveyedCluster cluster) {
        Map<String, String> configs = new TreeMap<>(
                switch (this) {
                    case OFFSETS -> Map.of("cleanup.policy", "compact", "compression.type", "producer");
                    case TRANSACTIONS ->
                        Map.of(
                                "cleanup.policy", "compact",
                                "compression.type", "uncompressed",
                                "unclean.leader.election.enable", "false");
                    case SHARES ->
                        Map.of(
                                "cleanup.policy", "delete",
                                "retention.ms", "-1",
                                "retention.bytes", "-1",
                                "compression.type", "producer");
                });
        configs.put(
                "segment.bytes",
                Integer.toString(cluster.highestSetting(segmentBytesKey).orElse(DEFAULT_SEGMENT_BYTES)));
        if (!minIsrKey.isEmpty()) {
            configs.put(
                    "min.insync.replicas",
                    Integer.toString(cluster.highestSetting(minIsrKey).orElse(DEFAULT_MIN_ISR)));
        }
        return configs;
    }
}
