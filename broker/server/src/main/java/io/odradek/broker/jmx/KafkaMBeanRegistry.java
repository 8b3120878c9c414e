package io.odradek.broker.jmx;

import io.prometheus.metrics.model.snapshots.DataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps an MBean registered for each metric series that has a counterpart in Apache Kafka. Confined to the thread that
 * refreshes it.
 */
public final class KafkaMBeanRegistry implements AutoCloseable {
    /** The tick interval of Apache Kafka's meters. */
    public static final Duration REFRESH_INTERVAL = Duration.ofSeconds(5);

    private static final Logger LOG = LoggerFactory.getLogger(KafkaMBeanRegistry.class);

    /** In the order in which exporters' patterns expect them. */
    private static final List<String> KEYS = List.of(
            "clientId",
            "topic",
            "partition",
            "request",
            "version",
            "error",
            "delayedOperation",
            "logDirectory",
            "protocol",
            "state",
            "id");

    /** An MBean takes up to 2 KB. Per-topic and per-partition MBeans may each use 1/16 of the heap. */
    public static final long MAX_MBEANS_PER_KIND = Runtime.getRuntime().maxMemory() >> 15;

    /**
     * A series is absent while its event loop is slow to respond. Its state is kept for this long, because a re-created
     * meter would report the whole count as a burst.
     */
    private static final long SERIES_EXPIRY_NANOS = Duration.ofMinutes(1).toNanos();

    private static final class TrackedSeries {
        final String bean;
        final AttributeReader reader;
        long readNanos;

        TrackedSeries(Series series, long nowNanos) {
            bean = series.bean();
            reader = series.mapping.reader().get();
            readNanos = nowNanos - REFRESH_INTERVAL.toNanos();
        }

        Map<String, Object> read(DataPointSnapshot point, long nowNanos) {
            double seconds = (nowNanos - readNanos) / 1e9;
            readNanos = nowNanos;
            return reader.of(point, seconds);
        }
    }

    private record Series(MBeanNames.Mapping mapping, Labels labels) {
        String bean() {
            return KEYS.stream()
                    .filter(labels::contains)
                    .map(key -> "," + key + "="
                            + (key.equals("logDirectory") ? ObjectName.quote(labels.get(key)) : labels.get(key)))
                    .collect(Collectors.joining("", mapping.bean(), ""));
        }
    }

    private final MBeanServer server;
    private final long topicSeriesMax;
    private final Map<String, ReadOnlyMBean> registered = new HashMap<>();
    private final Map<Series, TrackedSeries> tracked = new HashMap<>();

    public KafkaMBeanRegistry(MBeanServer server) {
        this(server, MAX_MBEANS_PER_KIND);
    }

    KafkaMBeanRegistry(MBeanServer server, long topicSeriesMax) {
        this.topicSeriesMax = topicSeriesMax;
        this.server = server;
    }

    public void refresh(MetricSnapshots metrics, long nowNanos) {
        Map<String, Map<String, Object>> beans = HashMap.newHashMap(registered.size());
        long topicSeries = 0;
        for (MetricSnapshot metric : metrics) {
            for (MBeanNames.Mapping mapping : MBeanNames.of(metric.getMetadata().getPrometheusName())) {
                for (DataPointSnapshot point : metric.getDataPoints()) {
                    Labels labels = point.getLabels();
                    // Per-partition series are already limited when they are collected.
                    if (labels.contains("partition") || !labels.contains("topic") || topicSeries++ < topicSeriesMax) {
                        TrackedSeries entry = tracked.computeIfAbsent(
                                new Series(mapping, labels), series -> new TrackedSeries(series, nowNanos));
                        beans.merge(entry.bean, entry.read(point, nowNanos), KafkaMBeanRegistry::merge);
                    }
                }
            }
        }
        tracked.values().removeIf(entry -> nowNanos - entry.readNanos > SERIES_EXPIRY_NANOS);
        publish(beans);
    }

    private static Map<String, Object> merge(Map<String, Object> some, Map<String, Object> more) {
        Map<String, Object> all = new HashMap<>(some);
        all.putAll(more);
        PercentileAttributes.clamp(all);
        return all;
    }

    private void publish(Map<String, Map<String, Object>> beans) {
        List.copyOf(registered.keySet()).stream()
                .filter(name -> !beans.containsKey(name))
                .forEach(this::unregister);
        beans.forEach((name, attributes) -> registered
                .computeIfAbsent(name, _ -> register(name, new ReadOnlyMBean(attributes)))
                .update(attributes));
    }

    private ReadOnlyMBean register(String name, ReadOnlyMBean bean) {
        try {
            server.registerMBean(bean, new ObjectName(name));
        } catch (JMException e) {
            LOG.debug("Failed to register MBean {}", name, e);
        }
        return bean;
    }

    private void unregister(String name) {
        registered.remove(name);
        try {
            server.unregisterMBean(new ObjectName(name));
        } catch (JMException e) {
            LOG.debug("Failed to unregister MBean {}", name, e);
        }
    }

    @Override
    public void close() {
        publish(Map.of());
    }
}
