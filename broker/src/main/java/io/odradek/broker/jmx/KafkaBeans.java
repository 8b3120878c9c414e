package io.odradek.broker.jmx;

import io.prometheus.metrics.model.snapshots.DataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps an MBean registered for each series that Apache Kafka has one for. Confined to the thread that renews it. */
public final class KafkaBeans implements AutoCloseable {
    /** As often as Apache Kafka's meters move. */
    public static final Duration RENEWAL = Duration.ofSeconds(5);

    private static final Logger LOG = LoggerFactory.getLogger(KafkaBeans.class);

    /** In the order in which exporters' patterns expect them. Their values need no quotes. */
    private static final List<String> KEYS = List.of("topic", "request", "error");

    /** An MBean takes about 2 KB; those of topics get a sixteenth of the heap. */
    private static final long OF_TOPICS_MAX = Runtime.getRuntime().maxMemory() >> 15;

    private record Series(BeanNames.Name name, Labels labels) {
        String bean() {
            return KEYS.stream()
                    .filter(labels::contains)
                    .map(key -> "," + key + "=" + labels.get(key))
                    .collect(Collectors.joining("", name.bean(), ""));
        }
    }

    private final MBeanServer server;
    private final Map<String, Bean> registered = new HashMap<>();
    private Map<Series, Reading> readings = Map.of();
    private long lastNanos;

    public KafkaBeans(MBeanServer server) {
        this.server = server;
    }

    public void renew(MetricSnapshots metrics, long nowNanos) {
        double seconds = (readings.isEmpty() ? RENEWAL.toNanos() : nowNanos - lastNanos) / 1e9;
        Map<Series, DataPointSnapshot> points = points(metrics);
        Map<Labels, Long> requests = new HashMap<>();
        points.forEach((series, point) -> {
            if (series.name.metric().equals(BeanNames.REQUESTS)) {
                requests.put(series.labels, (long) Reading.value(point));
            }
        });
        Map<Series, Reading> next = new HashMap<>();
        Map<String, Map<String, Object>> beans = new HashMap<>();
        points.forEach((series, point) -> {
            Reading reading = Objects.requireNonNullElseGet(readings.get(series), series.name.reading());
            next.put(series, reading);
            beans.computeIfAbsent(series.bean(), _ -> new HashMap<>())
                    .putAll(reading.of(point, seconds, requests.getOrDefault(series.labels, 0L)));
        });
        readings = next;
        lastNanos = nowNanos;
        show(beans);
    }

    private static Map<Series, DataPointSnapshot> points(MetricSnapshots metrics) {
        Map<Series, DataPointSnapshot> points = new HashMap<>();
        for (MetricSnapshot metric : metrics) {
            for (BeanNames.Name name : BeanNames.of(metric.getMetadata().getPrometheusName())) {
                for (DataPointSnapshot point : metric.getDataPoints()) {
                    if (points.size() < OF_TOPICS_MAX || !point.getLabels().contains("topic")) {
                        points.put(new Series(name, point.getLabels()), point);
                    }
                }
            }
        }
        return points;
    }

    private void show(Map<String, Map<String, Object>> beans) {
        List.copyOf(registered.keySet()).stream()
                .filter(name -> !beans.containsKey(name))
                .forEach(this::unregister);
        beans.forEach((name, attributes) -> registered
                .computeIfAbsent(name, _ -> register(name, new Bean(attributes)))
                .show(attributes));
    }

    private Bean register(String name, Bean bean) {
        try {
            server.registerMBean(bean, new ObjectName(name));
        } catch (JMException e) {
            LOG.debug("There is no MBean {}.", name, e);
        }
        return bean;
    }

    private void unregister(String name) {
        registered.remove(name);
        try {
            server.unregisterMBean(new ObjectName(name));
        } catch (JMException e) {
            LOG.debug("There was no MBean {}.", name, e);
        }
    }

    @Override
    public void close() {
        show(Map.of());
    }
}
