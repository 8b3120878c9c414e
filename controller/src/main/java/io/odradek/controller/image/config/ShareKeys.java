package io.odradek.controller.image.config;

import static io.odradek.controller.image.config.ConfigKey.ofBoolean;
import static io.odradek.controller.image.config.ConfigKey.ofInt;
import static io.odradek.controller.image.config.ConfigKey.ofString;

import java.util.List;
import java.util.stream.Stream;

/** Share groups (KIP-932), their dead letters, and the topic that their progress is kept in. */
public final class ShareKeys {
    private ShareKeys() {}

    private static final String PREFIX = "group.share.";

    public static final KeyWithBounds SESSION_MS = KeyWithBounds.of(
            PREFIX,
            "session.timeout.ms",
            45_000,
            45_000,
            60_000,
            "How long a member of a share group may be silent before it is put out.");
    public static final KeyWithBounds HEARTBEAT_MS = KeyWithBounds.of(
            PREFIX,
            "heartbeat.interval.ms",
            5_000,
            5_000,
            15_000,
            "How often a member of a share group sends a heartbeat.");
    public static final KeyWithBounds ASSIGNMENT_MS = KeyWithBounds.assignmentInterval("share");
    public static final KeyWithBounds LOCK_MS = KeyWithBounds.of(
            PREFIX,
            "record.lock.duration.ms",
            15_000,
            30_000,
            60_000,
            "How long a member has a record to itself before it is delivered again.");
    public static final KeyWithBounds LOCKS = KeyWithBounds.of(
            PREFIX,
            "partition.max.record.locks",
            100,
            2_000,
            4_000,
            "How many records of a partition the members of a share group may hold at a time; a batch may go beyond it.");
    public static final KeyWithBounds DELIVERIES = KeyWithBounds.of(
            PREFIX, "delivery.count.limit", 2, 5, 10, "How often a record is delivered before it is given up.");
    public static final ConfigKey<Integer> MAX_SIZE =
            ofInt(PREFIX + "max.size", 200, 1, 1_000, "Most members that a share group may have.");
    public static final ConfigKey<Integer> SESSIONS_MAX =
            ofInt(PREFIX + "max.share.sessions", 2_000, 1, "Most members of share groups that fetch from a broker.");
    public static final ConfigKey<Integer> DELAYED_MAX = ofInt(
            PREFIX + "max.delayed.records",
            500_000,
            0,
            "Odradek's own. How many records with a delivery.time header a broker can defer at a time, for about 40 bytes of heap"
                    + " each. Beyond it, a partition waits at its next such record. It keeps as many ready as a follower.");
    public static final ConfigKey<Integer> STANDBY_MIN = ofInt(
            PREFIX + "standby.min.records",
            1_000,
            1,
            "Odradek's own. Followers keep a share partition's delayed records ready for a failover when it has at least so many"
                    + " records from its start offset on.");

    public static final ConfigKey<String> DEAD_LETTER_PREFIX = ofString(
                    "errors.deadletterqueue.topic.name.prefix",
                    "dlq.",
                    "What the name of a topic for dead letters must begin with; empty for anything.")
            .dynamic();
    public static final ConfigKey<Boolean> DEAD_LETTER_CREATION = ofBoolean(
                    "errors.deadletterqueue.auto.create.topics.enable",
                    false,
                    "Whether a topic for dead letters is created when the first one is due.")
            .dynamic();

    public static final ConfigKey<Integer> TOPIC_PARTITIONS = ofInt(
            "share.coordinator.state.topic.num.partitions",
            50,
            1,
            "Partitions of __share_group_state when it is created.");
    public static final ConfigKey<Integer> TOPIC_REPLICAS = ofShort(
            "share.coordinator.state.topic.replication.factor",
            3,
            "Replicas of __share_group_state when it is created; it is not created before so many brokers are there."
                    + " Unless this is set, a node that is a cluster of its own needs one.");
    public static final ConfigKey<Integer> TOPIC_MIN_ISR = ofShort(
            "share.coordinator.state.topic.min.isr",
            2,
            "min.insync.replicas of __share_group_state when it is created.");
    public static final ConfigKey<Integer> TOPIC_SEGMENT_BYTES = ofInt(
            "share.coordinator.state.topic.segment.bytes",
            100 << 20,
            1,
            "segment.bytes of __share_group_state when it is created.");
    public static final ConfigKey<Integer> TOPIC_CODEC = ofInt(
            "share.coordinator.state.topic.compression.codec",
            0,
            0,
            4,
            "Compression of __share_group_state: 0 none, 1 gzip, 2 snappy, 3 lz4, 4 zstd.");
    public static final ConfigKey<Integer> LOAD_BYTES = ofInt(
            "share.coordinator.load.buffer.size", 5 << 20, 1, "Bytes read at once when a share coordinator is loaded.");
    public static final ConfigKey<Integer> WRITE_TIMEOUT_MS = ofInt(
            "share.coordinator.write.timeout.ms",
            5_000,
            1,
            "How long an acknowledgement may wait until it is replicated.");

    private static ConfigKey<Integer> ofShort(String name, int byDefault, String doc) {
        return ConfigKey.key(
                name, ConfigType.SHORT, Integer.toString(byDefault), ValueRule.integer(1, Short.MAX_VALUE), doc);
    }

    static final List<ConfigKey<?>> ALL = Stream.concat(
                    Stream.of(SESSION_MS, HEARTBEAT_MS, ASSIGNMENT_MS, LOCK_MS, LOCKS, DELIVERIES)
                            .flatMap(KeyWithBounds::all),
                    Stream.<ConfigKey<?>>of(
                            MAX_SIZE,
                            SESSIONS_MAX,
                            DELAYED_MAX,
                            STANDBY_MIN,
                            DEAD_LETTER_PREFIX,
                            DEAD_LETTER_CREATION,
                            TOPIC_PARTITIONS,
                            TOPIC_REPLICAS,
                            TOPIC_MIN_ISR,
                            TOPIC_SEGMENT_BYTES,
                            TOPIC_CODEC,
                            LOAD_BYTES,
                            WRITE_TIMEOUT_MS))
            .toList();
}
