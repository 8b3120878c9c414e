package io.odradek.config;

import io.odradek.common.rack.LeaderPreference;
import io.odradek.config.key.ConfigKey;
import io.odradek.config.key.ConfigKey.Trait;
import io.odradek.config.key.ConfigType;
import io.odradek.config.key.ResourceKey;
import io.odradek.config.key.ResourceKey.Synonym;
import io.odradek.config.key.ValueRule;
import io.odradek.config.table.TableKeys;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Every topic config of Apache Kafka 4.4, with the broker keys that supply its default. */
public final class TopicKeys {
    private TopicKeys() {}

    private static final long HOUR_MS = 3_600_000;
    private static final Map<String, ResourceKey<?>> BY_NAME = new TreeMap<>();

    public static final ResourceKey<Integer> SEGMENT_BYTES = withSynonym("segment.bytes", LogKeys.SEGMENT_BYTES);
    public static final ResourceKey<Long> SEGMENT_MS = add(new ResourceKey<>(
            LogKeys.ROLL_MS.named("segment.ms").byDefault("604800000"),
            List.of(new Synonym(LogKeys.ROLL_MS, 1), new Synonym(LogKeys.ROLL_HOURS, HOUR_MS))));
    public static final ResourceKey<Long> SEGMENT_JITTER_MS = add(new ResourceKey<>(
            LogKeys.ROLL_JITTER_MS.named("segment.jitter.ms").byDefault("0"),
            List.of(new Synonym(LogKeys.ROLL_JITTER_MS, 1), new Synonym(LogKeys.ROLL_JITTER_HOURS, HOUR_MS))));
    public static final ResourceKey<Integer> INDEX_BYTES = withSynonym("segment.index.bytes", LogKeys.INDEX_BYTES);
    public static final ResourceKey<Integer> INDEX_INTERVAL_BYTES =
            withSynonym("index.interval.bytes", LogKeys.INDEX_INTERVAL_BYTES);
    public static final ResourceKey<Integer> MESSAGE_BYTES = withSynonym("max.message.bytes", LogKeys.MESSAGE_BYTES);
    public static final ResourceKey<Integer> DECOMPRESSED_BYTES =
            withSynonym("max.decompressed.message.bytes", LogKeys.DECOMPRESSED_BYTES);
    public static final ResourceKey<String> TIMESTAMP_TYPE =
            withSynonym("message.timestamp.type", LogKeys.TIMESTAMP_TYPE);
    public static final ResourceKey<Long> TIMESTAMP_BEFORE_MAX_MS =
            withSynonym("message.timestamp.before.max.ms", LogKeys.TIMESTAMP_BEFORE_MAX_MS);
    public static final ResourceKey<Long> TIMESTAMP_AFTER_MAX_MS =
            withSynonym("message.timestamp.after.max.ms", LogKeys.TIMESTAMP_AFTER_MAX_MS);
    public static final ResourceKey<String> COMPRESSION_TYPE =
            withSynonym("compression.type", LogKeys.COMPRESSION_TYPE);
    public static final ResourceKey<List<String>> CLEANUP_POLICY =
            withSynonym("cleanup.policy", LogKeys.CLEANUP_POLICY);
    public static final ResourceKey<Integer> MIN_INSYNC =
            withSynonym("min.insync.replicas", ReplicationKeys.MIN_INSYNC);
    public static final ResourceKey<Integer> MIN_INSYNC_RACKS = withSynonym("min.insync.racks", RackKeys.MIN_INSYNC);
    public static final ResourceKey<Boolean> RACK_FALLBACK =
            withSynonym("min.insync.racks.fallback", RackKeys.FALLBACK);
    public static final ResourceKey<LeaderPreference> LEADERS = withSynonym("leaders.preference", RackKeys.LEADERS);
    public static final ResourceKey<Boolean> UNCLEAN_ELECTION =
            withSynonym("unclean.leader.election.enable", ReplicationKeys.UNCLEAN_ELECTION);
    public static final ResourceKey<Long> DELETE_DELAY_MS =
            withSynonym("file.delete.delay.ms", LogKeys.SEGMENT_DELETE_DELAY_MS);
    public static final ResourceKey<Long> RETENTION_MS = add(new ResourceKey<>(
            ConfigKey.ofLong("retention.ms", 604_800_000, -1, LogKeys.RETENTION_MS.doc())
                    .dynamic(),
            List.of(
                    new Synonym(LogKeys.RETENTION_MS, 1),
                    new Synonym(LogKeys.RETENTION_MINUTES, 60_000),
                    new Synonym(LogKeys.RETENTION_HOURS, HOUR_MS))));
    public static final ResourceKey<Long> RETENTION_BYTES = withSynonym("retention.bytes", LogKeys.RETENTION_BYTES);
    public static final ResourceKey<Long> DELETE_RETENTION_MS =
            withSynonym("delete.retention.ms", CleanerKeys.DELETE_RETENTION_MS);
    public static final ResourceKey<Long> COMPACTION_LAG_MIN_MS =
            withSynonym("min.compaction.lag.ms", CleanerKeys.MIN_LAG_MS);
    public static final ResourceKey<Long> COMPACTION_LAG_MAX_MS =
            withSynonym("max.compaction.lag.ms", CleanerKeys.MAX_LAG_MS);
    public static final ResourceKey<Double> DIRTY_RATIO_MIN =
            withSynonym("min.cleanable.dirty.ratio", CleanerKeys.MIN_RATIO);

    public static final ResourceKey<Integer> GZIP_LEVEL = withSynonym("compression.gzip.level", LogKeys.GZIP_LEVEL);
    public static final ResourceKey<Integer> LZ4_LEVEL = withSynonym("compression.lz4.level", LogKeys.LZ4_LEVEL);
    public static final ResourceKey<Integer> ZSTD_LEVEL = withSynonym("compression.zstd.level", LogKeys.ZSTD_LEVEL);

    public static final ResourceKey<List<String>> LEADER_THROTTLED = throttled(
            "leader.replication.throttled.replicas",
            "The replicas to which leader.replication.throttled.rate applies on their leaders,");
    public static final ResourceKey<List<String>> FOLLOWER_THROTTLED = throttled(
            "follower.replication.throttled.replicas",
            "The replicas to which follower.replication.throttled.rate applies on their brokers,");

    public static final ResourceKey<Boolean> DEAD_LETTER_QUEUE_ENABLE =
            add(ResourceKey.withoutSynonym(ConfigKey.ofBoolean(
                    "errors.deadletterqueue.group.enable",
                    false,
                    "Whether share groups may use this topic as a dead-letter topic.")));

    public static final ResourceKey<Boolean> COMPRESSION_VALIDATION =
            add(ResourceKey.withoutSynonym(ConfigKey.ofBoolean(
                            "compression.validation.enable",
                            true,
                            "Whether the leader decompresses batches to validate their records. Without it, a faulty producer can store a batch that stops consumers. Compacted topics and those with a max.decompressed.message.bytes are always validated.")
                    .with(Trait.ODRADEK_ONLY)));

    public static final ResourceKey<Long> DELIVERY_DELAY_MS = add(ResourceKey.withoutSynonym(ConfigKey.key(
                    "delivery.delay.ms",
                    ConfigType.LONG,
                    "0",
                    ValueRule.integer64(0, Long.MAX_VALUE),
                    "The delay from a record's append until consumers can read it. Above 0, records get"
                            + " their append time as timestamp, regardless of message.timestamp.type.")
            .with(Trait.ODRADEK_ONLY)));

    public static final ResourceKey<Long> DELIVERY_TIME_MAX_MS = add(ResourceKey.withoutSynonym(ConfigKey.key(
                    "delivery.time.max.ms",
                    ConfigType.LONG,
                    "604800000",
                    ValueRule.integer64(0, Long.MAX_VALUE),
                    "The longest time by which a record's delivery.time header postpones retention and compaction. A topic with retention.ms or compaction"
                            + " refuses a record that is due later. 0: they ignore the header, and no record is refused.")
            .with(Trait.ODRADEK_ONLY)));

    public static final ResourceKey<Boolean> REMOTE_STORAGE = flag(
            "remote.storage.enable",
            "Whether the topic's records are uploaded to the object store. When it is switched off, they are copied back to the brokers, unless remote.log.delete.on.disable is set.");
    public static final ResourceKey<Boolean> REMOTE_COPY_DISABLE = flag(
            "remote.log.copy.disable", "Whether a tiered topic stops uploading. Its uploaded records stay readable.");
    public static final ResourceKey<Boolean> REMOTE_DELETE_ON_DISABLE = flag(
            "remote.log.delete.on.disable",
            "Whether remote.storage.enable=false deletes the records that are only in the object store.");
    public static final ResourceKey<Boolean> REMOTE_ACCEPT_LOSS = add(ResourceKey.withoutSynonym(ConfigKey.ofBoolean(
                    "remote.log.accept.loss",
                    false,
                    "Whether records that the object store has lost, and of which no copy is found, are given up. Readers then skip them instead of failing.")
            .with(ConfigKey.Trait.ODRADEK_ONLY)));
    public static final ResourceKey<Long> COPY_LAG_BYTES =
            withSynonym("remote.copy.lag.bytes", TieredStorageKeys.COPY_LAG_BYTES);
    public static final ResourceKey<Long> COPY_LAG_MS =
            withSynonym("remote.copy.lag.ms", TieredStorageKeys.COPY_LAG_MS);
    public static final ResourceKey<Long> COPY_MAX_AGE_MS =
            withSynonym("remote.copy.max.age.ms", TieredStorageKeys.COPY_MAX_AGE_MS);
    public static final ResourceKey<Long> LOCAL_RETENTION_BYTES =
            withSynonym("local.retention.bytes", TieredStorageKeys.LOCAL_RETENTION_BYTES);
    public static final ResourceKey<Long> LOCAL_RETENTION_MS =
            withSynonym("local.retention.ms", TieredStorageKeys.LOCAL_RETENTION_MS);

    public static final ResourceKey<Long> FLUSH_MESSAGES = withSynonym("flush.messages", LogKeys.FLUSH_MESSAGES);
    public static final ResourceKey<Long> FLUSH_MS = add(new ResourceKey<>(
            LogKeys.FLUSH_MS.named("flush.ms").byDefault("9223372036854775807"),
            List.of(new Synonym(LogKeys.FLUSH_MS, 1))));

    static {
        withSynonym("preallocate", LogKeys.PREALLOCATE);
        SchemaValidationKeys.ALL.forEach(key -> add(ResourceKey.withoutSynonym(key)));
        TableKeys.ALL.forEach(key -> add(ResourceKey.withoutSynonym(key)));
    }

    /** All keys, by name. */
    public static Map<String, ResourceKey<?>> all() {
        return Collections.unmodifiableMap(BY_NAME);
    }

    private static <T> ResourceKey<T> withSynonym(String name, ConfigKey<T> broker) {
        return add(ResourceKey.withSynonym(name, broker));
    }

    private static ResourceKey<List<String>> throttled(String name, String doc) {
        return add(ResourceKey.withoutSynonym(ConfigKey.key(
                name,
                ConfigType.LIST,
                "",
                ValueRule.throttledReplicas(),
                doc + " each as partition:broker, or * for all.")));
    }

    /** Overrides segment.bytes with an arbitrarily small size, for tests. */
    public static final ResourceKey<Integer> INTERNAL_SEGMENT_BYTES = add(ResourceKey.withoutSynonym(ConfigKey.key(
                    "internal.segment.bytes",
                    ConfigType.INT,
                    null,
                    ValueRule.integer(1, Integer.MAX_VALUE),
                    "For tests: overrides segment.bytes, without its minimum.")
            .with(Trait.INTERNAL)));

    /** For a config that permits deletions, the value with which it permits none. */
    public static Optional<String> valueThatKeepsRecords(ResourceKey<?> key) {
        if (List.of(RETENTION_MS, RETENTION_BYTES).contains(key)) {
            return Optional.of("-1");
        }
        if (List.of(DELETE_RETENTION_MS, COMPACTION_LAG_MIN_MS).contains(key)) {
            return Optional.of(Long.toString(Long.MAX_VALUE));
        }
        return key.equals(CLEANUP_POLICY) ? Optional.of("") : Optional.empty();
    }

    private static ResourceKey<Boolean> flag(String name, String doc) {
        return add(ResourceKey.withoutSynonym(ConfigKey.ofBoolean(name, false, doc)));
    }

    private static <T> ResourceKey<T> add(ResourceKey<T> key) {
        BY_NAME.put(key.name(), key);
        return key;
    }
}
