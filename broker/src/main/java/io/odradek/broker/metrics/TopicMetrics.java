package io.odradek.broker.metrics;

import io.odradek.broker.replica.ReplicaService;
import io.odradek.broker.replica.partition.ShardTraffic;
import io.odradek.broker.replica.partition.TopicTraffic.Sums;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/**
 * What is written to and read from topics: of all together, and of each that anything is to be said
 * of. Thread-safe.
 */
public final class TopicMetrics implements MultiCollector {
    private record Traffic(Sums all, Map<String, Sums> topics) {
        static Traffic of(ShardTraffic shard) {
            return new Traffic(shard.sums(), shard.byTopic());
        }
    }

    private final ReplicaService replicas;
    private final boolean forBeans;

    public TopicMetrics(ReplicaService replicas, boolean forBeans) {
        this.forBeans = forBeans;
        this.replicas = replicas;
    }

    @Override
    public MetricSnapshots collect() {
        List<Traffic> shards = Patience.await(replicas.gather(part -> Traffic.of(part.traffic())), List.of());
        Map<Labels, Sums> sums = new HashMap<>();
        for (Traffic shard : shards) {
            sums.merge(Labels.EMPTY, shard.all, Sums::plus);
            shard.topics.forEach((topic, own) -> sums.merge(Labels.of("topic", topic), own, Sums::plus));
        }
        Families shown = new Families();
        count(shown, "messagesin", "Records that producers wrote", sums, Sums::messagesIn);
        count(shown, "bytesin", "Bytes of the batches that producers wrote", sums, Sums::bytesIn);
        count(shown, "bytesout", "Bytes of the batches that consumers read", sums, Sums::bytesOut);
        count(shown, "totalproducerequests", "Times a producer wrote to a partition", sums, Sums::writes);
        count(
                shown,
                "failedproducerequests",
                "Those that were refused",
                sums,
                forBeans ? Sums::faultyWrites : Sums::failedWrites);
        if (forBeans) {
            count(shown, "bytesrejected", "Bytes of batches that were too large", sums, Sums::oversizedBytes);
            count(shown, "totalfetchrequests", "Times a partition was read", sums, Sums::fetches);
            count(shown, "failedfetchrequests", "Times its log could not be", sums, Sums::failedFetches);
            // Apache Kafka has the next two only of all topics, so dashboards sum whatever has their names.
            sums.keySet().removeIf(labels -> !labels.isEmpty());
        }
        count(shown, "replicationbytesin", "Bytes fetched from leaders", sums, Sums::copiedIn);
        count(shown, "replicationbytesout", "Bytes sent to followers", sums, Sums::copiedOut);

        return shown.snapshots();
    }

    private static void count(
            Families shown, String name, String help, Map<Labels, Sums> sums, ToLongFunction<Sums> what) {
        Map<Labels, Double> values = new HashMap<>();
        sums.forEach((labels, sum) -> {
            long value = what.applyAsLong(sum);
            if (value > 0 || labels.isEmpty()) {
                values.put(labels, (double) value);
            }
        });
        shown.counters("kafka_server_brokertopicmetrics_" + name, help, values);
    }
}
