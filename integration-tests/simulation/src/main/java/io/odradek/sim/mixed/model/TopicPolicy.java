package io.odradek.sim.mixed.model;

import java.util.Map;

/** The topic settings that hide or remove records. Parsed here, so that the model does not depend on the broker's reading. */
record TopicPolicy(
        boolean compacts,
        boolean deletes,
        long retentionMs,
        long retentionBytes,
        long compactionLagMs,
        long deleteRetentionMs,
        long delayMs,
        boolean discardsRemoteLog) {
    static TopicPolicy of(Map<String, String> configs) {
        String cleanup = configs.getOrDefault("cleanup.policy", "delete");
        return new TopicPolicy(
                cleanup.contains("compact"),
                cleanup.contains("delete"),
                Long.parseLong(configs.getOrDefault("retention.ms", "604800000")),
                Long.parseLong(configs.getOrDefault("retention.bytes", "-1")),
                Long.parseLong(configs.getOrDefault("min.compaction.lag.ms", "0")),
                Long.parseLong(configs.getOrDefault("delete.retention.ms", "86400000")),
                Long.parseLong(configs.getOrDefault("delivery.delay.ms", "0")),
                !Boolean.parseBoolean(configs.get("remote.storage.enable"))
                        && Boolean.parseBoolean(configs.get("remote.log.delete.on.disable")));
    }
}
