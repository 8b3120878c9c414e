package io.odradek.it.oracle;

import io.odradek.it.cluster.Await;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;

/**
 * Produces numbered records to every partition of a topic at a constant rate, and records each response.
 *
 * <p>One thread sends, and the producer's I/O thread records the responses. {@link #finish} waits for both, and only
 * then may the results be read.
 */
public final class SteadyProducer implements AutoCloseable {
    /** The client's default delivery timeout. It also ends a failed test whose producer has a longer one. */
    private static final Duration CLOSE_TIMEOUT = Duration.ofMinutes(2);

    private final KafkaProducer<byte[], byte[]> producer;
    private final String topic;
    private final List<ProduceResults> results;
    private final long intervalNanos;
    private final int valueSize;
    private final Thread sender;
    private final AtomicLong acknowledged = new AtomicLong();
    private final AtomicIntegerArray lastAcknowledged;
    private volatile int nextNumber;
    private volatile boolean stopping;
    private volatile @Nullable RuntimeException failure;

    /**
     * @param settings the producer's settings; acks defaults to all, and the rest to the client's defaults
     * @param roundsPerSecond records per second for each partition
     */
    public SteadyProducer(
            Map<String, Object> settings, String topic, int partitions, int roundsPerSecond, int valueSize) {
        var all = new HashMap<>(settings);
        all.putIfAbsent("acks", "all");
        this.producer = new KafkaProducer<>(all, new ByteArraySerializer(), new ByteArraySerializer());
        this.topic = topic;
        this.results = Stream.generate(ProduceResults::new).limit(partitions).toList();
        this.lastAcknowledged = new AtomicIntegerArray(partitions);
        this.intervalNanos = Duration.ofSeconds(1).toNanos() / roundsPerSecond;
        this.valueSize = valueSize;
        this.sender = Thread.ofPlatform().name("steady-producer").start(this::send);
    }

    private void send() {
        try {
            long due = System.nanoTime();
            for (int number = 0; !stopping; number++) {
                nextNumber = number + 1;
                for (int partition = 0; partition < results.size(); partition++) {
                    send(partition, number);
                }
                due += intervalNanos;
                LockSupport.parkNanos(due - System.nanoTime());
            }
        } catch (RuntimeException e) {
            failure = e;
        }
    }

    private void send(int partition, int number) {
        ProduceResults partitionResults = results.get(partition);
        byte[] value = NumberedRecord.encode(partition, number, valueSize);
        partitionResults.sent(number);
        var _ = producer.send(new ProducerRecord<>(topic, partition, null, value), (metadata, error) -> {
            if (error == null) {
                partitionResults.acknowledged(number, metadata.offset(), System.nanoTime());
                acknowledged.incrementAndGet();
                lastAcknowledged.set(partition, number);
            } else if (!(error instanceof RetriableException)) {
                partitionResults.rejected(number);
            }
            // A retriable error means that the producer ran out of retries, so the record's outcome is unknown.
        });
    }

    /** How many records are acknowledged so far. */
    public long acknowledged() {
        return acknowledged.get();
    }

    /** Waits until every partition has acknowledged {@code records} records that were sent after this call. */
    public void awaitProgress(int records, Duration deadline) {
        int last = nextNumber + records - 1;
        Await.until(
                "every partition of " + topic + " acknowledges " + records + " new records",
                deadline,
                () -> IntStream.range(0, results.size()).allMatch(p -> lastAcknowledged.get(p) >= last));
    }

    /** Stops sending, waits for every response, and returns the results, one entry per partition. */
    public List<ProduceResults> finish() {
        close();
        RuntimeException failed = failure;
        if (failed != null) {
            throw new AssertionError("the producer failed: " + failed, failed);
        }
        return results;
    }

    @Override
    public void close() {
        stopping = true;
        try {
            sender.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        producer.close(CLOSE_TIMEOUT);
    }
}
