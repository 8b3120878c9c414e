package io.odradek.controller.image.config;

import static io.odradek.controller.image.config.ConfigKey.key;
import static io.odradek.controller.image.config.ConfigKey.ofBoolean;
import static io.odradek.controller.image.config.ConfigKey.ofInt;
import static io.odradek.controller.image.config.ConfigKey.ofLong;
import static io.odradek.controller.image.config.ConfigKey.ofOptionalLong;
import static io.odradek.controller.image.config.ConfigKey.ofString;

import java.util.List;

/** Where records are kept, and the broker-wide defaults of topic configs. */
public final class LogKeys {
    private LogKeys() {}

    public static final ConfigKey<String> LOG_DIR = ofString(
                    "log.dir", "/tmp/kafka-logs", "The log directory, where log.dirs is not set.")
            .critical();
    public static final ConfigKey<List<String>> LOG_DIRS = key(
                    "log.dirs",
                    ConfigType.LIST,
                    null,
                    ValueRule.list(),
                    "The directories that keep partitions, separated by commas.")
            .critical();
    public static final ConfigKey<List<String>> CORDONED = key(
                    "cordoned.log.dirs",
                    ConfigType.LIST,
                    "",
                    ValueRule.list(),
                    "Directories of log.dirs that take no new replicas, or * for all. A broker"
                            + " without another gets none.")
            .dynamic();
    public static final ConfigKey<FlushPolicy> FLUSH_POLICY = key(
            "log.flush.policy",
            ConfigType.STRING,
            "sync",
            ValueRule.oneOf("sync", "page-cache").then(FlushPolicy::of),
            "Odradek's own. 'sync': a record counts as replicated when it is on the disk;"
                    + " 'page-cache': when the operating system has it, as in Apache Kafka.");
    public static final ConfigKey<Integer> JOURNAL_BYTES = ofInt(
            "log.journal.bytes",
            64 << 20,
            0,
            1 << 30,
            "Odradek's own. With log.flush.policy=sync, small appends to all partitions of a log directory are flushed"
                    + " together, in a file that grows to this size. Below 65536, each partition flushes its own segment.");
    public static final ConfigKey<Integer> RECOVERY_CHECKPOINT_MS = ofInt(
                    "log.flush.offset.checkpoint.interval.ms",
                    60_000,
                    100,
                    "How often a broker starts to advance the recovery points of its logs. Many logs take turns, for up to 50 s.")
            .roundedUp(0, 100);
    public static final ConfigKey<Integer> RECOVERY_THREADS = ofInt(
                    "num.recovery.threads.per.data.dir", 2, 1, "num.io.threads recover logs.")
            .dynamic()
            .withoutEffect();
    public static final ConfigKey<Integer> SEGMENT_BYTES = ofInt(
                    "log.segment.bytes",
                    1 << 30,
                    1 << 20,
                    "Size at which a log segment is closed and the next one begins.")
            .dynamic();
    public static final ConfigKey<Long> ROLL_MS = ofOptionalLong(
                    "log.roll.ms",
                    1,
                    "Age at which a log segment is closed and the next one begins, in" + " milliseconds.")
            .dynamic();
    public static final ConfigKey<Integer> ROLL_HOURS = ofInt(
            "log.roll.hours",
            168,
            1,
            "Age at which a log segment is closed and the next one begins, in hours,"
                    + " where log.roll.ms is not set.");
    public static final ConfigKey<Long> ROLL_JITTER_MS = ofOptionalLong(
                    "log.roll.jitter.ms",
                    0,
                    "Largest random time by which a segment rolls early, in milliseconds, so that partitions do not all roll at once.")
            .dynamic();
    public static final ConfigKey<Integer> ROLL_JITTER_HOURS = ofInt(
            "log.roll.jitter.hours",
            0,
            0,
            "Largest random time by which a segment rolls early, in hours, where log.roll.jitter.ms is not set.");
    public static final ConfigKey<Integer> INDEX_BYTES = ofInt(
                    "log.index.size.max.bytes", 10 << 20, 4, "Largest size of a segment's offset index.")
            .dynamic();
    public static final ConfigKey<Integer> INDEX_INTERVAL_BYTES = ofInt(
                    "log.index.interval.bytes", 4096, 0, "Bytes of the log between two entries of its offset index.")
            .dynamic();
    public static final ConfigKey<List<String>> CLEANUP_POLICY = key(
                    "log.cleanup.policy",
                    ConfigType.LIST,
                    "delete",
                    ValueRule.someOf("compact", "delete"),
                    "What happens to old records: they are deleted, compacted to the last one"
                            + " of each key, or both.")
            .dynamic();
    public static final ConfigKey<Long> RETENTION_MS = ofOptionalLong(
                    "log.retention.ms", -1, "How long a closed segment is kept, in milliseconds; -1: for ever.")
            .dynamic()
            .roundedUpTo(-1);
    public static final ConfigKey<Integer> RETENTION_MINUTES = key(
                    "log.retention.minutes",
                    ConfigType.INT,
                    null,
                    ValueRule.integer(-1, Integer.MAX_VALUE),
                    "How long a closed segment is kept, in minutes, where log.retention.ms is"
                            + " not set; -1: for ever.")
            .roundedUpTo(-1);
    public static final ConfigKey<Integer> RETENTION_HOURS = ofInt(
                    "log.retention.hours",
                    168,
                    -1,
                    "How long a closed segment is kept, in hours, where neither"
                            + " log.retention.ms nor log.retention.minutes is set; -1: for ever.")
            .roundedUpTo(-1);
    public static final ConfigKey<Long> RETENTION_BYTES = ofLong(
                    "log.retention.bytes",
                    -1,
                    Long.MIN_VALUE,
                    "Bytes of a partition above which its oldest segments are deleted; -1: no" + " limit.")
            .dynamic();
    public static final ConfigKey<Long> RETENTION_CHECK_MS = ofLong(
            "log.retention.check.interval.ms",
            300_000,
            1,
            "How often a broker looks for segments that are too old or too many.");
    public static final ConfigKey<Long> INITIAL_TASK_DELAY_MS = ofLong(
            "log.initial.task.delay.ms",
            30_000,
            0,
            "How long after its start a broker first looks for segments that are too old or too many, unless log.retention.check.interval.ms is shorter.");
    public static final ConfigKey<Long> SCRUB_INTERVAL_MS = ofLong(
            "log.scrub.interval.ms",
            604_800_000,
            -1,
            "Odradek's own. How often every record is read again, to find and repair what a disk"
                    + " changed; 0 or less for never.");
    public static final ConfigKey<Long> QUARANTINE_RETENTION_MS = ofLong(
            "log.quarantine.retention.ms",
            604_800_000,
            0,
            "Odradek's own. How long corrupt replicas, and records truncated after an unclean election, stay in .quarantine of their log directory. They are purged earlier when less than 1 GiB is free.");
    public static final ConfigKey<Long> SCRUB_BYTES_PER_SECOND = ofLong(
            "log.scrub.bytes.per.second",
            10 << 20,
            1024,
            "Odradek's own. Most bytes a second that log.scrub.interval.ms may have" + " read.");
    public static final ConfigKey<Long> SEGMENT_DELETE_DELAY_MS = ofLong(
                    "log.segment.delete.delay.ms",
                    60_000,
                    0,
                    "files are deleted at once; who still reads one may finish.")
            .dynamic()
            .withoutEffect();
    public static final ConfigKey<Long> FLUSH_MESSAGES = ofLong(
                    "log.flush.interval.messages",
                    Long.MAX_VALUE,
                    1,
                    "With log.flush.policy=page-cache, a replica fsyncs when this many records are unflushed, before it acknowledges the last of them.")
            .dynamic();
    public static final ConfigKey<Long> FLUSH_MS = ofOptionalLong(
                    "log.flush.interval.ms",
                    0,
                    "With log.flush.policy=page-cache, the longest time from an append until its fsync begins.")
            .dynamic();
    public static final ConfigKey<Boolean> PREALLOCATE = ofBoolean(
                    "log.preallocate", false, "files grow as they are written.")
            .dynamic()
            .withoutEffect();
    public static final ConfigKey<String> TIMESTAMP_TYPE = key(
                    "log.message.timestamp.type",
                    ConfigType.STRING,
                    "CreateTime",
                    ValueRule.oneOf("CreateTime", "LogAppendTime"),
                    "Whose time a record has: CreateTime, its producer's; LogAppendTime, the" + " broker's.")
            .dynamic();
    public static final ConfigKey<Long> TIMESTAMP_BEFORE_MAX_MS = ofLong(
                    "log.message.timestamp.before.max.ms",
                    Long.MAX_VALUE,
                    0,
                    "How far in the past a record's time may lie.")
            .dynamic();
    public static final ConfigKey<Long> TIMESTAMP_AFTER_MAX_MS = ofLong(
                    "log.message.timestamp.after.max.ms",
                    3_600_000,
                    0,
                    "How far in the future a record's time may lie.")
            .dynamic();
    public static final ConfigKey<Integer> MESSAGE_BYTES = ofInt(
                    "message.max.bytes", 1_048_588, 0, "Size of the largest record batch that a topic takes.")
            .dynamic();
    public static final ConfigKey<Integer> DECOMPRESSED_BYTES = ofInt(
                    "max.decompressed.message.bytes",
                    Integer.MAX_VALUE - 8,
                    1,
                    Integer.MAX_VALUE - 8,
                    "Size of the largest record batch that a topic takes, after decompression; 64 MiB at"
                            + " most, or max.message.bytes if that is more.")
            .dynamic();
    public static final ConfigKey<String> COMPRESSION_TYPE = key(
                    "compression.type",
                    ConfigType.STRING,
                    "producer",
                    ValueRule.oneOf("uncompressed", "zstd", "lz4", "snappy", "gzip", "producer"),
                    "How batches are stored; 'producer' keeps what was sent.")
            .dynamic();
    public static final ConfigKey<Integer> GZIP_LEVEL = key(
                    "compression.gzip.level",
                    ConfigType.INT,
                    "-1",
                    ValueRule.integer(1, 9).or(-1),
                    "Level for compression.type=gzip; -1: the library's own.")
            .dynamic();
    public static final ConfigKey<Integer> LZ4_LEVEL = ofInt(
                    "compression.lz4.level", 9, 1, 17, "Level for compression.type=lz4.")
            .dynamic();
    public static final ConfigKey<Integer> ZSTD_LEVEL = ofInt(
                    "compression.zstd.level", 3, -131072, 22, "Level for compression.type=zstd.")
            .dynamic();

    static final List<ConfigKey<?>> ALL = List.of(
            LOG_DIR,
            LOG_DIRS,
            CORDONED,
            FLUSH_POLICY,
            JOURNAL_BYTES,
            RECOVERY_CHECKPOINT_MS,
            QUARANTINE_RETENTION_MS,
            SCRUB_INTERVAL_MS,
            SCRUB_BYTES_PER_SECOND,
            RECOVERY_THREADS,
            SEGMENT_BYTES,
            ROLL_MS,
            ROLL_HOURS,
            ROLL_JITTER_MS,
            ROLL_JITTER_HOURS,
            INDEX_BYTES,
            INDEX_INTERVAL_BYTES,
            CLEANUP_POLICY,
            RETENTION_MS,
            RETENTION_MINUTES,
            RETENTION_HOURS,
            RETENTION_BYTES,
            RETENTION_CHECK_MS,
            INITIAL_TASK_DELAY_MS,
            SEGMENT_DELETE_DELAY_MS,
            FLUSH_MESSAGES,
            FLUSH_MS,
            PREALLOCATE,
            TIMESTAMP_TYPE,
            TIMESTAMP_BEFORE_MAX_MS,
            TIMESTAMP_AFTER_MAX_MS,
            MESSAGE_BYTES,
            DECOMPRESSED_BYTES,
            COMPRESSION_TYPE,
            GZIP_LEVEL,
            LZ4_LEVEL,
            ZSTD_LEVEL);
}
