package io.odradek.broker.metrics;

import io.odradek.broker.fetch.FetchSessionCache;
import io.odradek.broker.fetch.FetchSessionCache.CacheStats;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.List;

/** JMX-only metrics for the fetch session cache (KIP-227). Thread-safe. */
public record FetchSessionMetrics(List<FetchSessionCache> shards) implements MultiCollector {
    private static final String PREFIX = "kafka_server_fetchsessioncache_";

    @Override
    public MetricSnapshots collect() {
        MetricsBuilder metrics = new MetricsBuilder();
        ScrapeTimeout.awaitAll(shards.stream().map(FetchSessionCache::stats).toList())
                .ifPresent(all -> {
                    metrics.gauge(
                            PREFIX + "numincrementalfetchsessions",
                            "Sessions",
                            all.stream().mapToLong(CacheStats::sessions).sum());
                    metrics.gauge(
                            PREFIX + "numincrementalfetchpartitionscached",
                            "Partitions cached in fetch sessions",
                            all.stream().mapToLong(CacheStats::partitions).sum());
                    metrics.counter(
                            PREFIX + "incrementalfetchsessionevictions",
                            "Fetch sessions evicted",
                            all.stream().mapToLong(CacheStats::evictions).sum());
                });
        return metrics.snapshots();
    }
}
