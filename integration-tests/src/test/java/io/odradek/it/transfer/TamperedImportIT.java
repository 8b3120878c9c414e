package io.odradek.it.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.migrate.ApacheKafka;
import io.odradek.it.migrate.MigrationDataSet;
import io.odradek.it.migrate.MirrorCommands;
import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.batch.BatchCursor;
import io.odradek.log.batch.LogRecord;
import io.odradek.log.batch.RecordIterator;
import io.odradek.log.segment.SegmentFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Shows that verifying an import is meaningful: each of five injected differences is detected. */
@EnabledIfSystemProperty(named = "it.import", matches = "true")
final class TamperedImportIT {

    private static final List<String> TAMPERED =
            List.of("lacks-record", "other-value", "other-header", "other-setting", "other-position");

    @Test
    void eachOfFiveInjectedDifferencesIsFound() throws Exception {
        try (var apache = ApacheKafka.start("spoilt-apache", 1);
                var ours = TransferSteps.odradek(ApacheKafka.spec("spoilt-ours", 1))) {
            try (var producer = MigrationDataSet.producer(apache.bootstrap(), Map.of("enable.idempotence", "false"))) {
                for (String topic : TAMPERED) {
                    apache.createTopic(topic, 1, 1, Map.of());
                    for (int n = 0; n < 3; n++) {
                        producer.send(new ProducerRecord<>(topic, "key", "value " + n))
                                .get();
                    }
                }
            }
            commit(apache, 1);
            TransferSteps.stop(apache);
            TransferSteps.transfer("import", apache, ours, "--copy");
            tamper(ours, "lacks-record", _ -> List.of());
            tamper(
                    ours,
                    "other-value",
                    original -> List.of(new LogRecord(
                            1, original.timestamp(), original.key(), StoppedBroker.text("value X"), List.of())));
            tamper(
                    ours,
                    "other-header",
                    original -> List.of(new LogRecord(
                            1,
                            original.timestamp(),
                            original.key(),
                            original.value(),
                            List.of(new LogRecord.Header("h", null)))));
            TransferSteps.start(apache);
            TransferSteps.start(ours);
            commit(ours, 2);
            ours.admin()
                    .incrementalAlterConfigs(Map.of(
                            new ConfigResource(ConfigResource.Type.TOPIC, "other-setting"),
                            List.of(new AlterConfigOp(
                                    new ConfigEntry("retention.ms", "-1"), AlterConfigOp.OpType.SET))))
                    .all()
                    .get();

            var result = MirrorCommands.of(apache, ours).verify("--same-offsets");
            assertEquals(2, result.status(), result::toString);
            System.out.println(result.out());
            String differences = result.out().substring(result.out().indexOf("Differences:"));
            assertEquals(
                    TAMPERED, TAMPERED.stream().filter(differences::contains).toList());
        }
    }

    private static void commit(ProcessCluster cluster, long offset) throws Exception {
        cluster.admin()
                .alterConsumerGroupOffsets(
                        "readers", Map.of(new TopicPartition("other-position", 0), new OffsetAndMetadata(offset)))
                .all()
                .get();
    }

    /** Replaces the second record. */
    private static void tamper(ProcessCluster cluster, String topic, Function<LogRecord, List<LogRecord>> change)
            throws IOException {
        Path segment = SegmentFiles.of(cluster.node(1).config().dataDir().resolve(topic + "-0"), 0, SegmentFiles.LOG);
        BatchCursor batches = new BatchCursor(ByteBuffer.wrap(Files.readAllBytes(segment)));
        try (FileChannel out =
                FileChannel.open(segment, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING)) {
            while (batches.next()) {
                LogRecord original = new RecordIterator(batches.view(), 1 << 20).next();
                for (LogRecord now : original.offset() == 1 ? change.apply(original) : List.of(original)) {
                    out.write(new BatchBuilder()
                            .baseOffset(now.offset())
                            .leaderEpoch(batches.view().leaderEpoch())
                            .add(now.timestamp(), now.key(), now.value(), now.headers())
                            .build());
                }
            }
        }
    }
}
