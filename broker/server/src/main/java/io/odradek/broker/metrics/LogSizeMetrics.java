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

/** Metrics for the size of this broker's logs, computed on demand and cached. Thread-safe. */
public final class LogSizeMetrics implements MultiCollector {

    /** How long a result is reused. */
    private static final long CACHE_NANOS = 10_000_000_000L;

    /**
     * The first scrape waits briefly for the result. Later scrapes return the previous result while a new one is
     * computed.
     */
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

    /**
     * @param labels the sizes of replicas with equal labels are summed
     */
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
            // The computation may have finished after its scrape stopped waiting.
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
