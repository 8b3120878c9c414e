package io.odradek.broker.metrics;

import io.odradek.broker.replica.ReplicaService;
import io.odradek.broker.replica.ReplicaSizes;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Bytes of the logs here, counted when somebody asks. Thread-safe. */
public final class LogSizes implements MultiCollector {

    /** So long is the last count good enough. */
    private static final long FRESH_NANOS = 10_000_000_000L;

    /** Who asks first may wait a little; later, the last count is told while a new one is made. */
    private static final long FIRST_WAIT_MS = 1_000;

    private static final long WAIT_MS = 30;

    private final ReplicaService replicas;
    private CompletableFuture<Map<String, Long>> counting = CompletableFuture.completedFuture(Map.of());
    private Map<String, Long> last = Map.of();
    private long begunNanos = System.nanoTime() - FRESH_NANOS;

    public LogSizes(ReplicaService replicas) {
        this.replicas = replicas;
    }

    @Override
    public MetricSnapshots collect() {
        Map<Labels, Double> bytes = new HashMap<>();
        byTopic().forEach((topic, size) -> bytes.put(Labels.of("topic", topic), (double) size));
        Families shown = new Families();
        shown.gauges("kafka_log_log_size", "Bytes of the topic's logs on this broker", bytes);
        return shown.snapshots();
    }

    private synchronized Map<String, Long> byTopic() {
        if (counting.isDone() && System.nanoTime() - begunNanos >= FRESH_NANOS) {
            begunNanos = System.nanoTime();
            counting = count();
        }
        last = Patience.await(counting, last.isEmpty() ? FIRST_WAIT_MS : WAIT_MS, last);
        return last;
    }

    private CompletableFuture<Map<String, Long>> count() {
        return ReplicaSizes.of(replicas, _ -> true, (replica, bytes) -> Map.entry(replica.topic(), Math.max(0, bytes)))
                .thenApply(sizes ->
                        sizes.stream().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, Long::sum)));
    }
}
