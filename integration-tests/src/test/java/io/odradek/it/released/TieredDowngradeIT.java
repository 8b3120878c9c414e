package io.odradek.it.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.it.LogTails;
import io.odradek.it.SideBySide;
import io.odradek.it.Soak;
import io.odradek.it.ToolCall;
import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Distribution;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.oracle.TopicReader;
import io.odradek.tools.storage.FeaturesCommand;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The downgrade path of tiered storage: switch it off, lower the feature, and start the earlier release on the data. */
@ExtendWith(LogTails.class)
@SideBySide
@Soak // CI builds only the previous release, for UpgradeIT.
final class TieredDowngradeIT {
    private static final String RELEASE = "47ddcc4";
    private static final TopicPartition EVENTS = new TopicPartition("events", 0);
    private static final Duration SOON = Duration.ofSeconds(60);

    @Test
    void theEarlierReleaseReadsTheRecalledRecords(@TempDir Path bucket) throws Exception {
        Distribution old = Releases.distribution(RELEASE);
        var spec = ClusterSpec.combined("tiered-downgrade", 1)
                .with("remote.log.storage.system.enable", "true")
                .with("remote.log.storage.url", bucket.toString())
                .with("remote.log.object.bytes", "65536")
                .with("remote.log.manager.task.interval.ms", "100")
                .with("remote.log.delete.grace.ms", "0")
                .with("remote.log.backup.interval.ms", "-1")
                .with("log.remote.copy.max.age.ms", "200")
                .with("log.local.retention.ms", "0")
                .with("log.initial.task.delay.ms", "0")
                .with("log.retention.check.interval.ms", "200")
                .with("transaction.state.log.num.partitions", "1")
                .with("transaction.state.log.replication.factor", "1")
                .with("transaction.state.log.min.isr", "1");
        try (var cluster = ProcessCluster.start(spec)) {
            cluster.createTopic(EVENTS.topic(), 1, 1, Map.of("remote.storage.enable", "true"));
            List<String> committed = new ArrayList<>();
            write(cluster, committed);
            Await.until(
                    "all records are only in the bucket",
                    SOON,
                    () -> offset(cluster, OffsetSpec.earliestLocal()) == offset(cluster, OffsetSpec.latest()));

            var off = new AlterConfigOp(new ConfigEntry("remote.storage.enable", "false"), AlterConfigOp.OpType.SET);
            cluster.admin()
                    .incrementalAlterConfigs(
                            Map.of(new ConfigResource(ConfigResource.Type.TOPIC, EVENTS.topic()), List.of(off)))
                    .all()
                    .get();
            Await.until(
                    "the feature is lowered",
                    SOON,
                    () -> new ToolCall(new FeaturesCommand(), cluster, "disable", "--feature", "tiered.storage.version")
                                    .result()
                                    .status()
                            == 0);

            NodeProcess node = cluster.node(1);
            node.stop(SOON);
            Path properties = node.config().file();
            Files.write(
                    properties,
                    Files.readAllLines(properties).stream()
                            .filter(line -> !line.contains("remote.") && !line.contains("local.retention"))
                            .toList());
            node.install(old);
            node.start();
            cluster.awaitWhole();
            write(cluster, committed);
            assertEquals(committed, read(cluster));
        }
    }

    /** Every third transaction is aborted. */
    private static void write(ProcessCluster cluster, List<String> committed) {
        var config = cluster.client(Map.of("transactional.id", "writer"));
        try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            for (int transaction = 0; transaction < 7; transaction++) {
                boolean commits = transaction % 3 != 1;
                producer.beginTransaction();
                for (int i = 0; i < 50; i++) {
                    String value = commits ? "%01000d".formatted(committed.size()) : "aborted";
                    var _ = producer.send(new ProducerRecord<>(EVENTS.topic(), value));
                    if (commits) {
                        committed.add(value);
                    }
                }
                producer.flush();
                if (commits) {
                    producer.commitTransaction();
                } else {
                    producer.abortTransaction();
                }
            }
            // Its record is accepted only after the last commit marker.
            producer.beginTransaction();
            var _ = producer.send(new ProducerRecord<>(EVENTS.topic(), "aborted"));
            producer.flush();
            producer.abortTransaction();
        }
    }

    private static List<String> read(ProcessCluster cluster) {
        return TopicReader.readAll(cluster.client(Map.of("isolation.level", "read_committed")), EVENTS.topic(), 1)
                .getFirst()
                .stream()
                .map(record -> new String(record.value(), StandardCharsets.UTF_8))
                .toList();
    }

    private static long offset(ProcessCluster cluster, OffsetSpec spec) throws Exception {
        return cluster.admin()
                .listOffsets(Map.of(EVENTS, spec))
                .partitionResult(EVENTS)
                .get()
                .offset();
    }
}
