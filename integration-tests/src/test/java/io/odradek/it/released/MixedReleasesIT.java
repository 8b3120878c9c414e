package io.odradek.it.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.LogTails;
import io.odradek.it.SideBySide;
import io.odradek.it.Soak;
import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.Distribution;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.schemas.RestClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** What has an API of its own since 0.4.0, between a node of this version, one of release 3, and the tools of both. */
@ExtendWith(LogTails.class)
@SideBySide
@Soak // CI builds only the previous release, for UpgradeIT.
final class MixedReleasesIT {
    private static final Duration SOON = Duration.ofSeconds(60);

    @Test
    void reportsHistoryAndSchemasPassInBothDirections(@TempDir Path bucket) throws Exception {
        Distribution earlier = Releases.distribution("64ee847");
        var spec = ClusterSpec.combined("mixed-releases", 2)
                .with("offsets.topic.replication.factor", "2")
                .with("schema.registry.listener", "127.0.0.1:{port+5}")
                .with("remote.log.storage.system.enable", "true")
                .with("remote.log.storage.url", bucket.toString());
        try (var cluster = ProcessCluster.formatted(spec, earlier)) {
            cluster.node(2).install(Distribution.underTest());
            cluster.nodes().forEach(NodeProcess::start);
            cluster.awaitWhole();
            var tiered = new NewTopic("tiered", Map.of(0, List.of(1), 1, List.of(2)))
                    .configs(Map.of("remote.storage.enable", "true"));
            cluster.admin().createTopics(List.of(tiered)).all().get();

            for (Distribution tools : List.of(earlier, Distribution.underTest())) {
                Await.until(
                        "both brokers report their tiered partition",
                        SOON,
                        () -> explain(tools, cluster, "--topic", "tiered").out().contains("Tiered: 2 partitions"));
                String history = explain(tools, cluster, "--history").ok();
                assertTrue(history.contains("tiered"), history);
                assertFalse(
                        history.matches("(?s).*(without history|unreadable|failed to read|did not respond).*"),
                        history);
            }

            int id = 0;
            for (int leader : List.of(0, 1, 2)) {
                if (leader > 0) {
                    lead(cluster, leader);
                }
                for (NodeProcess node : cluster.nodes()) {
                    var registry = new RestClient(
                            "http://" + node.config().properties().get("schema.registry.listener"));
                    String schema = "{\"type\": \"fixed\", \"name\": \"F\", \"size\": %d}".formatted(++id);
                    String subject = "s" + id;
                    assertEquals(
                            id,
                            Await.value(
                                    "a registration",
                                    SOON,
                                    () -> Optional.of(registry.register(subject, "AVRO", schema))));
                }
            }
        }
    }

    private static Command.Result explain(Distribution tools, ProcessCluster cluster, String... more) {
        String[] line = Stream.concat(Stream.of("--bootstrap-server", cluster.bootstrap()), Stream.of(more))
                .toArray(String[]::new);
        return Command.script(tools, "kafka-explain.sh", line).run();
    }

    private static void lead(ProcessCluster cluster, int leader) throws Exception {
        var schemas = new TopicPartition("_schemas", 0);
        cluster.admin()
                .alterPartitionReassignments(
                        Map.of(schemas, Optional.of(new NewPartitionReassignment(List.of(leader, 3 - leader)))))
                .all()
                .get();
        Await.until("broker " + leader + " leads", SOON, () -> {
            cluster.admin()
                    .electLeaders(ElectionType.PREFERRED, Set.of(schemas))
                    .partitions()
                    .get();
            return cluster.leader(schemas).id() == leader;
        });
    }
}
