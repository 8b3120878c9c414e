package io.odradek.broker.metrics;

import io.odradek.broker.telemetry.ClientReports;
import io.odradek.broker.telemetry.Point;
import io.odradek.log.dir.KafkaUuid;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** What clients pushed (KIP-714), under names that cannot be taken for the node's own, whatever they sent. Thread-safe. */
public record ClientMetrics(ClientReports reports) implements MultiCollector {
    private static final String STANDARD = "org.apache.kafka.";
    private static final String HELP = "As a client pushed it";
    private static final Pattern OTHER_LETTERS = Pattern.compile("[^a-zA-Z0-9]+");

    /** Endings that Prometheus gives a meaning. */
    private static final Pattern RESERVED = Pattern.compile("(?:_total|_created|_bucket|_info|_)+$");

    private record Family(boolean rises, Map<Labels, Double> values) {}

    @Override
    public MetricSnapshots collect() {
        Map<String, Family> families = new HashMap<>();
        reports.current(System.nanoTime()).forEach((client, points) -> {
            for (Point point : points) {
                Family family = families.computeIfAbsent(name(point), _ -> new Family(point.rises(), new HashMap<>()));
                if (family.rises == point.rises() && (!point.rises() || point.value() >= 0)) {
                    family.values.put(labels(client, point), point.value());
                }
            }
        });
        Families shown = new Families();
        families.forEach((name, family) -> {
            if (family.rises) {
                shown.counters(name, HELP, family.values);
            } else {
                shown.gauges(name, HELP, family.values);
            }
        });
        return shown.snapshots();
    }

    private static String name(Point point) {
        String own = point.name().startsWith(STANDARD) ? point.name().substring(STANDARD.length()) : point.name();
        return RESERVED.matcher(word("kafka_client_" + own)).replaceFirst("");
    }

    private static Labels labels(ClientReports.Client client, Point point) {
        Map<String, String> labels = new HashMap<>();
        point.labels().forEach((key, value) -> {
            String name = word(key);
            if (!name.isEmpty() && Character.isLetter(name.charAt(0)) && !value.isEmpty()) {
                labels.put(name, value);
            }
        });
        labels.put("client_id", client.clientId());
        labels.put("client_instance_id", KafkaUuid.print(client.instance()));
        labels.put("principal", client.principal());
        return Labels.of(List.copyOf(labels.keySet()), List.copyOf(labels.values()));
    }

    private static String word(String text) {
        return OTHER_LETTERS.matcher(text).replaceAll("_");
    }
}
