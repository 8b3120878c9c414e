package io.odradek.broker.metrics;

import io.odradek.broker.fetch.FetchSessions;
import io.odradek.broker.fetch.FetchSessions.Census;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.List;

/** For MBeans: the fetch sessions that are kept (KIP-227). Thread-safe. */
public record FetchSessionMetrics(List<FetchSessions> shards) implements MultiCollector {
    private static final String PREFIX = "kafka_server_fetchsessioncache_";

    @Override
    public MetricSnapshots collect() {
        Families shown = new Families();
        Patience.all(shards.stream().map(FetchSessions::census).toList()).ifPresent(all -> {
            shown.gauge(
                    PREFIX + "numincrementalfetchsessions",
                    "Sessions",
                    all.stream().mapToLong(Census::sessions).sum());
            shown.gauge(
                    PREFIX + "numincrementalfetchpartitionscached",
                    "Their partitions",
                    all.stream().mapToLong(Census::partitions).sum());
            shown.counter(
                    PREFIX + "incrementalfetchsessionevictions",
                    "Sessions dropped",
                    all.stream().mapToLong(Census::evictions).sum());
        });
        return shown.snapshots();
    }
}
