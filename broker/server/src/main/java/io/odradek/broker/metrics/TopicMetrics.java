package io.odradek.broker.metrics;

import io.odradek.broker.replica.ReplicaManager;
import io.odradek.broker.replica.stats.ShardTraffic;
import io.odradek.broker.replica.stats.TopicTraffic.Totals;
import io.odradek.broker.replica.stats.ValidationCounts;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/** Metrics for produce, fetch and replication traffic, in total and for each topic that has any. Thread-safe. */
public final class TopicMetrics implements MultiCollector {
    private record Traffic(Totals all, Map<String, Totals> topics, Map<String, ValidationCounts> validation) {
        static Traffic of(ShardTraffic shard) {
            return new Traffic(shard.totals(), shard.byTopic(), shard.validationByTopic());
        }
    }

    private final ReplicaManager replicas;
    private final boolean forJmx;

    public TopicMetrics(ReplicaManager replicas, boolean forJmx) {
        this.forJmx = forJmx;
        this.replicas = replicas;
    }

    @Override
    public MetricSnapshots collect() {
        List<Traffic> shards = ScrapeTimeout.await(replicas.gather(part -> Traffic.of(part.traffic())), List.of());
        Map<Labels, Totals> totals = new HashMap<>();
        Map<Labels, ValidationCounts> validation = new HashMap<>();
        for (Traffic shard : shards) {
            shard.validation.forEach((topic, counts) -> validation
                    .computeIfAbsent(
                            topic.isEmpty() ? Labels.EMPTY : Labels.of("topic", topic), _ -> new ValidationCounts())
                    .add(counts));
            totals.merge(Labels.EMPTY, shard.all, Totals::plus);
            shard.topics.forEach(
                    (topic, topicSums) -> totals.merge(Labels.of("topic", topic), topicSums, Totals::plus));
        }
        MetricsBuilder metrics = new MetricsBuilder();
        count(metrics, "messagesin", "Records produced", totals, Totals::messagesIn);
        count(metrics, "bytesin", "Bytes of record batches produced", totals, Totals::bytesIn);
        count(metrics, "bytesout", "Bytes of record batches fetched by consumers", totals, Totals::bytesOut);
        count(metrics, "totalproducerequests", "Produce requests, counted per partition", totals, Totals::writes);
        count(
                metrics,
                "failedproducerequests",
                "Failed produce requests, counted per partition",
                totals,
                forJmx ? Totals::otherFailedWrites : Totals::failedWrites);
        if (forJmx) {
            count(metrics, "bytesrejected", "Bytes of batches rejected as too large", totals, Totals::oversizedBytes);
            count(metrics, "totalfetchrequests", "Fetch requests, counted per partition", totals, Totals::fetches);
            count(
                    metrics,
                    "failedfetchrequests",
                    "Fetch requests that failed to read the log, counted per partition",
                    totals,
                    Totals::failedFetches);
            // Apache Kafka has the next two only as broker totals, so dashboards sum all series with these names.
            totals.keySet().removeIf(labels -> !labels.isEmpty());
        }
        count(metrics, "replicationbytesin", "Bytes fetched from leaders", totals, Totals::replicationBytesIn);
        count(metrics, "replicationbytesout", "Bytes sent to followers", totals, Totals::replicationBytesOut);

        if (!forJmx) {
            ValidationMetrics.add(metrics, validation);
        }
        return metrics.snapshots();
    }

    private static void count(
            MetricsBuilder metrics,
            String name,
            String help,
            Map<Labels, Totals> totals,
            ToLongFunction<Totals> counter) {
        Map<Labels, Double> values = new HashMap<>();
        totals.forEach((labels, sum) -> {
            long value = counter.applyAsLong(sum);
            if (value > 0 || labels.isEmpty()) {
                values.put(labels, (double) value);
            }
        });
        metrics.counters("kafka_server_brokertopicmetrics_" + name, help, values);
    }
}
