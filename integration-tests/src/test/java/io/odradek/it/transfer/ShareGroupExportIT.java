package io.odradek.it.transfer;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.it.SideBySide;
import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.migrate.MigrationDataSet;
import io.odradek.it.queue.ShareAdmin;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Share groups continue in Apache Kafka 4.4.0 after an export. Needs {@code -Dit.import=true} and its jars. */
@SideBySide
@EnabledIfSystemProperty(named = "it.import", matches = "true")
final class ShareGroupExportIT {
    private static final TopicPartition FIRST = new TopicPartition("jobs", 0);

    private static ClusterSpec spec(String name) {
        return TransferSteps.spec(name, 2)
                .with("offsets.topic.num.partitions", "2")
                .with("share.coordinator.state.topic.num.partitions", "2")
                .with("share.coordinator.state.topic.replication.factor", "2")
                .with("share.coordinator.state.topic.min.isr", "1")
                .with("group.share.min.heartbeat.interval.ms", "500")
                .with("group.share.heartbeat.interval.ms", "500");
    }

    @Test
    void groupsKeepTheirProgressReadEveryPartitionAndCanBeReset() throws Exception {
        try (var ours = ProcessCluster.start(spec("shares-ours"));
                var apache = TransferSteps.apache(spec("shares-apache"))) {
            ours.createTopic("jobs", 2, 2, Map.of());
            produce(ours, 0, "a", "b", "c");
            for (String group : List.of("busy", "unfetched", "reset")) {
                var _ = ShareAdmin.fromEarliest(ours.admin(), group, Map.of());
            }
            acceptAllButTheFirstAtTheirThirdDelivery(ours);
            produce(ours, 1, "d");
            reset(ours, "unfetched", 2);
            ours.admin()
                    .createPartitions(Map.of("jobs", NewPartitions.increaseTo(3)))
                    .all()
                    .get();
            produce(ours, 2, "e");
            reset(ours, "unfetched", 2);
            for (int i = 0; i < 5; i++) {
                reset(ours, "reset", 3);
            }
            TransferSteps.stop(ours);
            TransferSteps.transfer("export", ours, apache);
            TransferSteps.start(apache);

            assertAll(
                    () -> assertReads(apache, "busy", "a", "d", "e"),
                    () -> assertReads(apache, "unfetched", "c", "d", "e"),
                    () -> {
                        reset(apache, "reset", 1);
                        assertReads(apache, "reset", "b", "c", "d", "e");
                    });
        }
    }

    private static void acceptAllButTheFirstAtTheirThirdDelivery(ProcessCluster cluster) {
        Set<String> accepted = new HashSet<>();
        try (var consumer = consumer(cluster, "busy", "explicit")) {
            Await.until("two records are accepted", TransferSteps.TIMEOUT, () -> {
                for (var record : consumer.poll(Duration.ofMillis(200))) {
                    boolean accept =
                            record.offset() > 0 && record.deliveryCount().orElseThrow() >= 3;
                    consumer.acknowledge(record, accept ? AcknowledgeType.ACCEPT : AcknowledgeType.RELEASE);
                    if (accept) {
                        accepted.add(record.value());
                    }
                }
                consumer.commitSync();
                return accepted.size() == 2;
            });
        }
    }

    private static void assertReads(ProcessCluster cluster, String group, String... expected) {
        Set<String> read = new TreeSet<>();
        try (var consumer = consumer(cluster, group, "implicit")) {
            Await.until(group + " reads " + List.of(expected), Duration.ofSeconds(30), () -> {
                consumer.poll(Duration.ofMillis(200)).forEach(record -> read.add(record.value()));
                return read.containsAll(List.of(expected));
            });
            consumer.poll(Duration.ofSeconds(1)).forEach(record -> read.add(record.value()));
        }
        assertEquals(Set.of(expected), read, group);
    }

    private static KafkaShareConsumer<String, String> consumer(ProcessCluster cluster, String group, String mode) {
        var consumer = new KafkaShareConsumer<>(
                cluster.client(Map.of("group.id", group, "share.acknowledgement.mode", mode)),
                new StringDeserializer(),
                new StringDeserializer());
        consumer.subscribe(List.of("jobs"));
        return consumer;
    }

    private static void reset(ProcessCluster cluster, String group, long offset) throws Exception {
        cluster.admin()
                .alterShareGroupOffsets(group, Map.of(FIRST, offset))
                .all()
                .get();
    }

    private static void produce(ProcessCluster cluster, int partition, String... values) throws Exception {
        try (var producer = MigrationDataSet.producer(cluster.bootstrap(), Map.of())) {
            for (String value : values) {
                producer.send(new ProducerRecord<>("jobs", partition, null, value))
                        .get();
            }
        }
    }
}
