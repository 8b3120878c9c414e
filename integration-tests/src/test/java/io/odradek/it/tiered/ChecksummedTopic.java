package io.odradek.it.tiered;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.cluster.ProcessCluster;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteBufferDeserializer;
import org.apache.kafka.common.serialization.ByteBufferSerializer;

/**
 * A topic whose partitions all get the same number of records, with a running checksum of each. A value and its timestamp
 * follow from the partition and the offset. Values are large slices of one random array, which keeps the CPU cost low.
 */
final class ChecksummedTopic {
    static final String NAME = "history";
    static final int PARTITIONS = 3;
    static final int RECORD_BYTES = 16 << 10;

    /** A prime, so that values repeat only after that many offsets. */
    private static final int POSITIONS = 4_000_037;

    private static final Duration MAX_SILENCE = Duration.ofSeconds(90);

    private final ProcessCluster cluster;
    private final byte[] pool = new byte[POSITIONS + RECORD_BYTES];
    private final List<CRC32C> written = newChecksums();
    private final AtomicReference<Exception> failure = new AtomicReference<>();
    private final long firstTimestamp = System.currentTimeMillis() - 3_600_000;
    private long endOffset;

    ChecksummedTopic(ProcessCluster cluster) {
        this.cluster = cluster;
        new SplittableRandom(1).nextBytes(pool);
    }

    private static List<CRC32C> newChecksums() {
        return Stream.generate(CRC32C::new).limit(PARTITIONS).toList();
    }

    static List<TopicPartition> partitions() {
        return IntStream.range(0, PARTITIONS)
                .mapToObj(partition -> new TopicPartition(NAME, partition))
                .toList();
    }

    /** That of every partition. */
    long endOffset() {
        return endOffset;
    }

    long bytes() {
        return endOffset * PARTITIONS * RECORD_BYTES;
    }

    long timestamp(long offset) {
        return firstTimestamp + offset;
    }

    ByteBuffer value(int partition, long offset) {
        int position = (int) ((offset * PARTITIONS + partition) * 7_919 % POSITIONS);
        return ByteBuffer.wrap(pool, position, RECORD_BYTES).slice();
    }

    KafkaProducer<ByteBuffer, ByteBuffer> producer() {
        return new KafkaProducer<>(
                cluster.client(
                        Map.of("batch.size", 256 << 10, "delivery.timeout.ms", 300_000, "max.block.ms", 300_000)),
                new ByteBufferSerializer(),
                new ByteBufferSerializer());
    }

    KafkaConsumer<ByteBuffer, ByteBuffer> consumer(Map<String, ?> more) {
        var settings = cluster.client(more);
        settings.putAll(Map.of("auto.offset.reset", "none", "enable.auto.commit", false));
        return new KafkaConsumer<>(settings, new ByteBufferDeserializer(), new ByteBufferDeserializer());
    }

    /** Does not wait for the acknowledgements. */
    void send(KafkaProducer<ByteBuffer, ByteBuffer> producer, long bytes) {
        for (long end = endOffset + bytes / PARTITIONS / RECORD_BYTES; endOffset < end; endOffset++) {
            for (int partition = 0; partition < PARTITIONS; partition++) {
                written.get(partition).update(value(partition, endOffset));
                var _ = producer.send(
                        new ProducerRecord<>(NAME, partition, timestamp(endOffset), null, value(partition, endOffset)),
                        (_, e) -> {
                            if (e != null) {
                                failure.set(e);
                            }
                        });
            }
        }
    }

    void awaitAcknowledged(KafkaProducer<ByteBuffer, ByteBuffer> producer) {
        producer.flush();
        assertNull(failure.get());
    }

    /** Reads every partition from offset 0, and compares offsets and checksums with what was written. */
    void verify(long logEndOffset) {
        List<CRC32C> read = newChecksums();
        long[] next = new long[PARTITIONS];
        try (var consumer = consumer(Map.of())) {
            consumer.assign(partitions());
            partitions().forEach(partition -> consumer.seek(partition, 0));
            long progressNanos = System.nanoTime();
            for (long left = endOffset * PARTITIONS; left > 0; ) {
                for (ConsumerRecord<ByteBuffer, ByteBuffer> record : consumer.poll(Duration.ofSeconds(1))) {
                    assertEquals(next[record.partition()]++, record.offset());
                    read.get(record.partition()).update(record.value());
                    progressNanos = System.nanoTime();
                    left--;
                }
                assertTrue(
                        System.nanoTime() - progressNanos < MAX_SILENCE.toNanos(),
                        () -> "the reader is stuck at " + Arrays.toString(next) + " of " + endOffset);
            }
            consumer.endOffsets(partitions()).values().forEach(end -> assertEquals(logEndOffset, end));
        }
        assertEquals(
                written.stream().map(CRC32C::getValue).toList(),
                read.stream().map(CRC32C::getValue).toList());
    }
}
