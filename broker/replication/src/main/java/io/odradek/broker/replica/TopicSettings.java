package io.odradek.broker.replica;

import io.odradek.broker.remote.TopicTierSettings;
import io.odradek.broker.replica.throttle.ThrottledReplicas;
import io.odradek.broker.validation.TopicValidation;
import io.odradek.common.rack.IsrRequirement;
import io.odradek.config.LogKeys;
import io.odradek.config.ReplicationKeys;
import io.odradek.config.TopicKeys;
import io.odradek.config.key.ResourceKey;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.config.TopicConfigs;
import io.odradek.log.batch.BatchRules;
import io.odradek.log.batch.Compression;
import io.odradek.log.batch.Packing;
import io.odradek.log.batch.TimestampType;
import io.odradek.log.batch.UpConversion;
import io.odradek.log.clean.CleanRules;
import io.odradek.log.clean.DeliveryRules;
import io.odradek.log.partition.LogConfig;
import io.odradek.log.partition.Retention;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The effective topic configs that a topic's partitions act on.
 *
 * @param compaction null if the topic is not compacted
 * @param deliveryDelayMs how long after its append a record becomes visible to consumers
 * @param validation null if the topic has no schema validation
 */
record TopicSettings(
        LogConfig log,
        Packing compression,
        boolean compressionValidationEnabled,
        int decompressedRecordBytesMax,
        IsrRequirement isrRequirement,
        Retention retention,
        @Nullable CleanRules compaction,
        ThrottledReplicas leaderThrottled,
        ThrottledReplicas followerThrottled,
        long deliveryDelayMs,
        long flushMessages,
        long flushMs,
        TopicTierSettings tier,
        @Nullable TopicValidation validation) {

    private static final int UNLIMITED_RECORD_BYTES = LogKeys.DECOMPRESSED_BYTES.byDefault();

    boolean limitsDecompressedRecords() {
        return decompressedRecordBytesMax < UNLIMITED_RECORD_BYTES;
    }

    boolean validatesCompressed() {
        return compressionValidationEnabled || compaction != null || limitsDecompressedRecords();
    }

    /** Reads the effective values for one topic as of one image. */
    record Source(TopicConfigs configs) {

        TopicSettings of(ClusterImage image, String topic) {
            List<String> cleanup = value(image, topic, TopicKeys.CLEANUP_POLICY);
            boolean compacted = cleanup.contains("compact");
            // Every replica must know when a record is due, so a delivery delay implies LogAppendTime.
            long delayMs = value(image, topic, TopicKeys.DELIVERY_DELAY_MS);
            long headerMaxMs = value(image, topic, TopicKeys.DELIVERY_TIME_MAX_MS);
            boolean deletes = compacted
                    || (cleanup.contains("delete")
                            && (value(image, topic, TopicKeys.RETENTION_MS) >= 0
                                    || value(image, topic, TopicKeys.RETENTION_BYTES) >= 0));
            BatchRules rules = new BatchRules(
                    value(image, topic, TopicKeys.MESSAGE_BYTES),
                    delayMs > 0 || value(image, topic, TopicKeys.TIMESTAMP_TYPE).equals("LogAppendTime")
                            ? TimestampType.LOG_APPEND_TIME
                            : TimestampType.CREATE_TIME,
                    value(image, topic, TopicKeys.TIMESTAMP_BEFORE_MAX_MS),
                    value(image, topic, TopicKeys.TIMESTAMP_AFTER_MAX_MS),
                    compacted,
                    deletes && headerMaxMs > 0 ? headerMaxMs : Long.MAX_VALUE);
            LogConfig log = new LogConfig(
                    configs.segmentBytes(image, topic),
                    value(image, topic, TopicKeys.SEGMENT_MS),
                    value(image, topic, TopicKeys.INDEX_INTERVAL_BYTES),
                    rules,
                    configs.ofThisBroker(image, ReplicationKeys.PRODUCER_EXPIRATION_MS),
                    value(image, topic, TopicKeys.SEGMENT_JITTER_MS),
                    new DeliveryRules(delayMs, headerMaxMs),
                    value(image, topic, TopicKeys.INDEX_BYTES));
            // A mirror topic keeps exactly what its source keeps.
            Retention retention = cleanup.contains("delete") && !isMirrored(image, topic)
                    ? new Retention(
                            value(image, topic, TopicKeys.RETENTION_MS), value(image, topic, TopicKeys.RETENTION_BYTES))
                    : Retention.FOREVER;
            @Nullable CleanRules compaction = compacted ? compaction(image, topic) : null;

            return new TopicSettings(
                    log,
                    compression(image, topic, rules.maxMessageBytes()),
                    value(image, topic, TopicKeys.COMPRESSION_VALIDATION),
                    value(image, topic, TopicKeys.DECOMPRESSED_BYTES),
                    configs.isrRequirement(image, topic),
                    retention,
                    compaction,
                    ThrottledReplicas.of(value(image, topic, TopicKeys.LEADER_THROTTLED)),
                    ThrottledReplicas.of(value(image, topic, TopicKeys.FOLLOWER_THROTTLED)),
                    delayMs,
                    value(image, topic, TopicKeys.FLUSH_MESSAGES),
                    value(image, topic, TopicKeys.FLUSH_MS),
                    TopicTierSettings.of(configs, image, topic, retention, compaction),
                    TopicValidation.of(image.configsOf(ConfigResource.topic(topic))));
        }

        static boolean isMirrored(ClusterImage image, String topic) {
            @Nullable UUID id = image.topicIds().get(topic);
            return id != null && image.mirrors().readOnly(id) != null;
        }

        private CleanRules compaction(ClusterImage image, String topic) {
            return new CleanRules(
                    value(image, topic, TopicKeys.DIRTY_RATIO_MIN),
                    value(image, topic, TopicKeys.COMPACTION_LAG_MIN_MS),
                    value(image, topic, TopicKeys.COMPACTION_LAG_MAX_MS),
                    value(image, topic, TopicKeys.DELETE_RETENTION_MS),
                    value(image, topic, TopicKeys.SEGMENT_BYTES),
                    value(image, topic, TopicKeys.INDEX_BYTES));
        }

        /** The decompressed size of one request is capped, whatever the topic config says. */
        private Packing compression(ClusterImage image, String topic, int maxMessageBytes) {
            int maxDecompressedBytes = Math.max(UpConversion.UNPACKED_BYTES_MAX, maxMessageBytes);
            return switch (value(image, topic, TopicKeys.COMPRESSION_TYPE)) {
                case "uncompressed" -> new Packing(Compression.NONE, 0, maxDecompressedBytes);
                case "snappy" -> new Packing(Compression.SNAPPY, 0, maxDecompressedBytes);
                case "gzip" ->
                    new Packing(Compression.GZIP, value(image, topic, TopicKeys.GZIP_LEVEL), maxDecompressedBytes);
                case "lz4" ->
                    new Packing(Compression.LZ4, value(image, topic, TopicKeys.LZ4_LEVEL), maxDecompressedBytes);
                case "zstd" ->
                    new Packing(Compression.ZSTD, value(image, topic, TopicKeys.ZSTD_LEVEL), maxDecompressedBytes);
                default -> new Packing(null, 0, maxDecompressedBytes);
            };
        }

        private <T> T value(ClusterImage image, String topic, ResourceKey<T> key) {
            return configs.effective(image, topic, key);
        }
    }
}
