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
public final class KafkaBeans implements AutoCloseable {
    /** As often as Apache Kafka's meters move. */
    public static final Duration RENEWAL = Duration.ofSeconds(5);

    private static final Logger LOG = LoggerFactory.getLogger(KafkaBeans.class);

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
    public static final long OF_A_KIND_MAX = Runtime.getRuntime().maxMemory() >> 15;

    /** A series is missing while its shard is slow to answer. Begun anew, its meter would take all it ever counted for news. */
    private static final long MISSED_NANOS_MAX = Duration.ofMinutes(1).toNanos();

    private static final class Followed {
        final String bean;
        final Reading reading;
        long readNanos;

        Followed(Series series, long nowNanos) {
            bean = series.bean();
            reading = series.name.reading().get();
            readNanos = nowNanos - RENEWAL.toNanos();
        }

        Map<String, Object> read(DataPointSnapshot point, long nowNanos) {
            double seconds = (nowNanos - readNanos) / 1e9;
            readNanos = nowNanos;
            return reading.of(point, seconds);
        }
    }

    private record Series(BeanNames.Name name, Labels labels) {
        String bean() {
            return KEYS.stream()
                    .filter(labels::contains)
                    .map(key -> "," + key + "="
                            + (key.equals("logDirectory") ? ObjectName.quote(labels.get(key)) : labels.get(key)))
                    .collect(Collectors.joining("", name.bean(), ""));
        }
    }

    private final MBeanServer server;
    private final Map<String, Bean> registered = new HashMap<>();
    private final Map<Series, Followed> followed = new HashMap<>();

    public KafkaBeans(MBeanServer server) {
        this.server = server;
    }

    public void renew(MetricSnapshots metrics, long nowNanos) {
        Map<String, Map<String, Object>> beans = HashMap.newHashMap(registered.size());
        long ofTopics = 0;
        for (MetricSnapshot metric : metrics) {
            for (BeanNames.Name name : BeanNames.of(metric.getMetadata().getPrometheusName())) {
                for (DataPointSnapshot point : metric.getDataPoints()) {
                    Labels labels = point.getLabels();
                    // Those of partitions are bounded before they are gathered.
                    if (labels.contains("partition") || !labels.contains("topic") || ofTopics++ < OF_A_KIND_MAX) {
                        Followed one = followed.computeIfAbsent(
                                new Series(name, labels), series -> new Followed(series, nowNanos));
                        beans.merge(one.bean, one.read(point, nowNanos), KafkaBeans::together);
                    }
                }
            }
        }
        followed.values().removeIf(one -> nowNanos - one.readNanos > MISSED_NANOS_MAX);
        show(beans);
    }

    private static Map<String, Object> together(Map<String, Object> some, Map<String, Object> more) {
        Map<String, Object> all = new HashMap<>(some);
        all.putAll(more);
        Percentiles.confine(all);
        return all;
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
