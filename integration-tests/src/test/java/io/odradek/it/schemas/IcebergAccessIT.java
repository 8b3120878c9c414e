package io.odradek.it.schemas;

import static io.odradek.it.schemas.SecuredNode.assertStatus;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.LogTails;
import io.odradek.it.SideBySide;
import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.cluster.TableWorker;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A worker with the manual's ACLs, and readers of the embedded catalog with and without theirs. */
@ExtendWith(LogTails.class)
@SideBySide
final class IcebergAccessIT {
    private static final String TABLES = "/v1/namespaces/kafka/tables";

    @Test
    void aTableHasItsTopicsAcls(@TempDir Path bucket) throws Exception {
        ClusterSpec spec = SecuredNode.spec("iceberg-access", "SASL_PLAINTEXT")
                .with("sasl.enabled.mechanisms", "PLAIN")
                .with(
                        "listener.name.users.plain.sasl.jaas.config",
                        PlainLoginModule.class.getName() + " required user_worker=\"w\" user_reader=\"r\";");
        try (var node = SecuredNode.start(TableWorker.withTables(spec, bucket))) {
            ProcessCluster cluster = node.cluster();
            Map<String, String> settings = Map.of(
                    "bootstrap.servers",
                    "127.0.0.1:" + (cluster.node(1).config().kafkaPort() + 7),
                    "security.protocol",
                    "SASL_PLAINTEXT",
                    "sasl.mechanism",
                    "PLAIN",
                    "sasl.jaas.config",
                    PlainLoginModule.class.getName() + " required username=\"worker\" password=\"w\";");
            node.allow("worker", AclOperation.READ, ResourceType.GROUP, "odradek-iceberg");
            for (String topic : List.of("open", "secret", "unwritable")) {
                cluster.createTopic(topic, 1, 1, Map.of("iceberg.mode", "key_value"));
                node.allow("worker", AclOperation.READ, ResourceType.TOPIC, topic);
                if (!topic.equals("unwritable")) {
                    node.allow("worker", AclOperation.ALTER, ResourceType.TOPIC, topic);
                }
            }
            try (var worker = TableWorker.start(cluster, settings, Map.of())) {
                Await.until(
                        "two tables are written",
                        ProcessCluster.START_DEADLINE,
                        () -> TableWorker.isCaughtUp(cluster.admin(), Map.of("open", 1, "secret", 1))
                                && worker.process().output().contains("this needs Alter on topic unwritable"));
            }

            var anonymous = new RestClient(TableWorker.url(cluster, "iceberg.catalog"));
            RestClient reader = anonymous.basic("reader", "r");
            assertStatus(401, anonymous.get(TABLES + "/open"));
            assertEquals("{\"namespaces\":[]}", reader.get("/v1/namespaces").body());
            node.allow("reader", AclOperation.DESCRIBE, ResourceType.TOPIC, "open");
            SecuredNode.awaitStatus(403, () -> reader.get(TABLES + "/open"));
            assertEquals(
                    "{\"identifiers\":[{\"name\":\"open\",\"namespace\":[\"kafka\"]}]}",
                    reader.get(TABLES).body());
            node.allow("reader", AclOperation.READ, ResourceType.TOPIC, "open");
            SecuredNode.awaitStatus(200, () -> reader.get(TABLES + "/open"));
            assertEquals(
                    reader.get(TABLES + "/absent").body().replace("absent", "secret"),
                    reader.get(TABLES + "/secret").body());
            assertTrue(
                    reader.get(TABLES + "/secret").body().contains("\"type\":\"NoSuchTableException\",\"code\":404"));
            assertStatus(403, reader.delete(TABLES + "/open"));
        }
    }
}
