package io.odradek.config;

import static io.odradek.config.key.ConfigKey.key;
import static io.odradek.config.key.ConfigKey.ofBoolean;
import static io.odradek.config.key.ConfigKey.ofInt;
import static io.odradek.config.key.ConfigKey.ofLong;
import static io.odradek.config.key.ConfigKey.ofOptionalLong;
import static io.odradek.config.key.ConfigKey.ofString;

import io.odradek.config.key.ConfigKey;
import io.odradek.config.key.ConfigType;
import io.odradek.config.key.ValueRule;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The config keys of log directories and log storage, including the broker-wide defaults of topic configs. */
public final class LogKeys {
    private LogKeys() {}

    /** Refuses 0 as a broker's retention, as Apache Kafka does: it is easily mistaken for unlimited. */
    public static Optional<String> zeroRetention(String key, String normalized) {
        return normalized.equals("0")
                ? Optional.of(
                        key + " is '0', which would delete all records: it must be 1 or more, or -1 for unlimited.")
                : Optional.empty();
    }

    /** The log directories that a node with these properties has. */
    public static List<String> logDirsIn(Map<String, String> properties) {
        return properties.containsKey(LOG_DIRS.name()) ? LOG_DIRS.in(properties) : List.of(LOG_DIR.in(properties));
    }

    public static final ConfigKey<String> LOG_DIR =
            ofString("log.dir", "/tmp/kafka-logs", "The log directory, if log.dirs is not set.");
    public static final ConfigKey<List<String>> LOG_DIRS =
            key("log.dirs", ConfigType.LIST, null, ValueRule.list(), "A comma-separated list of log directories.");
    public static final ConfigKey<List<String>> CORDONED = key(
                    "cordoned.log.dirs",
                    ConfigType.LIST,
                    "",
                    ValueRule.list(),
                    "Log directories that accept no new replicas, or * for all. A broker whose"
                            + " directories are all cordoned gets no new replicas. It cannot be set cluster-wide.")
            .dynamic();
    public static final ConfigKey<FlushPolicy> FLUSH_POLICY = key(
            "log.flush.policy",
            ConfigType.STRING,
            "sync",
            ValueRule.oneOf("sync", "page-cache").then(FlushPolicy::of),
            "Odradek's own. 'sync': a replica acknowledges a record after fsync; 'page-cache': once it is"
                    + " in the page cache, as in Apache Kafka.");
    public static final ConfigKey<Integer> JOURNAL_BYTES = ofInt(
            "log.journal.bytes",
            64 << 20,
            0,
            1 << 30,
            "Odradek's own. The size of each log directory's journal (a write-ahead log). With"
                    + " log.flush.policy=sync, small appends to all partitions of the directory share one fsync of"
                    + " it. Below 65536 the journal is disabled, and each partition fsyncs its own segment.");
    public static final ConfigKey<Integer> RECOVERY_CHECKPOINT_MS = ofInt(
                    "log.flush.offset.checkpoint.interval.ms",
                    60_000,
                    100,
                    "How often a broker starts to advance the recovery points of its logs. With many"
                            + " logs, the checkpoints are spread over up to 50 s, or longer if the disk is slow.")
            .roundedUp(0, 100);
    public static final ConfigKey<Long> RECOVERY_MAX_BYTES = ofLong(
            "log.recovery.max.bytes",
            256L << 20,
            1,
            "Odradek's own. The most bytes of all its logs that a broker has to read after a crash, besides up to"
                    + " 512 KiB of each log. From half of it on, the logs with the most get a recovery mark, which"
                    + " costs two fsyncs. At the limit, appends to those logs wait for the disk. Each log directory has"
                    + " an equal share.");
    public static final ConfigKey<Integer> RECOVERY_THREADS = ofInt(
                    "num.recovery.threads.per.data.dir", 2, 1, "logs are recovered on num.io.threads.")
            .dynamic()
            .withoutEffect();
    public static final ConfigKey<Integer> SEGMENT_BYTES = ofInt(
                    "log.segment.bytes", 1 << 30, 1 << 20, "The size at which a log segment is rolled.")
            .dynamic();
    public static final ConfigKey<Long> ROLL_MS = ofOptionalLong(
                    "log.roll.ms", 1, "The age at which a log segment is rolled, in milliseconds.")
            .dynamic();
    public static final ConfigKey<Integer> ROLL_HOURS = ofInt(
            "log.roll.hours", 168, 1, "The age at which a log segment is rolled, in hours, if log.roll.ms is not set.");
    public static final ConfigKey<Long> ROLL_JITTER_MS = ofOptionalLong(
                    "log.roll.jitter.ms",
                    0,
                    "The maximum random jitter subtracted from the roll time, in milliseconds, so that"
                            + " partitions do not all roll at once.")
            .dynamic();
    public static final ConfigKey<Integer> ROLL_JITTER_HOURS = ofInt(
            "log.roll.jitter.hours",
            0,
            0,
            "The maximum random jitter subtracted from the roll time, in hours, if log.roll.jitter.ms is not set.");
    public static final ConfigKey<Integer> INDEX_BYTES = ofInt(
                    "log.index.size.max.bytes",
                    10 << 20,
                    4,
                    "The maximum size of each index of a segment. A full index starts a new segment.")
            .dynamic();
    public static final ConfigKey<Integer> INDEX_INTERVAL_BYTES = ofInt(
                    "log.index.interval.bytes", 4096, 0, "The number of log bytes between two offset index entries.")
            .dynamic();
    public static final ConfigKey<List<String>> CLEANUP_POLICY = key(
                    "log.cleanup.policy",
                    ConfigType.LIST,
                    "delete",
                    ValueRule.someOf("compact", "delete"),
                    "Whether old records are deleted, compacted to the latest record per key, or both.")
            .dynamic();
    public static final ConfigKey<Long> RETENTION_MS = ofOptionalLong(
                    "log.retention.ms", -1, "How long a closed segment is retained, in milliseconds; -1: unlimited.")
            .dynamic()
            .roundedUpTo(-1);
    public static final ConfigKey<Integer> RETENTION_MINUTES = key(
                    "log.retention.minutes",
                    ConfigType.INT,
                    null,
                    ValueRule.integer(-1, Integer.MAX_VALUE),
                    "How long a closed segment is retained, in minutes, if log.retention.ms is not set;"
                            + " -1: unlimited.")
            .roundedUpTo(-1);
    public static final ConfigKey<Integer> RETENTION_HOURS = ofInt(
                    "log.retention.hours",
                    168,
                    -1,
                    "How long a closed segment is retained, in hours, if neither log.retention.ms nor"
                            + " log.retention.minutes is set; -1: unlimited. Whichever of the three applies must not be 0.")
            .roundedUpTo(-1);
    public static final ConfigKey<Long> RETENTION_BYTES = ofLong(
                    "log.retention.bytes",
                    -1,
                    Long.MIN_VALUE,
                    "The partition size above which its oldest segments are deleted; -1: unlimited.")
            .dynamic();
    public static final ConfigKey<Long> RETENTION_CHECK_MS = ofLong(
            "log.retention.check.interval.ms",
            300_000,
            1,
            "How often a broker checks for segments that exceed the retention time or size.");
    public static final ConfigKey<Long> INITIAL_TASK_DELAY_MS = ofLong(
            "log.initial.task.delay.ms",
            30_000,
            0,
            "The delay from broker start to the first retention check, unless"
                    + " log.retention.check.interval.ms is shorter.");
    public static final ConfigKey<Long> SCRUB_INTERVAL_MS = ofLong(
            "log.scrub.interval.ms",
            604_800_000,
            -1,
            "Odradek's own. How often the scrubber rereads every record to detect and repair disk"
                    + " corruption; 0 or less disables it.");
    public static final ConfigKey<Long> QUARANTINE_RETENTION_MS = ofLong(
            "log.quarantine.retention.ms",
            604_800_000,
            0,
            "Odradek's own. How long corrupt replicas, and records truncated after an unclean or unverified election, stay in .quarantine of their log directory. They are purged earlier when less than 1 GiB is free.");
    public static final ConfigKey<Long> SCRUB_BYTES_PER_SECOND = ofLong(
            "log.scrub.bytes.per.second",
            10 << 20,
            1024,
            "Odradek's own. The limit on the scrubber's reads (log.scrub.interval.ms), in bytes" + " per second.");
    public static final ConfigKey<Long> SEGMENT_DELETE_DELAY_MS = ofLong(
                    "log.segment.delete.delay.ms",
                    60_000,
                    0,
                    "files are deleted immediately; reads in flight can finish.")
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
                    "The source of record timestamps: the producer (CreateTime) or the broker" + " (LogAppendTime).")
            .dynamic();
    public static final ConfigKey<Long> TIMESTAMP_BEFORE_MAX_MS = ofLong(
                    "log.message.timestamp.before.max.ms",
                    Long.MAX_VALUE,
                    0,
                    "How far in the past a record's timestamp may be.")
            .dynamic();
    public static final ConfigKey<Long> TIMESTAMP_AFTER_MAX_MS = ofLong(
                    "log.message.timestamp.after.max.ms",
                    3_600_000,
                    0,
                    "How far in the future a record's timestamp may be.")
            .dynamic();
    public static final ConfigKey<Integer> MESSAGE_BYTES = ofInt(
                    "message.max.bytes", 1_048_588, 0, "The maximum size of a record batch.")
            .dynamic();
    public static final ConfigKey<Integer> DECOMPRESSED_BYTES = ofInt(
                    "max.decompressed.message.bytes",
                    Integer.MAX_VALUE - 8,
                    1,
                    Integer.MAX_VALUE - 8,
                    "The maximum size of a compressed record after decompression.")
            .dynamic();
    public static final ConfigKey<String> COMPRESSION_TYPE = key(
                    "compression.type",
                    ConfigType.STRING,
                    "producer",
                    ValueRule.oneOf("uncompressed", "zstd", "lz4", "snappy", "gzip", "producer"),
                    "The codec with which batches are stored; 'producer' keeps the producer's codec.")
            .dynamic();
    public static final ConfigKey<Integer> GZIP_LEVEL = key(
                    "compression.gzip.level",
                    ConfigType.INT,
                    "-1",
                    ValueRule.integer(1, 9).or(-1),
                    "The level for compression.type=gzip; -1: the library's default.")
            .dynamic();
    public static final ConfigKey<Integer> LZ4_LEVEL = ofInt(
                    "compression.lz4.level", 9, 1, 17, "The level for compression.type=lz4.")
            .dynamic();
    public static final ConfigKey<Integer> ZSTD_LEVEL = ofInt(
                    "compression.zstd.level", 3, -131072, 22, "The level for compression.type=zstd.")
            .dynamic();

    static final List<ConfigKey<?>> ALL = List.of(
            LOG_DIR,
            LOG_DIRS,
            CORDONED,
            FLUSH_POLICY,
            JOURNAL_BYTES,
            RECOVERY_CHECKPOINT_MS,
            RECOVERY_MAX_BYTES,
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
