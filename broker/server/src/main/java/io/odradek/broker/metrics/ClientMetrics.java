package io.odradek.broker.metrics;

import io.odradek.broker.telemetry.ClientDataPoint;
import io.odradek.broker.telemetry.ClientTelemetryStore;
import io.odradek.common.id.KafkaUuid;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Exports the metrics that clients push (KIP-714). Names get the prefix {@code kafka_client_}, so that a client cannot
 * spoof the node's own metrics. Thread-safe.
 */
public record ClientMetrics(ClientTelemetryStore reports) implements MultiCollector {
    private static final String STANDARD = "org.apache.kafka.";
    private static final String HELP = "Metric pushed by a client";
    private static final Pattern INVALID_CHARS = Pattern.compile("[^a-zA-Z0-9]+");

    /** Suffixes that have a meaning in Prometheus. */
    private static final Pattern RESERVED = Pattern.compile("(?:_total|_created|_bucket|_info|_)+$");

    private record Family(boolean monotonic, Map<Labels, Double> values) {}

    @Override
    public MetricSnapshots collect() {
        Map<String, Family> families = new HashMap<>();
        reports.current(System.nanoTime()).forEach((client, points) -> {
            for (ClientDataPoint point : points) {
                Family family =
                        families.computeIfAbsent(name(point), _ -> new Family(point.monotonic(), new HashMap<>()));
                if (family.monotonic == point.monotonic() && (!point.monotonic() || point.value() >= 0)) {
                    family.values.put(labels(client, point), point.value());
                }
            }
        });
        MetricsBuilder metrics = new MetricsBuilder();
        families.forEach((name, family) -> {
            if (family.monotonic) {
                metrics.counters(name, HELP, family.values);
            } else {
                metrics.gauges(name, HELP, family.values);
            }
        });
        return metrics.snapshots();
    }

    private static String name(ClientDataPoint point) {
        String suffix = point.name().startsWith(STANDARD) ? point.name().substring(STANDARD.length()) : point.name();
        return RESERVED.matcher(sanitize("kafka_client_" + suffix)).replaceFirst("");
    }

    private static Labels labels(ClientTelemetryStore.Client client, ClientDataPoint point) {
        Map<String, String> labels = new HashMap<>();
        point.labels().forEach((key, value) -> {
            String name = sanitize(key);
            if (!name.isEmpty() && Character.isLetter(name.charAt(0)) && !value.isEmpty()) {
                labels.put(name, value);
            }
        });
        labels.put("client_id", client.clientId());
        labels.put("client_instance_id", KafkaUuid.print(client.instance()));
        labels.put("principal", client.principal());
        return Labels.of(List.copyOf(labels.keySet()), List.copyOf(labels.values()));
    }

    private static String sanitize(String text) {
        return INVALID_CHARS.matcher(text).replaceAll("_");
    }
}
