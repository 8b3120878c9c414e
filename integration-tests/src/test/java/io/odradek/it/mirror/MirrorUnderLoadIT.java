package io.odradek.it.mirror;

import static io.odradek.it.mirror.ClusterMirrorIT.awaitEqual;
import static io.odradek.it.mirror.ClusterMirrorIT.mirrors;
import static io.odradek.it.mirror.MovingApplications.INPUT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.it.LogTails;
import io.odradek.it.Soak;
import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Distribution;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.migrate.ApacheKafka;
import io.odradek.it.migrate.MigrationDataSet;
import io.odradek.it.transfer.EarlierKafka;
import io.odradek.it.transfer.TransferSteps;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Moves running applications from three nodes of Apache Kafka to three of Odradek, while leaders are killed on both sides. */
@ExtendWith(LogTails.class)
@Soak
@EnabledIfSystemProperty(named = "it.import", matches = "true")
final class MirrorUnderLoadIT {
    private static final TopicPartition FAR = new TopicPartition("far", 0);
    private static final long FAR_OFFSET = 30_000_000_000_000L;

    private final Path directory;

    MirrorUnderLoadIT(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) {
        this.directory = directory;
    }

    private interface NodeAction {
        void apply(NodeProcess node) throws Exception;
    }

    /** A cluster, and how its nodes are killed and started. */
    private record Side(ProcessCluster cluster, NodeAction kill, NodeAction start) {

        Side(ProcessCluster cluster) {
            this(cluster, NodeProcess::kill, NodeProcess::start);
        }

        void restartLeader(TopicPartition partition, NodeAction meanwhile) throws Exception {
            NodeProcess leader = cluster.leader(partition);
            kill.apply(leader);
            Await.until(
                    "the killed node is fenced",
                    ProcessCluster.START_DEADLINE,
                    () -> cluster.admin().describeCluster().nodes().get().size() == 2);
            meanwhile.apply(leader);
            start.apply(leader);
            TransferSteps.awaitInSync(cluster);
        }
    }

    private static ClusterSpec spec(String name) {
        return MigrationIT.withAuthorizer(name, 3).with("transaction.state.log.min.isr", "2");
    }

    @Test
    void fromApacheKafka44() throws Exception {
        try (var source = ApacheKafka.start(spec("loaded-44"))) {
            move(new Side(source));
        }
    }

    @Test
    void fromApacheKafka28() throws Exception {
        try (var source = ProcessCluster.laidOut(
                        spec("loaded-28").with("zookeeper.session.timeout.ms", "6000"), Distribution.underTest());
                var kafka = new EarlierKafka("2.8.2", source)) {
            kafka.withZooKeeper();
            kafka.start();
            move(new Side(source, kafka::kill, kafka::start));
        }
    }

    private void move(Side from) throws Exception {
        ProcessCluster source = from.cluster;
        source.createTopic(INPUT, 3, 3, Map.of());
        source.createTopic(MovingApplications.STREAMS_OUTPUT, 1, 3, Map.of());
        source.createTopic(MovingApplications.FLINK_OUTPUT, 1, 3, Map.of());
        createFarTopic(from);
        try (var target = ProcessCluster.start(spec("loaded-target"));
                var applications = new MovingApplications(directory)) {
            Path config = Files.writeString(
                    directory.resolve("mirror.properties"),
                    "replication.factor=3\nbootstrap.servers=" + source.bootstrap());
            mirrors(target, "--create", "--mirror-config=" + config).ok();
            mirrors(target, "--start", "--topics=.*").ok();
            applications.start(source, "sink");
            try (var _ = applications.produce(source)) {
                Await.until(
                        "the changelog of Streams is mirrored",
                        Duration.ofMinutes(3),
                        () -> target.admin().listTopics().names().get().stream()
                                .anyMatch(name -> name.endsWith("-changelog")));
                for (int partition = 0; partition < 2; partition++) {
                    from.restartLeader(new TopicPartition(INPUT, partition), _ -> {});
                    new Side(target).restartLeader(new TopicPartition(INPUT, partition), _ -> Thread.sleep(2_000));
                }
            }
            applications.restartStreams(source);
            applications.awaitAllProcessed(source);
            applications.stop();
            // The applications have this backlog when they move.
            try (var _ = applications.produce(source)) {
                Thread.sleep(2_000);
            }
            awaitEqual(source, target);
            mirrors(target, "--stop", "--timeout-ms=120000").ok();

            applications.start(target, "moved-sink");
            try (var _ = applications.produce(target)) {
                Thread.sleep(2_000);
            }
            applications.awaitAllProcessed(target);
            assertEquals(FAR_OFFSET + 2, write(target));
        }
    }

    /** Gives a topic offsets beyond 32 bits, by renaming its empty segment. */
    private static void createFarTopic(Side from) throws Exception {
        from.cluster.createTopic(FAR.topic(), 1, 1, Map.of());
        // The leader responds once it has created the segment.
        from.cluster.admin().listOffsets(Map.of(FAR, OffsetSpec.latest())).all().get();
        from.restartLeader(FAR, node -> {
            try (Stream<Path> files = Files.list(node.config().site().data().resolve(FAR.toString()))) {
                for (Path file : files.toList()) {
                    String name = file.getFileName().toString();
                    Files.move(file, file.resolveSibling(name.replace("0".repeat(20), "%020d".formatted(FAR_OFFSET))));
                }
            }
        });
        assertEquals(FAR_OFFSET, write(from.cluster));
    }

    private static long write(ProcessCluster cluster) throws Exception {
        try (var producer = MigrationDataSet.producer(cluster.bootstrap(), Map.of())) {
            return producer.send(new ProducerRecord<>(FAR.topic(), "value"))
                    .get()
                    .offset();
        }
    }
}
