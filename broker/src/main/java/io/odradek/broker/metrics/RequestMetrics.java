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

/** How long requests take, and with what: of those kinds that came. Thread-safe. */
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
                "Time from request to answer",
                RequestStats.bounds(),
                active.stream()
                        .map(times -> new MetricsBuilder.Histogram(labels(times), times.counts(), times.seconds()))
                        .toList());
        stage(metrics, "localtime", "Time in which requests were handled", active, RequestStats::localSeconds);
        stage(
                metrics,
                "remotetime",
                "Time in which requests waited for replicas, other brokers or news",
                active,
                RequestStats::remoteSeconds);
        stage(
                metrics,
                "responsequeuetime",
                "Time in which answers waited for those before them, or for the client to take them",
                active,
                RequestStats::queueSeconds);
        Map<Labels, Double> errors = new HashMap<>();
        active.forEach(times -> times.errors()
                .forEach((error, count) -> errors.put(labels(times).add("error", error.name()), (double) count)));
        metrics.counters(PREFIX + "errors", "Errors in answers, of each topic or partition by itself", errors);
        return metrics.snapshots();
    }

    private static Labels labels(RequestStats times) {
        return Labels.of("request", times.name());
    }

    private static void stage(
            MetricsBuilder metrics, String name, String help, List<RequestStats> active, ToDoubleFunction<RequestStats> seconds) {
        Map<Labels, Double> values = new HashMap<>();
        active.forEach(times -> values.put(labels(times), seconds.applyAsDouble(times)));
        metrics.counters(PREFIX + name + "_seconds", help, values);
    }
}
