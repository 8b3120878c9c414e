package io.odradek.broker.metrics;

import io.odradek.broker.replica.ReplicaManager;
import io.odradek.broker.replica.ReplicaSizeScanner;
import io.odradek.broker.replica.partition.PartitionAccess;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Bytes of the logs here, counted when somebody asks. Thread-safe. */
public final class LogSizeMetrics implements MultiCollector {

    /** So long is the last count good enough. */
    private static final long CACHE_NANOS = 10_000_000_000L;

    /** Who asks first may wait a little; later, the last count is told while a new one is made. */
    private static final long FIRST_WAIT_MS = 1_000;

    private static final long WAIT_MS = 30;

    private final ReplicaManager replicas;
    private final Function<PartitionAccess, Labels> labels;
    private CompletableFuture<Map<Labels, Double>> counting = CompletableFuture.completedFuture(Map.of());
    private Map<Labels, Double> last = Map.of();
    private long startedNanos = System.nanoTime() - CACHE_NANOS;

    public LogSizeMetrics(ReplicaManager replicas) {
        this(replicas, replica -> Labels.of("topic", replica.topic()));
    }

    /** @param labels replicas with the same are summed */
    LogSizeMetrics(ReplicaManager replicas, Function<PartitionAccess, Labels> labels) {
        this.replicas = replicas;
        this.labels = labels;
    }

    @Override
    public MetricSnapshots collect() {

        MetricsBuilder metrics = new MetricsBuilder();
        metrics.gauges("kafka_log_log_size", "Bytes of the topic's logs on this broker", bytes());
        return metrics.snapshots();
    }

    synchronized Map<Labels, Double> bytes() {
        if (counting.isDone() && System.nanoTime() - startedNanos >= CACHE_NANOS) {
            // It may have ended after its asker had stopped waiting.
            last = counting.isCompletedExceptionally() ? last : counting.join();
            startedNanos = System.nanoTime();
            counting = count();
        }
        last = ScrapeTimeout.await(counting, last.isEmpty() ? FIRST_WAIT_MS : WAIT_MS, last);
        return last;
    }

    private CompletableFuture<Map<Labels, Double>> count() {
        return ReplicaSizeScanner.of(
                        replicas,
                        _ -> true,
                        (replica, bytes) -> Map.entry(labels.apply(replica), (double) Math.max(0, bytes)))
                .thenApply(sizes ->
                        sizes.stream().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, Double::sum)));
    }
}
