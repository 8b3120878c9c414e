package io.odradek.http.proxy.produce;

import io.odradek.common.http.ClientIdentity;
import io.odradek.http.proxy.client.ClientPool;
import io.odradek.http.proxy.client.FairBudget;
import io.odradek.http.proxy.client.KafkaClients;
import io.odradek.http.proxy.client.KafkaErrors;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;

/**
 * The producers of all identities. A request has one to itself, so that requests share neither a batch nor a buffer.
 * Thread-safe.
 */
final class ProducerPool implements AutoCloseable {
    /** The batches of one round. A producer keeps their buffers; a larger record's is charged to its request. */
    static final int POOLED_BYTES = 1 << 20;

    static final int MAX_BATCH_BYTES = 256 << 10;

    private static final int MIN_BATCH_BYTES = 16 << 10;
    private static final int MAX_RECORD_BYTES = 8 << 20;
    private static final int HEAP_BYTES_PER_PRODUCER = POOLED_BYTES + (256 << 10);
    private static final int HEAP_DIVISOR = 32;
    private static final int MIN_PRODUCERS = 4;
    private static final int MAX_PRODUCERS = 64;
    private static final Duration LEASE_TIMEOUT = Duration.ofSeconds(20);

    private record Key(String identity, int batchBytes) {}

    private final ClientPool<Producer<byte[], byte[]>> producers;
    private final FairBudget topicShares;

    ProducerPool(long heapBytes) {
        int capacity = Math.clamp(heapBytes / HEAP_DIVISOR / HEAP_BYTES_PER_PRODUCER, MIN_PRODUCERS, MAX_PRODUCERS);
        producers = new ClientPool<>(
                "producers", capacity, ClientPool.Sharing.EXCLUSIVE, KafkaClients::abort, System::nanoTime);
        topicShares = new FairBudget(capacity);
    }

    /** Gives every record an outcome, or throws before it has sent any. */
    void send(ClientIdentity identity, String topic, Collection<PartitionQueue> queues, Delivery.StallCheck stallCheck)
            throws InterruptedException {
        int batchBytes = batchBytes(queues.size());
        if (!topicShares.acquire(topic, 1, LEASE_TIMEOUT)) {
            throw KafkaErrors.busy("producers for this topic");
        }
        try (var lease = producers.lease(
                new Key(identity.key(), batchBytes),
                () -> KafkaClients.newProducer(identity, settings(batchBytes)),
                LEASE_TIMEOUT)) {
            boolean reusable = false;
            try {
                reusable = new Delivery(lease.client(), batchBytes, stallCheck).send(queues);
            } finally {
                if (!reusable) {
                    lease.retire();
                }
            }
        } finally {
            topicShares.release(topic, 1);
        }
    }

    void closeIdle(Duration idleTime) {
        producers.closeIdle(idleTime);
    }

    @Override
    public void close() {
        producers.close();
    }

    /** A request for many partitions gets smaller batches, so that it needs few rounds. */
    private static int batchBytes(int partitions) {
        int bytes = MAX_BATCH_BYTES;
        while (bytes > MIN_BATCH_BYTES && POOLED_BYTES / bytes < partitions) {
            bytes /= 4;
        }
        return bytes;
    }

    private static Map<String, Object> settings(int batchBytes) {
        return Map.ofEntries(
                Map.entry(ProducerConfig.ACKS_CONFIG, "all"),
                Map.entry(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, true),
                Map.entry(ProducerConfig.BATCH_SIZE_CONFIG, batchBytes),
                // Nothing is sent until the round is flushed.
                Map.entry(ProducerConfig.LINGER_MS_CONFIG, 5_000),
                // Only an upper bound: a round takes POOLED_BYTES, and the buffers of its large records.
                Map.entry(ProducerConfig.BUFFER_MEMORY_CONFIG, 2L * MAX_RECORD_BYTES),
                Map.entry(ProducerConfig.MAX_REQUEST_SIZE_CONFIG, MAX_RECORD_BYTES),
                Map.entry(ProducerConfig.MAX_BLOCK_MS_CONFIG, 5_000L),
                Map.entry(ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG, 10_000),
                Map.entry(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, 30_000),
                Map.entry(ProducerConfig.SEND_BUFFER_CONFIG, -1));
    }
}
