package io.odradek.it;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.tools.partitions.AdminResults;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * An unbalanced topic: its partitions differ in size and have two replicas each. Broker 1 leads all of them, and broker
 * 3 has a replica of only 10 %.
 */
record SkewedTopic(ProcessCluster cluster, int partitions) {
    static final String NAME = "skewed";

    List<List<Integer>> original() {
        return IntStream.range(0, partitions)
                .mapToObj(p -> List.of(1, p % 10 == 9 ? 3 : 2))
                .toList();
    }

    void create() throws Exception {
        var assignment = IntStream.range(0, partitions).boxed().collect(Collectors.toMap(p -> p, original()::get));
        cluster.admin()
                .createTopics(List.of(new NewTopic(NAME, assignment)))
                .all()
                .get();
        cluster.awaitInSync(NAME, 2, Duration.ofSeconds(60));
        byte[] value = new byte[100_000];
        try (var producer =
                new KafkaProducer<>(cluster.client(Map.of()), new ByteArraySerializer(), new ByteArraySerializer())) {
            for (int round = 0; round < 7; round++) {
                List<Future<?>> sent = new ArrayList<>();
                for (int p = 0; p < partitions; p++) {
                    if (p % 7 >= round) {
                        sent.add(producer.send(new ProducerRecord<>(NAME, p, null, value)));
                    }
                }
                for (Future<?> future : sent) {
                    future.get();
                }
            }
        }
    }

    List<List<Integer>> replicas() {
        return cluster.partitions(NAME).stream()
                .map(p -> p.replicas().stream().map(Node::id).toList())
                .toList();
    }

    /** The size of this topic in each log directory of a broker, in bytes. */
    Map<String, Long> bytes(int broker) {
        Map<String, Long> bytes = new HashMap<>();
        AdminResults.of(cluster.admin().describeLogDirs(List.of(broker)).allDescriptions())
                .getOrDefault(broker, Map.of())
                .forEach((path, directory) -> directory.replicaInfos().forEach((p, replica) -> {
                    if (p.topic().equals(NAME)) {
                        bytes.merge(path, replica.size(), Long::sum);
                    }
                }));
        return bytes;
    }

    /** The largest deviation of a broker from the mean, in percent. */
    double sizeSkew() {
        return skew(id -> bytes(id).values().stream().mapToLong(n -> n).sum());
    }

    double leaderSkew() {
        var leaders = cluster.leaders(NAME).values();
        return skew(id -> Collections.frequency(leaders, id));
    }

    void awaitEven() {
        Await.until(
                "sizes and leaders within 10 %", Duration.ofSeconds(60), () -> sizeSkew() <= 10 && leaderSkew() <= 10);
    }

    private double skew(ToLongFunction<Integer> load) {
        var all =
                cluster.brokers().stream().map(NodeProcess::id).mapToLong(load).summaryStatistics();
        return 100 * Math.max(all.getMax() - all.getAverage(), all.getAverage() - all.getMin()) / all.getAverage();
    }
}
