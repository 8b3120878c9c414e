package io.odradek.broker.metrics;

import io.odradek.broker.net.LatencyHistogram;
import io.odradek.broker.net.RequestDetails;
import io.odradek.broker.net.RequestStats;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * JMX-only request metrics: counts by version, latency distributions by stage, and the number of delayed requests.
 * Thread-safe.
 */
public record RequestDetailMetrics(Collection<RequestStats> requestTypes) implements MultiCollector {
    private static final String PREFIX = "kafka_network_requestmetrics_";

    /** Agents query these by name, so they exist even before the first such request. */
    private static final Set<String> ALWAYS = Set.of("Produce", "Fetch", "FetchConsumer", "FetchFollower", "Metadata");

    private static final Set<String> DELAYED = Set.of("Produce", "Fetch", "DeleteRecords");

    @Override
    public MetricSnapshots collect() {
        MetricsBuilder metrics = new MetricsBuilder();
        List<RequestStats> active = requestTypes.stream()
                .filter(requestType -> ALWAYS.contains(requestType.name()) || requestType.count() > 0)
                .toList();
        metrics.durations(
                PREFIX + "totaltimems", "Total time from request to response", stage(active, RequestDetails::total));
        metrics.durations(PREFIX + "localtimems", "Handling", stage(active, RequestDetails::local));
        metrics.durations(
                PREFIX + "remotetimems",
                "Time waiting for replicas, other brokers or new data",
                stage(active, RequestDetails::remote));
        metrics.durations(
                PREFIX + "responsequeuetimems", "Time in the response queue", stage(active, RequestDetails::queue));
        metrics.counters(PREFIX + "requests", "Requests completed", versions(active));
        metrics.counters(PREFIX + "errors", "Error codes in responses", errors(active));
        Map<Labels, Double> waiting = requestTypes.stream()
                .filter(requestType -> DELAYED.contains(requestType.name()))
                .collect(Collectors.toMap(
                        requestType -> Labels.of("delayedOperation", requestType.name()),
                        requestType -> sum(requestType, RequestDetails::inFlight)));
        metrics.gauges("kafka_server_delayedoperationpurgatory_numdelayedoperations", "Delayed requests", waiting);
        metrics.gauges("kafka_server_delayedoperationpurgatory_purgatorysize", "Delayed requests", waiting);
        return metrics.snapshots();
    }

    private static Map<Labels, LatencyHistogram.Summary> stage(
            List<RequestStats> active, Function<RequestDetails, LatencyHistogram> stage) {
        return active.stream()
                .collect(Collectors.toMap(
                        requestType -> Labels.of("request", requestType.name()),
                        requestType -> LatencyHistogram.summary(
                                requestType.details().stream().map(stage).toList())));
    }

    private static Map<Labels, Double> versions(List<RequestStats> active) {
        Map<Labels, Double> counts = new HashMap<>();
        for (RequestStats requestType : active) {
            for (RequestDetails part : requestType.details()) {
                for (int version = 0; version < part.versions().length(); version++) {
                    long count = part.versions().get(version);
                    if (count > 0) {
                        counts.merge(
                                Labels.of("request", requestType.name(), "version", String.valueOf(version)),
                                (double) count,
                                Double::sum);
                    }
                }
            }
        }
        return counts;
    }

    private static Map<Labels, Double> errors(List<RequestStats> active) {
        Map<Labels, Double> counts = new HashMap<>();
        for (RequestStats requestType : active) {
            counts.put(
                    Labels.of("request", requestType.name(), "error", "NONE"),
                    sum(requestType, RequestDetails::successes));
            requestType
                    .errors()
                    .forEach((error, count) -> counts.put(
                            Labels.of("request", requestType.name(), "error", error.name()), (double) count));
        }
        counts.values().removeIf(count -> count == 0);
        return counts;
    }

    private static double sum(RequestStats requestType, Function<RequestDetails, LongAdder> counter) {
        return Math.max(
                0,
                requestType.details().stream()
                        .map(counter)
                        .mapToDouble(LongAdder::doubleValue)
                        .sum());
    }
}
