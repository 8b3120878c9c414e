package io.odradek.broker.metrics;

import io.odradek.broker.net.Durations;
import io.odradek.broker.net.RequestDetails;
import io.odradek.broker.net.RequestTimes;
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

/** For MBeans: requests by version, the spread of each stage's times, and how many wait. Thread-safe. */
public record RequestDetailMetrics(Collection<RequestTimes> kinds) implements MultiCollector {
    private static final String PREFIX = "kafka_network_requestmetrics_";

    /** Agents ask for these by name, also before the first has come. */
    private static final Set<String> ALWAYS = Set.of("Produce", "Fetch", "FetchConsumer", "FetchFollower", "Metadata");

    private static final Set<String> DELAYED = Set.of("Produce", "Fetch", "DeleteRecords");

    @Override
    public MetricSnapshots collect() {
        Families shown = new Families();
        List<RequestTimes> came = kinds.stream()
                .filter(kind -> ALWAYS.contains(kind.name()) || kind.count() > 0)
                .toList();
        shown.durations(PREFIX + "totaltimems", "From request to answer", stage(came, RequestDetails::total));
        shown.durations(PREFIX + "localtimems", "Handling", stage(came, RequestDetails::local));
        shown.durations(PREFIX + "remotetimems", "Waiting for others", stage(came, RequestDetails::remote));
        shown.durations(PREFIX + "responsequeuetimems", "Waiting to be sent", stage(came, RequestDetails::queue));
        shown.counters(PREFIX + "requests", "Requests answered", versions(came));
        shown.counters(PREFIX + "errors", "Error codes in answers", errors(came));
        Map<Labels, Double> waiting = kinds.stream()
                .filter(kind -> DELAYED.contains(kind.name()))
                .collect(Collectors.toMap(
                        kind -> Labels.of("delayedOperation", kind.name()),
                        kind -> sum(kind, RequestDetails::unanswered)));
        shown.gauges("kafka_server_delayedoperationpurgatory_numdelayedoperations", "Requests that wait", waiting);
        shown.gauges("kafka_server_delayedoperationpurgatory_purgatorysize", "Requests that wait", waiting);
        return shown.snapshots();
    }

    private static Map<Labels, Durations.Summary> stage(
            List<RequestTimes> came, Function<RequestDetails, Durations> stage) {
        return came.stream()
                .collect(Collectors.toMap(
                        kind -> Labels.of("request", kind.name()),
                        kind -> Durations.summary(
                                kind.details().stream().map(stage).toList())));
    }

    private static Map<Labels, Double> versions(List<RequestTimes> came) {
        Map<Labels, Double> counts = new HashMap<>();
        for (RequestTimes kind : came) {
            for (RequestDetails part : kind.details()) {
                for (int version = 0; version < part.versions().length(); version++) {
                    long count = part.versions().get(version);
                    if (count > 0) {
                        counts.merge(
                                Labels.of("request", kind.name(), "version", String.valueOf(version)),
                                (double) count,
                                Double::sum);
                    }
                }
            }
        }
        return counts;
    }

    private static Map<Labels, Double> errors(List<RequestTimes> came) {
        Map<Labels, Double> counts = new HashMap<>();
        for (RequestTimes kind : came) {
            counts.put(Labels.of("request", kind.name(), "error", "NONE"), sum(kind, RequestDetails::successes));
            kind.errors()
                    .forEach((error, count) ->
                            counts.put(Labels.of("request", kind.name(), "error", error.name()), (double) count));
        }
        counts.values().removeIf(count -> count == 0);
        return counts;
    }

    private static double sum(RequestTimes kind, Function<RequestDetails, LongAdder> which) {
        return Math.max(
                0,
                kind.details().stream()
                        .map(which)
                        .mapToDouble(LongAdder::doubleValue)
                        .sum());
    }
}
