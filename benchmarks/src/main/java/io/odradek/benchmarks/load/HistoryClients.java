package io.odradek.benchmarks.load;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.ByteBufferDeserializer;

/** Fills one partition with large records, and reads it from the beginning with a consumer that has default settings. */
public record HistoryClients(String bootstrap, TopicPartition partition) {
    public static final int RECORD_BYTES = 10_000;

    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration PAUSE = Duration.ofMillis(10);
    private static final Duration MAX_SILENCE = Duration.ofMinutes(1);

    public void write(long records) throws ExecutionException {
        byte[] value = new byte[RECORD_BYTES];
        new SplittableRandom(1).nextBytes(value);
        var failure = new AtomicReference<Exception>();
        var settings = Map.<String, Object>of("bootstrap.servers", bootstrap, "batch.size", 256 << 10);
        try (var producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            for (long i = 0; i < records && failure.get() == null; i++) {
                var _ = producer.send(
                        new ProducerRecord<>(partition.topic(), partition.partition(), null, value), (_, e) -> {
                            if (e != null) {
                                failure.set(e);
                            }
                        });
            }
        }
        if (failure.get() != null) {
            throw new ExecutionException(failure.get());
        }
    }

    /** Reads this many records as fast as possible, and returns the rate in MB/s. */
    public double read(long records) throws InterruptedException {
        return read(records, Double.POSITIVE_INFINITY, read -> read < records);
    }

    /**
     * Reads this many records again and again, at a limited rate, and returns the rate that it reached in MB/s.
     *
     * @param repeat whether to go on
     */
    public double keepReading(long records, double megabytesPerSecond, BooleanSupplier repeat)
            throws InterruptedException {
        return read(records, megabytesPerSecond, _ -> repeat.getAsBoolean());
    }

    private double read(long records, double megabytesPerSecond, LongPredicate continues) throws InterruptedException {
        try (var consumer = newConsumer()) {
            long start = System.nanoTime();
            long progressAt = start;
            long read = 0;
            while (continues.test(read)) {
                int count = consumer.poll(POLL).count();
                long now = System.nanoTime();
                progressAt = count > 0 ? now : progressAt;
                if (now - progressAt > MAX_SILENCE.toNanos()) {
                    throw new IllegalStateException("No record of " + partition + " arrived for " + MAX_SILENCE);
                }
                read += count;
                if (consumer.position(partition) >= records) {
                    consumer.seek(partition, 0);
                }
                TimeUnit.NANOSECONDS.sleep((long) (read * RECORD_BYTES * 1e3 / megabytesPerSecond) - (now - start));
            }
            return read * RECORD_BYTES * 1e3 / (System.nanoTime() - start);
        }
    }

    /**
     * Reads this many records again and again at a limited rate, but only in the slices of one variant. Returns the rate
     * that it reached in them, in MB/s.
     */
    public double readInSlices(long records, double megabytesPerSecond, Alternation schedule, int variant)
            throws InterruptedException {
        try (var consumer = newConsumer()) {
            long read = 0;
            long activeMs = 0;
            for (long now = System.currentTimeMillis(); now < schedule.endMs(); ) {
                boolean active = schedule.variantAt(now) == variant;
                if (active && read * RECORD_BYTES <= activeMs * megabytesPerSecond * 1e3) {
                    read += consumer.poll(POLL).count();
                    if (consumer.position(partition) >= records) {
                        consumer.seek(partition, 0);
                    }
                } else {
                    Thread.sleep(PAUSE);
                }
                long before = now;
                now = System.currentTimeMillis();
                activeMs += active ? now - before : 0;
            }
            return read * RECORD_BYTES / 1e3 / activeMs;
        }
    }

    private KafkaConsumer<ByteBuffer, ByteBuffer> newConsumer() {
        var bytes = new ByteBufferDeserializer();
        var settings = Map.<String, Object>of("bootstrap.servers", bootstrap, "auto.offset.reset", "none");
        var consumer = new KafkaConsumer<>(settings, bytes, bytes);
        consumer.assign(List.of(partition));
        var _ = consumer.endOffsets(List.of(partition));
        consumer.seek(partition, 0);
        return consumer;
    }
}
