package io.odradek.it.schemas;

import static io.odradek.it.schemas.ConsumerCalls.WAIT;
import static io.odradek.it.schemas.ConsumerCalls.json;
import static io.odradek.it.schemas.ConsumerCalls.recordValues;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonElement;
import io.odradek.it.LogTails;
import io.odradek.it.Soak;
import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.schemas.RestClient.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/** The REST proxy of a node with a heap of 256 MiB, under bursts and faults. The last test kills another node. */
@Soak // FairBudgetTest, HttpProduceIT and HttpConsumeIT cover the queues and routes without load.
@ExtendWith(LogTails.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class HttpProxyLoadIT {
    private static final String V2_BODY = json("{'records':[{'value':1}]}");
    private static final String V3_BODY = json("{'value':{'type':'JSON','data':1}}");

    private final SchemaCluster nodes = SchemaCluster.start(ClusterSpec.combined("http-load", 3)
            .with("group.initial.rebalance.delay.ms", "0")
            .with("offsets.topic.num.partitions", "1")
            .with("log.cleaner.backoff.ms", "200")
            .withoutJvmReuse()
            .withEnvironment("KAFKA_HEAP_OPTS", "-Xms64m -Xmx256m"));
    private final ProcessCluster cluster = nodes.cluster();
    private final RestClient proxy = nodes.proxy(1);
    private final RestClient v2 = proxy.header("Content-Type", "application/vnd.kafka.json.v2+json");
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    @AfterAll
    void stop() {
        threads.shutdownNow();
        nodes.close();
    }

    @Test
    @Order(1)
    void burstsOfSingleRecordsQueue() throws Exception {
        cluster.createTopic("burst", 3, 3, Map.of());
        assertEquals(Map.of("stored", 240), outcomes(start(240, _ -> v2.post("/topics/burst", V2_BODY))));
        assertEquals(Map.of("stored", 120), outcomes(start(120, _ -> proxy.post(v3("burst"), V3_BODY))));
    }

    @Test
    @Order(2)
    void largeRequestsQueueAndDoNotExhaustTheHeap() throws Exception {
        for (int i = 0; i < 4; i++) {
            create("large" + i, 1);
        }
        String large =
                records(IntStream.range(0, 500).mapToObj(_ -> "x".repeat(1000)).toList());
        assertEquals(Map.of("stored", 60), outcomes(start(60, _ -> v2.post("/topics/large0", large))));

        String tiny = records(IntStream.range(0, 10_000).mapToObj(_ -> "").toList());
        String stream = json("{'value':{'type':'STRING','data':'" + "x".repeat(500_000) + "'}}");
        Map<String, Integer> mixed = outcomes(start(400, i -> switch (i / 4 % 4) {
            case 0 -> v2.post("/topics/large" + i % 4, large);
            case 1 -> v2.post("/topics/large" + i % 4, tiny);
            case 2 -> proxy.post(v3("large" + i % 4), stream);
            default -> proxy.get("/topics/large0/partitions/0/records?count=2000");
        }));
        assertTrue(Set.of("stored", "read", "busy").containsAll(mixed.keySet()), mixed.toString());
        assertEquals("stored", outcome(v2.post("/topics/large0", large)));
    }

    @Test
    @Order(3)
    void aPooledProducerWritesToARecreatedTopic() throws Exception {
        for (int round = 0; round < 2; round++) {
            create("reborn", 1);
            for (int i = 0; i < 3; i++) {
                Response response = v2.post("/topics/reborn", V2_BODY);
                assertTrue(response.body().contains("\"offset\":" + i + ","), response.toString());
            }
            cluster.admin().deleteTopics(List.of("reborn")).all().get();
        }
    }

    @Test
    @Order(4)
    void readsAndTailsPassTheGapsOfCompaction() throws Exception {
        cluster.createTopic(
                "compacted",
                1,
                1,
                Map.of("cleanup.policy", "compact", "segment.ms", "100", "min.cleanable.dirty.ratio", "0"));
        String read = "/topics/compacted/partitions/0/records?format=string&";
        try (var producer = new KafkaProducer<>(
                cluster.client(Map.of("compression.type", "lz4")), new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < 100; i++) {
                var _ = producer.send(new ProducerRecord<>("compacted", i % 40 == 5 ? "k" + i : "k", "" + i));
            }
            Await.until("compaction", WAIT, () -> {
                producer.send(new ProducerRecord<>("compacted", "last", "x")).get();
                return ConsumerCalls.page(proxy.get(read + "count=4")).startsWith("[5, 45, 85, 99]");
            });
        }
        assertEquals("[45] 46", ConsumerCalls.page(proxy.get(read + "offset=6&count=1")));
        try (var tail = new TailClient(proxy, "/topics/compacted/partitions/0/tail?offset=6", "")) {
            for (int offset : List.of(45, 85, 99)) {
                assertEquals(offset, tail.next("message").get("offset").getAsInt());
            }
        }
    }

    @Test
    @Order(5)
    void aFailoverLosesNothingAndAStalledTopicBlocksNoOther() throws Exception {
        create("moving", 2, 3, 1);
        create("lost", 2);
        assertEquals("stored", outcome(v2.post("/topics/lost", V2_BODY)));
        RestClient consumer = ConsumerCalls.instance(proxy, "moving", "'format':'json','auto.offset.reset':'earliest'");
        ConsumerCalls.post(consumer, "/subscription", "{'topics':['moving']}");
        Map<Long, String> acknowledged = new ConcurrentSkipListMap<>();
        AtomicBoolean stop = new AtomicBoolean();
        var writers = start(4, writer -> write(writer, acknowledged, stop));
        Future<List<String>> polled = threads.submit(() -> {
            List<String> values = new ArrayList<>();
            while (!values.contains("end")) {
                values.addAll(recordValues(consumer.get("/records").ok()));
            }
            return values;
        });
        Future<List<String>> tailed = threads.submit(() -> {
            List<String> values = new ArrayList<>();
            try (var tail = new TailClient(proxy, "/topics/moving/tail?format=json&offset=earliest", "")) {
                while (values.isEmpty() || !values.getLast().equals("end")) {
                    values.add(tail.next("message").get("value").getAsString());
                }
            }
            return values;
        });
        try {
            awaitProgress(acknowledged);
            NodeProcess leader = cluster.node(2);
            leader.pause();
            var stalled = start(300, _ -> proxy.post(v3("lost"), V3_BODY));
            Await.until("a refusal", WAIT, () -> stalled.stream().anyMatch(Future::isDone));
            assertEquals("stored", outcome(proxy.post(v3("large0"), V3_BODY)));
            leader.kill();
            awaitProgress(acknowledged);
            assertEquals(Set.of("busy", "retriable"), outcomes(stalled).keySet());
        } finally {
            stop.set(true);
        }
        for (Future<Long> writer : writers) {
            assertTrue(writer.get() > 0);
        }
        assertEquals("stored", outcome(v2.post("/topics/moving", records(List.of("end")))));
        List<String> expected = new ArrayList<>(acknowledged.values());
        expected.add("end");
        assertEquals(expected, polled.get(60, TimeUnit.SECONDS));
        assertEquals(expected, tailed.get());
    }

    /** Returns the last offset. */
    private long write(int writer, Map<Long, String> acknowledged, AtomicBoolean stop) {
        long lastOffset = -1;
        for (int i = 0; !stop.get(); i++) {
            List<String> values = List.of(writer + "-" + i + "a", writer + "-" + i + "b");
            Response response = v2.post("/topics/moving", records(values));
            assertEquals("stored", outcome(response));
            List<JsonElement> offsets =
                    response.ok().getAsJsonObject().getAsJsonArray("offsets").asList();
            for (int j = 0; j < values.size(); j++) {
                long offset = offsets.get(j).getAsJsonObject().get("offset").getAsLong();
                assertTrue(offset > lastOffset && acknowledged.put(offset, values.get(j)) == null, response.toString());
                lastOffset = offset;
            }
        }
        return lastOffset;
    }

    private static void awaitProgress(Map<Long, String> acknowledged) {
        int before = acknowledged.size();
        Await.until("further records", WAIT, () -> acknowledged.size() > before + 200);
    }

    private void create(String topic, Integer... replicas) throws Exception {
        cluster.admin()
                .createTopics(List.of(new NewTopic(topic, Map.of(0, List.of(replicas)))))
                .all()
                .get();
        cluster.awaitInSync(topic, replicas.length, WAIT);
    }

    private String v3(String topic) {
        return "/v3/clusters/" + cluster.clusterId() + "/topics/" + topic + "/records";
    }

    private <T> List<Future<T>> start(int count, IntFunction<T> task) {
        return IntStream.range(0, count)
                .mapToObj(i -> threads.submit(() -> task.apply(i)))
                .toList();
    }

    private static String records(List<String> values) {
        return json(values.stream()
                .map(value -> "{'value':'" + value + "'}")
                .collect(Collectors.joining(",", "{'records':[", "]}")));
    }

    private static Map<String, Integer> outcomes(List<Future<Response>> responses) throws Exception {
        Map<String, Integer> counts = new TreeMap<>();
        for (Future<Response> response : responses) {
            counts.merge(outcome(response.get()), 1, Integer::sum);
        }
        return counts;
    }

    private static String outcome(Response response) {
        String body = response.body();
        if (body.startsWith("{\"records\"")) {
            return "read";
        } else if (body.startsWith("{\"error_code\":503,") || response.status() == 429) {
            return "busy";
        } else if (body.startsWith("{\"error_code\":50003,")) {
            return "retriable";
        }
        boolean stored = body.startsWith("{\"error_code\":200,")
                || (body.startsWith("{\"offsets\"") && !body.contains("\"offset\":null"));
        return stored ? "stored" : body.substring(0, Math.min(200, body.length()));
    }
}
