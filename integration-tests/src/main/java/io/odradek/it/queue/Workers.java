package io.odradek.it.queue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.LongAdder;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.jspecify.annotations.Nullable;

/**
 * Runs share consumers, each on its own thread, that acknowledge every record and wait for the broker's confirmation.
 */
public final class Workers implements AutoCloseable {
    /**
     * One delivery of a record to one consumer.
     *
     * @param atMs the wall-clock time of the delivery
     * @param confirmed whether the broker confirmed the acknowledgement
     */
    public record Delivery(
            int worker,
            long offset,
            int count,
            String value,
            long atMs,
            AcknowledgeType acknowledgement,
            boolean confirmed) {}

    /** Processes a record and returns how to acknowledge it. */
    public interface Work {
        AcknowledgeType on(ConsumerRecord<String, String> record) throws InterruptedException;
    }

    private final Queue<Delivery> deliveries = new ConcurrentLinkedQueue<>();
    private final Queue<Exception> failures = new ConcurrentLinkedQueue<>();
    private final LongAdder count = new LongAdder();
    private final List<Thread> threads = new ArrayList<>();
    private volatile boolean closed;

    /**
     * @param settings the clients' settings, including the group id
     */
    public Workers(int count, Map<String, Object> settings, String topic, Work work) {
        Map<String, Object> all = new HashMap<>(settings);
        all.put("share.acknowledgement.mode", "explicit");
        for (int i = 0; i < count; i++) {
            int worker = i;
            threads.add(Thread.ofPlatform().daemon().start(() -> run(worker, all, topic, work)));
        }
    }

    private void run(int worker, Map<String, Object> settings, String topic, Work work) {
        try (var consumer = new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(topic));
            while (!closed) {
                ConsumerRecords<String, String> records = consumer.poll(Duration.ofMillis(500));
                long atMs = System.currentTimeMillis();
                Map<ConsumerRecord<String, String>, AcknowledgeType> acknowledgements = new LinkedHashMap<>();
                for (ConsumerRecord<String, String> record : records) {
                    AcknowledgeType type = work.on(record);
                    consumer.acknowledge(record, type);
                    acknowledgements.put(record, type);
                }
                if (!acknowledgements.isEmpty()) {
                    var outcomes = consumer.commitSync();
                    boolean confirmed =
                            !outcomes.isEmpty() && outcomes.values().stream().allMatch(Optional::isEmpty);
                    acknowledgements.forEach((record, type) -> deliveries.add(new Delivery(
                            worker,
                            record.offset(),
                            record.deliveryCount().orElseThrow(),
                            record.value(),
                            atMs,
                            type,
                            confirmed)));
                    count.add(acknowledgements.size());
                }
            }
        } catch (InterruptedException | RuntimeException e) {
            failures.add(e);
        }
    }

    /** The deliveries so far. Throws if a consumer has failed. */
    public List<Delivery> deliveries() {
        requireNoFailure();
        return List.copyOf(deliveries);
    }

    /** The number of deliveries; cheap enough for polling. */
    public long count() {
        requireNoFailure();
        return count.sum();
    }

    private void requireNoFailure() {
        @Nullable Exception failure = failures.peek();
        if (failure != null) {
            throw new IllegalStateException("A share consumer failed", failure);
        }
    }

    /** The number of distinct records delivered. */
    public long records() {
        return deliveries().stream().mapToLong(Delivery::offset).distinct().count();
    }

    @Override
    public void close() {
        closed = true;
        try {
            for (Thread thread : threads) {
                thread.join();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
