package io.odradek.broker.metrics;

import io.odradek.log.io.ThreadTimes;
import io.odradek.log.shard.Turn;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Metrics for this broker's state and the utilization of its event loops. Thread-safe.
 *
 * @param loops the event loops that serve connections
 */
public record BrokerMetrics(BooleanSupplier inService, List<Turn> loops) implements MultiCollector {
    /** The values of Apache Kafka's BrokerState. */
    private static final int STARTING = 1;

    private static final int RUNNING = 3;

    @Override
    public MetricSnapshots collect() {
        double busyNanos =
                loops.stream().mapToLong(BrokerMetrics::busyNanos).average().orElse(0);
        MetricsBuilder metrics = new MetricsBuilder();
        metrics.gauge(
                "kafka_server_kafkaserver_brokerstate",
                "Broker state: 3 (running) while this broker is ready, otherwise 1 (starting)",
                inService.getAsBoolean() ? RUNNING : STARTING);
        metrics.counters(
                "kafka_network_socketserver_busy_seconds",
                "Time that a network thread spent running or waiting for a CPU, averaged over the threads",
                Map.of(Labels.EMPTY, busyNanos / 1e9));
        return metrics.snapshots();
    }

    private static long busyNanos(Turn loop) {
        return Optional.ofNullable(loop.thread())
                .map(ThreadTimes::now)
                .map(times -> times.ranNanos() + times.queuedNanos())
                .orElse(0L);
    }
}
