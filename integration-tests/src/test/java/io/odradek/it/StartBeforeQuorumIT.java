package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.cluster.RawConnection;
import io.odradek.it.oracle.TopicReader;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A node that starts before the controller quorum must not report to producers that their topic does not exist. */
@ExtendWith(LogTails.class)
@SideBySide
final class StartBeforeQuorumIT {
    private static final int RECORDS = 500;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @Test
    void producersLoseNothing() throws Exception {
        DebianClients.requireKcat();
        try (var cluster = ProcessCluster.start(ClusterSpec.combined("before-quorum", 3));
                var java = new KafkaProducer<>(
                        cluster.client(Map.of("metadata.recovery.strategy", "none")),
                        new StringSerializer(),
                        new StringSerializer())) {
            cluster.createTopic("t", 1, 3, Map.of("min.insync.replicas", "2"));
            java.send(new ProducerRecord<>("t", "first")).get();
            cluster.killAll();
            NodeProcess early = cluster.node(1);
            early.start();
            for (int i = 0; i < RECORDS; i++) {
                var _ = java.send(new ProducerRecord<>("t", "java"));
            }
            var kcat = CompletableFuture.supplyAsync(() -> kcat(cluster.bootstrap()));

            // The second attempt ends after those of the producers.
            boolean responded = respondsToMetadata(early);
            responded |= respondsToMetadata(early);
            cluster.node(2).start();
            cluster.node(3).start();
            java.flush();
            Command.Result result = kcat.get();
            assertEquals(
                    1 + 2 * RECORDS,
                    TopicReader.readAll(cluster.client(Map.of()), "t", 1)
                            .getFirst()
                            .size(),
                    result::toString);
            assertFalse(responded, "a node without metadata responded");
        }
    }

    private static Command.Result kcat(String bootstrap) {
        String arguments = "-P -E -t t -b " + bootstrap
                + " -X enable.idempotence=true -X reconnect.backoff.max.ms=500 -X topic.metadata.propagation.max.ms=1000";
        return Command.of(DebianClients.KCAT, arguments.split(" ", -1))
                .input("kcat\n".repeat(RECORDS))
                .within(TIMEOUT)
                .run();
    }

    private static boolean respondsToMetadata(NodeProcess node) {
        try (var connection = Await.value(
                "the port is open",
                TIMEOUT,
                () -> Optional.of(new RawConnection(node.config().kafkaPort())))) {
            connection.call((short) 12, new MetadataRequestData().setTopics(null), new MetadataResponseData());
            return true;
        } catch (IOException closed) {
            return false;
        }
    }
}
