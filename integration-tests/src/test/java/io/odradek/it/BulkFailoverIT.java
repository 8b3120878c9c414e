package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Distribution;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.released.Releases;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Kills a broker that leads {@code -Dfailover.partitions} partitions, and prints the time until a producer's next
 * record is acknowledged. A second cluster takes turns with it: of the previous release, or of the distribution in {@code -Dfailover.against}.
 */
@ExtendWith(LogTails.class)
@EnabledIfSystemProperty(named = "failover.partitions", matches = "\\d+")
final class BulkFailoverIT {
    private static final int ROUNDS = 5;
    private static final int PARTITIONS_PER_TOPIC = 1_000;
    private static final String PROBE = "probe";
    private static final Duration DEADLINE = Duration.ofMinutes(3);

    private final int topics = Math.ceilDiv(Integer.getInteger("failover.partitions"), PARTITIONS_PER_TOPIC);

    @Test
    void everyPartitionMovesToTheSurvivor() throws Exception {
        String against = System.getProperty("failover.against");
        Distribution other =
                against == null ? Releases.distribution(Releases.previous()) : new Distribution(Path.of(against));
        try (var ours = ProcessCluster.start(
                        ClusterSpec.separate("bulk-failover", 2, 1).withoutJvmReuse());
                var theirs = ProcessCluster.start(ClusterSpec.separate("bulk-failover-other", 2, 1), other)) {
            createTopics(ours);
            createTopics(theirs);
            List<Long> ourTimes = new ArrayList<>();
            List<Long> theirTimes = new ArrayList<>();
            for (int round = 0; round < ROUNDS; round++) {
                ourTimes.add(failoverMs(ours, round));
                theirTimes.add(failoverMs(theirs, round));
            }
            System.out.println("Failover in ms: this build " + ourTimes + ", " + other.home() + " " + theirTimes);
        }
    }

    private void createTopics(ProcessCluster cluster) throws Exception {
        List<Integer> replicas = cluster.brokers().stream().map(NodeProcess::id).toList();
        var assignment = new HashMap<Integer, List<Integer>>();
        for (int partition = 0; partition < PARTITIONS_PER_TOPIC; partition++) {
            assignment.put(partition, replicas);
        }
        for (int topic = 0; topic < topics; topic++) {
            cluster.admin().createTopics(List.of(new NewTopic("bulk-" + topic, assignment)));
            cluster.awaitInSync("bulk-" + topic, 2, DEADLINE);
        }
        var probe = new NewTopic(PROBE, Map.of(0, replicas)).configs(Map.of("min.insync.replicas", "1"));
        cluster.admin().createTopics(List.of(probe)).all().get();
    }

    private long failoverMs(ProcessCluster cluster, int round) throws Exception {
        NodeProcess victim = cluster.brokers().getFirst();
        if (!victim.alive()) {
            victim.start();
        }
        cluster.awaitWhole();
        cluster.awaitInSync(PROBE, 2, DEADLINE);
        for (int topic = 0; topic < topics; topic++) {
            cluster.awaitInSync("bulk-" + topic, 2, DEADLINE);
        }
        Await.until("the preferred replicas lead", DEADLINE, () -> {
            cluster.admin()
                    .electLeaders(ElectionType.PREFERRED, null)
                    .partitions()
                    .get();
            return ledBy(cluster, victim) == topics * PARTITIONS_PER_TOPIC
                    && cluster.leaders(PROBE).containsValue(victim.id());
        });
        Map<String, Object> settings = cluster.client(Map.of("retry.backoff.ms", "10", "retry.backoff.max.ms", "10"));
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>(PROBE, "before")).get();
            TimeUnit.SECONDS.sleep(3); // Lets the work of the elections end.
            long killedNanos = System.nanoTime();
            victim.kill();
            long offset =
                    producer.send(new ProducerRecord<>(PROBE, "after")).get().offset();
            long elapsedMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - killedNanos);
            assertEquals(2L * round + 1, offset);
            assertEquals(
                    topics * PARTITIONS_PER_TOPIC,
                    ledBy(cluster, cluster.brokers().getLast()));
            return elapsedMs;
        }
    }

    private int ledBy(ProcessCluster cluster, NodeProcess broker) {
        int led = 0;
        for (int topic = 0; topic < topics; topic++) {
            led += Collections.frequency(cluster.leaders("bulk-" + topic).values(), broker.id());
        }
        return led;
    }
}
