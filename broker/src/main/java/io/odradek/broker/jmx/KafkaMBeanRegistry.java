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

/** Keeps an MBean registered for each series that Apache Kafka has one for. Confined to the thread that renews it. */
public final class KafkaMBeanRegistry implements AutoCloseable {
    /** As often as Apache Kafka's meters move. */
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

    /** An MBean takes up to 2 KB; those of topics get a sixteenth of the heap, and so do those of partitions. */
    public static final long MAX_MBEANS_PER_KIND = Runtime.getRuntime().maxMemory() >> 15;

    /** A series is missing while its shard is slow to answer. Begun anew, its meter would take all it ever counted for news. */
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
    private final Map<String, ReadOnlyMBean> registered = new HashMap<>();
    private final Map<Series, TrackedSeries> tracked = new HashMap<>();

    public KafkaMBeanRegistry(MBeanServer server) {
        this.server = server;
    }

    public void refresh(MetricSnapshots metrics, long nowNanos) {
        Map<String, Map<String, Object>> beans = HashMap.newHashMap(registered.size());
        long topicSeries = 0;
        for (MetricSnapshot metric : metrics) {
            for (MBeanNames.Mapping mapping : MBeanNames.of(metric.getMetadata().getPrometheusName())) {
                for (DataPointSnapshot point : metric.getDataPoints()) {
                    Labels labels = point.getLabels();
                    // Those of partitions are bounded before they are gathered.
                    if (labels.contains("partition") || !labels.contains("topic") || topicSeries++ < MAX_MBEANS_PER_KIND) {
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
        publish(Map.of());
    }
}
