package io.odradek.it.schemas;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.Soak;
import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.schemas.RestClient.Response;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Test;

/** In {@code .ci/run}, {@code DeliveryTest} and {@code FairBudgetTest} cover these rules without a cluster. */
@Soak
final class HttpProduceOutageIT {
    private static final String BODY = "{\"records\":[{\"value\":\"YQ==\"}]}";

    @Test
    void aTopicWithoutALeaderDoesNotBlockOthers() throws Exception {
        ClusterSpec spec = ClusterSpec.separate("http-outage", 2, 1)
                .with("auto.create.topics.enable", "false")
                .with("rest.proxy.listener", "127.0.0.1:{port+6}");
        try (var cluster = new SchemaCluster(ProcessCluster.start(spec));
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var alive = cluster.cluster().brokers().getFirst();
            var killed = cluster.cluster().brokers().getLast();
            cluster.cluster()
                    .admin()
                    .createTopics(List.of(
                            new NewTopic("healthy", Map.of(0, List.of(alive.id()))),
                            new NewTopic("lost", Map.of(0, List.of(killed.id())))))
                    .all()
                    .get();
            RestClient proxy = cluster.proxy(alive.id()).header("Content-Type", "application/vnd.kafka.binary.v2+json");
            Await.until(
                    "a record is stored",
                    ProcessCluster.START_DEADLINE,
                    () -> stored(proxy.post("/topics/lost", BODY)));
            assertEquals(40401, proxy.post("/topics/unknown", BODY).errorCode());

            killed.kill();
            List<Future<Response>> stalled = new ArrayList<>();
            for (int i = 0; i < 80; i++) {
                stalled.add(threads.submit(() -> proxy.post("/topics/lost", BODY)));
            }
            RestClient impatient = proxy.timeout(Duration.ofSeconds(8));
            for (int i = 0; i < 20; i++) {
                assertTrue(stored(impatient.post("/topics/healthy", BODY)));
            }
            Await.until(
                    "the partition has no leader",
                    ProcessCluster.START_DEADLINE,
                    () -> proxy.get("/topics/lost/partitions/0").body().contains("\"leader\":-1"));
            Await.until(
                    "requests fail at once",
                    Duration.ofSeconds(30),
                    () -> proxy.post("/topics/lost", BODY).body().contains("has no leader"));
            assertEquals(40404, proxy.get("/topics/lost/partitions/0/offsets").errorCode());
            for (Future<Response> each : stalled) {
                Response response = each.get();
                assertFalse(stored(response), response.toString());
                assertTrue(response.status() == 503 || response.body().contains("50003"), response.toString());
            }
        }
    }

    private static boolean stored(Response response) {
        return response.body().contains("\"error_code\":null");
    }
}
