package io.odradek.broker.metrics;

import io.odradek.broker.net.RequestStats;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/** Metrics for request latency, in total and by stage, for each request type that has been received. Thread-safe. */
public final class RequestMetrics implements MultiCollector {
    private static final String PREFIX = "kafka_network_requestmetrics_";

    private final Collection<RequestStats> requestTypes;

    public RequestMetrics(Collection<RequestStats> requestTypes) {
        this.requestTypes = requestTypes;
    }

    @Override
    public MetricSnapshots collect() {
        List<RequestStats> active = requestTypes.stream()
                .filter(times -> times.counts().stream().anyMatch(count -> count > 0))
                .toList();
        MetricsBuilder metrics = new MetricsBuilder();
        metrics.histograms(
                PREFIX + "totaltime_seconds",
                "Total time from request to response",
                RequestStats.bounds(),
                active.stream()
                        .map(times -> new MetricsBuilder.Histogram(labels(times), times.counts(), times.seconds()))
                        .toList());
        stage(metrics, "localtime", "Time that handlers spent processing requests", active, RequestStats::localSeconds);
        stage(
                metrics,
                "remotetime",
                "Time that requests waited for replicas, other brokers or new data",
                active,
                RequestStats::remoteSeconds);
        stage(
                metrics,
                "responsequeuetime",
                "Time that responses waited for earlier responses or for the client to read them",
                active,
                RequestStats::queueSeconds);
        Map<Labels, Double> errors = new HashMap<>();
        active.forEach(times -> times.errors()
                .forEach((error, count) -> errors.put(labels(times).add("error", error.name()), (double) count)));
        metrics.counters(PREFIX + "errors", "Errors in responses, counted per topic or partition", errors);
        return metrics.snapshots();
    }

    private static Labels labels(RequestStats times) {
        return Labels.of("request", times.name());
    }

    private static void stage(
            MetricsBuilder metrics,
            String name,
            String help,
            List<RequestStats> active,
            ToDoubleFunction<RequestStats> seconds) {
        Map<Labels, Double> values = new HashMap<>();
        active.forEach(times -> values.put(labels(times), seconds.applyAsDouble(times)));
        metrics.counters(PREFIX + name + "_seconds", help, values);
    }
}
