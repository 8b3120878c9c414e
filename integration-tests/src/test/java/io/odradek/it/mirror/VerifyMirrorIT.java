package io.odradek.it.mirror;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.LogTails;
import io.odradek.it.SideBySide;
import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.migrate.ApacheKafka;
import io.odradek.it.migrate.MigrationDataSet;
import io.odradek.it.migrate.MirrorCommands;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs {@code kafka-verify-mirror.sh} on two clusters with the same records at different offsets, except for injected
 * differences.
 */
@ExtendWith(LogTails.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SideBySide
class VerifyMirrorIT {
    private static final long TIME = System.currentTimeMillis();

    private final ProcessCluster source = ProcessCluster.start(ApacheKafka.spec("verify-source", 1));
    private final ProcessCluster target = ProcessCluster.start(ApacheKafka.spec("verify-target", 1));
    private final MirrorCommands mirror = MirrorCommands.of(source, target);

    @AfterAll
    void stop() {
        try (source;
                target) {
            // Closes both, even if one fails.
        }
    }

    @Test
    void findsExactlyTheFiveInjectedDifferences() throws Exception {
        write("p-clean", 10, _ -> {});
        write("p-lost", 10, records -> records.remove(7));
        write("p-value", 10, records -> records.set(6, record("p-value", 6, "other")));
        write("p-header", 10, records -> records.get(2).headers().add("more", null));
        write("p-setting", 10, _ -> {});
        var shorter = new AlterConfigOp(new ConfigEntry("retention.ms", "86400000"), AlterConfigOp.OpType.SET);
        target.admin()
                .incrementalAlterConfigs(
                        Map.of(new ConfigResource(ConfigResource.Type.TOPIC, "p-setting"), List.of(shorter)))
                .all()
                .get();
        commit(source, "right", "p-clean", 9);
        commit(target, "right", "p-clean", 7);
        commit(source, "wrong", "p-clean", 9);
        commit(target, "wrong", "p-clean", 9);

        var found = mirror.verify("--topic", "p-.*");
        assertOutput(2, found, """
            Differences:
              [missing] p-lost-0: 1 record not on the target; the first at source offset 9, target offset 7
              [changed] p-header-0: 1 record different on the target; the first at source offset 4, target offset 2, in its headers
              [changed] p-value-0: 1 record different on the target; the first at source offset 8, target offset 6, in its value
              [setting] p-setting: retention.ms is 604800000 on the source, 86400000 on the target
              [position] p-clean-0: group wrong is at source offset 9 and target offset 9: it would skip 2 records; the correct target offset is 7

            """);
        assertOutput(0, mirror.verify("--topic", "p-clean", "--group", "right", "--json"), "{\"result\":\"same\"");
        assertOutput(2, mirror.switchOver("--topic", "p-lost", "--execute"), "[missing]");
        assertOutput(2, mirror.switchOver("--topic", "p-clean", "--execute"), "--rewind resets it to 7");
    }

    @Test
    void equalRecordsInOtherBatchesDifferOnlyForSameBatches() throws Exception {
        for (var side : Map.of("none", source, "gzip", target).entrySet()) {
            side.getValue().createTopic("packed", 1, 1, Map.of());
            var settings = Map.of("compression.type", side.getKey(), "enable.idempotence", "false");
            try (var producer = MigrationDataSet.producer(side.getValue().bootstrap(), settings)) {
                producer.send(record("packed", 0, "value")).get();
            }
        }
        mirror.verify("--topic", "packed", "--same-offsets").ok();
        assertOutput(
                2,
                mirror.verify("--topic", "packed", "--same-batches"),
                "[batches] packed-0: 1 batch with other bytes");
    }

    @Test
    void incompleteComparisonIsNotASuccess() throws Exception {
        write("open", 3, _ -> {});
        try (var producer = MigrationDataSet.producer(source.bootstrap(), Map.of("transactional.id", "open"))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(record("open", 3, "undecided")).get();
            assertOutput(
                    1,
                    mirror.verify("--topic", "open", "--wait", "0"),
                    "offsets 6 to 6 of the source are blocked by an open transaction");
        }
        assertOutput(1, mirror.verify("--topic", "open,opne"), "'opne' matches no topic");
        assertOutput(1, MirrorCommands.of(source, source).verify(), "lead to the same brokers");
    }

    @Test
    void aSwitchFindsTheRecordFromTheEndOfALongLogWithDuplicates() throws Exception {
        write("long", 20_000, records -> records.addAll(19_950, List.copyOf(records.subList(17_000, 19_950))));
        commit(source, "late", "long", 19_992);
        mirror.switchOver("--topic", "long", "--allow", "duplicates", "--execute")
                .ok();
        var positions = target.admin()
                .listConsumerGroupOffsets("late")
                .partitionsToOffsetAndMetadata()
                .get();
        assertEquals(Map.of(new TopicPartition("long", 0), new OffsetAndMetadata(19_990 + 2_950)), positions);
    }

    static void assertOutput(int status, Command.Result result, String expected) {
        assertEquals(status, result.status(), result::toString);
        assertTrue(result.all().contains(expected), result::toString);
    }

    /** The source starts with an aborted record and its marker, so its offsets are two ahead. */
    private void write(
            String topic, int count, java.util.function.Consumer<List<ProducerRecord<String, String>>> mutate)
            throws Exception {
        source.createTopic(topic, 1, 1, Map.of());
        target.createTopic(topic, 1, 1, Map.of());
        var copies = new ArrayList<ProducerRecord<String, String>>();
        try (var original = MigrationDataSet.producer(source.bootstrap(), Map.of("transactional.id", topic));
                var copy = MigrationDataSet.producer(target.bootstrap(), Map.of())) {
            original.initTransactions();
            original.beginTransaction();
            original.send(record(topic, 0, "aborted")).get();
            original.abortTransaction();
            original.beginTransaction();
            for (int n = 0; n < count; n++) {
                var _ = original.send(record(topic, n, "value"));
                copies.add(record(topic, n, "value"));
            }
            original.commitTransaction();
            mutate.accept(copies);
            for (var future : copies.stream().map(copy::send).toList()) {
                future.get();
            }
        }
    }

    private static ProducerRecord<String, String> record(String topic, int n, String value) {
        return new ProducerRecord<>(topic, 0, TIME, "key-" + n, value);
    }

    private static void commit(ProcessCluster cluster, String group, String topic, long offset) throws Exception {
        cluster.admin()
                .alterConsumerGroupOffsets(group, Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(offset)))
                .all()
                .get();
    }
}
