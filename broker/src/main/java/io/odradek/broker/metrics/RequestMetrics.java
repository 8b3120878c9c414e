package io.odradek.broker.metrics;

import io.odradek.broker.net.RequestTimes;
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

    private final Collection<RequestTimes> kinds;

    public RequestMetrics(Collection<RequestTimes> kinds) {
        this.kinds = kinds;
    }

    @Override
    public MetricSnapshots collect() {
        List<RequestTimes> came = kinds.stream()
                .filter(times -> times.counts().stream().anyMatch(count -> count > 0))
                .toList();
        Families shown = new Families();
        shown.histograms(
                PREFIX + "totaltime_seconds",
                "Time from request to answer",
                RequestTimes.bounds(),
                came.stream()
                        .map(times -> new Families.Histogram(labels(times), times.counts(), times.seconds()))
                        .toList());
        stage(shown, "localtime", "Time in which requests were handled", came, RequestTimes::localSeconds);
        stage(
                shown,
                "remotetime",
                "Time in which requests waited for replicas, other brokers or news",
                came,
                RequestTimes::remoteSeconds);
        stage(
                shown,
                "responsequeuetime",
                "Time in which answers waited for those before them, or for the client to take them",
                came,
                RequestTimes::queueSeconds);
        Map<Labels, Double> errors = new HashMap<>();
        came.forEach(times -> times.errors()
                .forEach((error, count) -> errors.put(labels(times).add("error", error.name()), (double) count)));
        shown.counters(PREFIX + "errors", "Errors in answers, of each topic or partition by itself", errors);
        return shown.snapshots();
    }

    private static Labels labels(RequestTimes times) {
        return Labels.of("request", times.name());
    }

    private static void stage(
            Families shown, String name, String help, List<RequestTimes> came, ToDoubleFunction<RequestTimes> seconds) {
        Map<Labels, Double> values = new HashMap<>();
        came.forEach(times -> values.put(labels(times), seconds.applyAsDouble(times)));
        shown.counters(PREFIX + name + "_seconds", help, values);
    }
}
