package io.odradek.tools.mirror.read;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.odradek.tools.mirror.compare.RecordDigests;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Properties;
import net.jpountz.xxhash.XXHash64;
import net.jpountz.xxhash.XXHashFactory;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.jspecify.annotations.Nullable;

/**
 * Consumes one cluster's partitions, one at a time, into {@link RecordDigests}. Joins no group. Confined to one thread.
 */
final class PartitionDigestReader implements AutoCloseable {
    private static final XXHash64 HASH = XXHashFactory.fastestInstance().hash64();
    private static final Duration POLL = Duration.ofMillis(20);

    private final MirrorCluster side;
    private final KafkaConsumer<byte[], byte[]> consumer;
    private final Duration timeout;
    private boolean hasLogAppendTime;
    private boolean hasNoTimestamp;

    PartitionDigestReader(MirrorCluster side, IsolationLevel isolation) {
        this.side = side;
        Properties settings = side.properties();
        settings.keySet().removeIf(key -> key.toString().startsWith("group."));
        settings.put("enable.auto.commit", "false");
        settings.put("auto.offset.reset", "none");
        settings.put("allow.auto.create.topics", "false");
        settings.put("isolation.level", isolation.name().toLowerCase(Locale.ROOT));
        // A fetch that waits at the end of one partition would delay the next partition.
        settings.put("fetch.max.wait.ms", "5");
        settings.putIfAbsent("retry.backoff.ms", "10");
        settings.putIfAbsent("receive.buffer.bytes", "-1");
        this.consumer = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        this.timeout = side.timeout();
    }

    /** Switches to a partition; returns its log start offset. */
    long open(TopicPartition partition) {
        hasLogAppendTime = false;
        hasNoTimestamp = false;
        try {
            consumer.assign(List.of(partition));
            return Objects.requireNonNull(
                    consumer.beginningOffsets(List.of(partition)).get(partition));
        } catch (KafkaException e) {
            throw side.failure("read " + partition, e);
        }
    }

    /** Adds all records that can be read now. */
    void readAvailable(TopicPartition partition, RecordDigests digests) {
        try {
            consumer.seek(partition, digests.end());
            long end = Objects.requireNonNull(
                    consumer.endOffsets(List.of(partition)).get(partition));
            long progressNanos = System.nanoTime();
            while (digests.end() < end) {
                long before = digests.end();
                consumer.poll(POLL).forEach(record -> add(record, digests));
                digests.advanceTo(consumer.position(partition));
                if (digests.end() > before) {
                    progressNanos = System.nanoTime();
                } else if (System.nanoTime() - progressNanos > timeout.toNanos()) {
                    throw new TimeoutException();
                }
            }
        } catch (KafkaException e) {
            throw side.failure("read %s at offset %d".formatted(partition, digests.end()), e);
        }
    }

    /** Whether a record of this partition had a LogAppendTime timestamp. */
    boolean sawLogAppendTime() {
        return hasLogAppendTime;
    }

    /** Whether a record had no timestamp, as in message format 0. */
    boolean sawNoTimestamp() {
        return hasNoTimestamp;
    }

    private void add(ConsumerRecord<byte[], byte[]> record, RecordDigests digests) {
        hasLogAppendTime |= record.timestampType() == TimestampType.LOG_APPEND_TIME;
        hasNoTimestamp |= record.timestamp() < 0;
        long headers = 0;
        for (Header header : record.headers()) {
            headers = RecordDigests.mix(
                    RecordDigests.mix(headers, hash(header.key().getBytes(UTF_8))), hash(header.value()));
        }
        digests.add(record.offset(), hash(record.key()), hash(record.value()), headers, record.timestamp());
    }

    private static long hash(byte @Nullable [] bytes) {
        return bytes == null ? RecordDigests.NULL : HASH.hash(bytes, 0, bytes.length, 0);
    }

    @Override
    public void close() {
        consumer.close();
    }
}
