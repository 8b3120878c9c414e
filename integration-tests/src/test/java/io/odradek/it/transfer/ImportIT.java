package io.odradek.it.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.SideBySide;
import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.BackgroundProcess;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Distribution;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.migrate.ApacheKafka;
import io.odradek.it.migrate.MigrationDataSet;
import io.odradek.it.released.Inventory;
import io.odradek.it.schemas.RegisteredSchemas;
import io.odradek.log.io.NioDisk;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Imports and exports whole clusters. The tests with three nodes of Apache Kafka 4.4.0 need {@code -Dit.import=true}. */
@SideBySide
final class ImportIT {

    @Test
    void exportedClusterCanBeImportedAndClientsContinue() throws Exception {
        try (var first = ProcessCluster.start(TransferSteps.spec("round-first", 1));
                var between = TransferSteps.odradek(TransferSteps.spec("round-between", 1));
                var last = TransferSteps.odradek(
                        TransferSteps.spec("round-last", 1).with(ClusterSpec.Quorum.INITIAL))) {
            TransferSteps.addAccess(first.admin(), true);
            MigrationDataSet.SMALL.populate(first);
            RegisteredSchemas.populate(first);
            List<String> before = Inventory.transferred(first, true);
            assertTrue(TransferSteps.step("export", first, between.node(1), "--survey")
                    .err()
                    .contains("is in use"));
            TransferSteps.stop(first);
            var files = TransferSteps.files(first);
            TransferSteps.transfer("export", first, between);
            TransferSteps.transfer("import", between, last);
            TransferSteps.start(last);
            Inventory.assertSame(before, Inventory.transferred(last, true));
            assertFalse(RegisteredSchemas.isValidated(last), "Apache Kafka has no such config");
            RegisteredSchemas.enableValidation(last);
            RegisteredSchemas.assertKept(last);
            writeMore(last, MigrationDataSet.SMALL);
            assertEquals(files, TransferSteps.files(first));
        }
    }

    @Test
    void aNodeOfApacheKafkaIsImportedAndClientsContinue() throws Exception {
        try (var apache = ApacheKafka.start(TransferSteps.spec("single-apache", 1));
                var ours = TransferSteps.odradek(TransferSteps.spec("single-ours", 1))) {
            TransferSteps.addAccess(apache.admin(), true);
            MigrationDataSet.SMALL.populate(apache);
            List<String> before = Inventory.transferred(apache, true);
            TransferSteps.stop(apache);
            var files = TransferSteps.files(apache);
            TransferSteps.transfer("import", apache, ours);
            TransferSteps.start(ours);
            Inventory.assertSame(before, Inventory.transferred(ours, true));
            writeMore(ours, MigrationDataSet.SMALL);
            assertEquals(files, TransferSteps.files(apache));
        }
    }

    @Test
    @EnabledIfSystemProperty(named = "it.import", matches = "true")
    void apacheKafkaIsImportedAndExportedAgain() throws Exception {
        try (var apache = ApacheKafka.start(TransferSteps.spec("import-apache", 3)
                        .with("metadata.log.max.record.bytes.between.snapshots", "20000"));
                var ours = TransferSteps.odradek(TransferSteps.spec("import-ours", 3));
                var back = TransferSteps.apache(
                        TransferSteps.spec("import-back", 3).with(ClusterSpec.Quorum.INITIAL))) {
            TransferSteps.addAccess(apache.admin(), true);
            MigrationDataSet.FULL.populate(apache);
            apache.admin()
                    .deleteRecords(Map.of(new TopicPartition("plain-0", 0), RecordsToDelete.beforeOffset(7)))
                    .all()
                    .get();
            List<String> before = Inventory.transferred(apache, true);
            TransferSteps.stop(apache);
            var files = TransferSteps.files(apache);

            ours.nodes()
                    .forEach(node -> TransferSteps.step("import", apache, node, "--survey")
                            .ok());
            killWhileImporting(apache, ours.node(1));
            TransferSteps.transfer("import", apache, ours);
            TransferSteps.start(ours);
            Inventory.assertSame(before, Inventory.transferred(ours, true));
            assertEquals(files, TransferSteps.files(apache));
            TransferSteps.start(apache);
            TransferSteps.verify(apache, ours);
            TransferSteps.stop(apache);

            files = TransferSteps.files(apache);
            writeMore(ours, MigrationDataSet.FULL);
            List<String> later = Inventory.transferred(ours, true);
            assertEquals(files, TransferSteps.files(apache));
            ours.nodes()
                    .forEach(node -> TransferSteps.step("import", apache, node, "--commit")
                            .ok());
            TransferSteps.stop(ours);

            files = TransferSteps.files(ours);
            TransferSteps.transfer("export", ours, back);
            TransferSteps.start(back);
            Inventory.assertSame(later, Inventory.transferred(back, true));
            assertEquals(files, TransferSteps.files(ours));
            TransferSteps.start(ours);
            TransferSteps.verify(ours, back);
            writeMore(back, MigrationDataSet.FULL);
        }
    }

    @Test
    @EnabledIfSystemProperty(named = "it.import", matches = "true")
    void clusterKilledUnderLoadLosesNothingAndAnOpenTransactionContinues() throws Exception {
        try (var apache = ApacheKafka.start(TransferSteps.spec("killed-apache", 3)
                        .with("broker.session.timeout.ms", "4000")
                        .with("broker.heartbeat.interval.ms", "500"));
                var ours = TransferSteps.odradek(TransferSteps.spec("killed-ours", 3));
                var back = TransferSteps.apache(TransferSteps.spec("killed-back", 3))) {
            apache.createTopic(
                    "busy", 3, 3, Map.of("min.insync.replicas", "2", "unclean.leader.election.enable", "true"));
            apache.createTopic("open", 1, 3, Map.of());
            String both = apache.bootstrap() + "," + ours.bootstrap();
            var open = MigrationDataSet.producer(
                    both, Map.of("transactional.id", "open", "transaction.timeout.ms", "600000"));
            var busy = MigrationDataSet.producer(both, Map.of("delivery.timeout.ms", "600000", "batch.size", "200"));
            try {
                open.initTransactions();
                open.beginTransaction();
                open.send(new ProducerRecord<>("open", "before")).get();
                List<Future<RecordMetadata>> sent = new ArrayList<>();
                send(busy, sent).getLast().get();
                apache.node(1).kill();
                send(busy, sent);
                busy.flush();
                send(busy, sent).get(4100).get();
                apache.killAll();
                var files = TransferSteps.files(apache);

                TransferSteps.transfer("import", apache, ours);
                TransferSteps.start(ours);
                open.send(new ProducerRecord<>("open", "after")).get();
                open.commitTransaction();
                Set<String> acknowledged = new HashSet<>();
                for (int n = 0; n < sent.size(); n++) {
                    RecordMetadata at = sent.get(n).get();
                    acknowledged.add("busy-%d@%d %d=v []".formatted(at.partition(), n / 3, n));
                }
                var read = Inventory.committed(
                        ours,
                        IntStream.range(0, 3)
                                .mapToObj(p -> new TopicPartition("busy", p))
                                .toList());
                assertEquals(
                        acknowledged,
                        read.stream()
                                .map(line -> line.replaceFirst(" \\d+ ", " "))
                                .collect(Collectors.toSet()));
                Await.until(
                        "the transaction's records are all visible",
                        TransferSteps.TIMEOUT,
                        () -> Inventory.committed(ours, List.of(new TopicPartition("open", 0)))
                                        .size()
                                == 2);
                assertEquals(files, TransferSteps.files(apache));
            } finally {
                open.close(Duration.ZERO);
                busy.close(Duration.ZERO);
            }
            List<String> later = Inventory.transferred(ours, false);
            ours.killAll();
            TransferSteps.transfer("export", ours, back);
            TransferSteps.start(back);
            Inventory.assertSame(later, Inventory.transferred(back, false));
        }
    }

    private static List<Future<RecordMetadata>> send(
            KafkaProducer<String, String> producer, List<Future<RecordMetadata>> sent) {
        for (int i = 0; i < 2000; i++) {
            sent.add(producer.send(new ProducerRecord<>("busy", sent.size() % 3, Integer.toString(sent.size()), "v")));
        }
        return sent;
    }

    /** Kills the import with SIGKILL several times, each time at a later point. */
    private static void killWhileImporting(ProcessCluster from, NodeProcess node) throws Exception {
        List<String> line = TransferSteps.arguments("import", from, node);
        line.addFirst(Distribution.underTest().script("kafka-storage.sh").toString());
        Path data = node.config().dataDir();
        for (int entries : List.of(2, 40, 80)) {
            try (var running = BackgroundProcess.start(
                    line, node.config().dir(), Map.of(), node.config().dir().resolve("import.log"))) {
                while (running.isAlive() && new NioDisk().list(data).size() < entries) {
                    Thread.sleep(1);
                }
                running.kill();
                assertFalse(Files.exists(data.resolve("meta.properties")), running::output);
            }
        }
        node.start();
        assertNotEquals(0, node.waitForExit(TransferSteps.TIMEOUT));
        assertTrue(node.logTail().contains("did not finish"), node::logTail);
    }

    /** If a producer id were assigned twice, these records would be dropped as duplicates or rejected. */
    static void writeMore(ProcessCluster cluster, MigrationDataSet dataSet) throws Exception {
        List<TopicPartition> firsts = dataSet.all().stream()
                .map(topic -> new TopicPartition(topic.name(), 0))
                .toList();
        String key = UUID.randomUUID().toString();
        try (var known = MigrationDataSet.producer(cluster.bootstrap(), Map.of("transactional.id", "population"));
                var fresh = MigrationDataSet.producer(cluster.bootstrap(), Map.of())) {
            known.initTransactions();
            known.beginTransaction();
            for (TopicPartition at : firsts) {
                var _ = known.send(new ProducerRecord<>(at.topic(), 0, key + 1, "known"));
                var _ = fresh.send(new ProducerRecord<>(at.topic(), 0, key + 2, "fresh"));
            }
            known.commitTransaction();
        }
        Await.until(
                "the new records are there",
                TransferSteps.TIMEOUT,
                () -> Inventory.committed(cluster, firsts).stream()
                                .filter(line -> line.contains(key))
                                .count()
                        == 2L * firsts.size());
    }
}
