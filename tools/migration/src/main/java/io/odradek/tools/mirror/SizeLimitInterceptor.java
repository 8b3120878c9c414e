package io.odradek.tools.mirror;

import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.batch.Compression;
import io.odradek.log.batch.LogRecord;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.producer.ProducerInterceptor;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs in MirrorMaker's producers, and raises a target topic's {@code max.message.bytes} before a record is sent that may not fit.
 * A record that fitted on the source can be larger with the mirror's codec, and its rejection would stop the task for good.
 * Thread-safe: synchronized.
 */
public final class SizeLimitInterceptor implements ProducerInterceptor<byte[], byte[]> {
    private static final Logger LOG = LoggerFactory.getLogger(SizeLimitInterceptor.class);
    private static final String LIMIT = "max.message.bytes";

    /** Upper bounds for the overhead of a batch with its record and codec, and of one header. */
    private static final int BATCH_OVERHEAD = 160;

    private static final int HEADER_OVERHEAD = 10;

    /** Records up to this size are sent unchecked, so that most topics cost no request. */
    private static final int SMALL_BYTES = 512;

    private static final Duration CACHE_TIME = Duration.ofSeconds(30);

    /** Apache Kafka responds before the partition's leader has applied the config. */
    private static final Duration PROPAGATION_TIME = Duration.ofSeconds(2);

    /** Tasks that share a topic must not lower what another has just raised. */
    private static final Object RAISING = new Object();

    private final Map<String, Object> adminConfig = new HashMap<>();
    private final Map<String, Long> limits = new HashMap<>();
    private long cachedNanos = System.nanoTime();
    private Compression codec = Compression.NONE;
    private @Nullable Admin admin;

    @Override
    public synchronized void configure(Map<String, ?> producerConfig) {
        adminConfig.putAll(producerConfig);
        codec = Compression.valueOf(adminConfig
                .getOrDefault("compression.type", "none")
                .toString()
                .strip()
                .toUpperCase(Locale.ROOT));
    }

    @Override
    public synchronized ProducerRecord<byte[], byte[]> onSend(ProducerRecord<byte[], byte[]> record) {
        long bound = withMargin(uncompressedBytes(record));
        try {
            if (bound > SMALL_BYTES && bound > cachedLimit(record.topic())) {
                long needed = withMargin(compressedBytes(record));
                if (needed > cachedLimit(record.topic())) {
                    raise(record.topic(), needed);
                }
            }
        } catch (ExecutionException e) {
            limits.put(record.topic(), Long.MAX_VALUE);
            LOG.warn("Failed to check or raise {} of topic {}: {}", LIMIT, record.topic(), e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return record;
    }

    /** The producer uses a different compressor than this estimate, and its output may be somewhat larger. */
    private static long withMargin(long bytes) {
        return bytes + bytes / 8 + BATCH_OVERHEAD;
    }

    private static long uncompressedBytes(ProducerRecord<byte[], byte[]> record) {
        long bytes = length(record.key()) + length(record.value());
        for (Header header : record.headers()) {
            bytes += HEADER_OVERHEAD + 3L * header.key().length() + length(header.value());
        }
        return bytes;
    }

    private int compressedBytes(ProducerRecord<byte[], byte[]> record) {
        List<LogRecord.Header> headers = new ArrayList<>();
        record.headers().forEach(header -> headers.add(new LogRecord.Header(header.key(), wrap(header.value()))));
        return new BatchBuilder()
                .compression(codec)
                .add(0, wrap(record.key()), wrap(record.value()), headers)
                .build()
                .remaining();
    }

    private static long length(byte @Nullable [] bytes) {
        return bytes == null ? 0 : bytes.length;
    }

    private static @Nullable ByteBuffer wrap(byte @Nullable [] bytes) {
        return bytes == null ? null : ByteBuffer.wrap(bytes);
    }

    private long cachedLimit(String topic) throws ExecutionException, InterruptedException {
        if (System.nanoTime() - cachedNanos > CACHE_TIME.toNanos()) {
            limits.clear();
            cachedNanos = System.nanoTime();
        }
        Long cached = limits.get(topic);
        return cached == null ? readLimit(topic) : cached;
    }

    private long readLimit(String topic) throws ExecutionException, InterruptedException {
        var configs = admin().describeConfigs(List.of(resource(topic))).all().get();
        long limit = Long.parseLong(
                Objects.requireNonNull(configs.get(resource(topic))).get(LIMIT).value());
        limits.put(topic, limit);
        return limit;
    }

    private void raise(String topic, long needed) throws ExecutionException, InterruptedException {
        synchronized (RAISING) {
            long before = readLimit(topic);
            if (before >= needed) {
                return;
            }
            long after = Math.min(Integer.MAX_VALUE, 2 * needed);
            var change = new AlterConfigOp(new ConfigEntry(LIMIT, Long.toString(after)), AlterConfigOp.OpType.SET);
            admin().incrementalAlterConfigs(Map.of(resource(topic), List.of(change)))
                    .all()
                    .get();
            limits.put(topic, after);
            LOG.warn(
                    "Raised {} of topic {} from {} to {}: a record needs up to {} bytes with codec {}. kafka-switch-mirror.sh restores the source's value.",
                    LIMIT,
                    topic,
                    before,
                    after,
                    needed,
                    codec.configName());
            Thread.sleep(PROPAGATION_TIME);
        }
    }

    private static ConfigResource resource(String topic) {
        return new ConfigResource(ConfigResource.Type.TOPIC, topic);
    }

    private Admin admin() {
        if (admin == null) {
            admin = Admin.create(adminConfig);
        }
        return admin;
    }

    /** Abstract in the 3.9 client. */
    @Override
    public void onAcknowledgement(RecordMetadata metadata, Exception exception) {}

    @Override
    public synchronized void close() {
        if (admin != null) {
            admin.close(Duration.ZERO);
        }
    }
}
