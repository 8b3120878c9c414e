package io.odradek.it.schemas;

import static io.odradek.it.schemas.ConsumerCalls.WAIT;
import static io.odradek.it.schemas.ConsumerCalls.assertError;
import static io.odradek.it.schemas.ConsumerCalls.assertJson;
import static io.odradek.it.schemas.ConsumerCalls.instance;
import static io.odradek.it.schemas.ConsumerCalls.json;
import static io.odradek.it.schemas.ConsumerCalls.numbers;
import static io.odradek.it.schemas.ConsumerCalls.page;
import static io.odradek.it.schemas.ConsumerCalls.poll;
import static io.odradek.it.schemas.ConsumerCalls.post;
import static io.odradek.it.schemas.ConsumerCalls.recordValues;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import io.odradek.it.LogTails;
import io.odradek.it.SideBySide;
import io.odradek.it.Soak;
import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.cluster.Tools;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/** Consumer instances, reads by offset and tails, on three nodes with small heaps. The last test kills one. */
@SideBySide
@ExtendWith(LogTails.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class HttpConsumeIT {
    private static final String MANUAL =
            "'format':'string','auto.offset.reset':'earliest','auto.commit.enable':'false'";
    private static final String AUTOMATIC = "'format':'string','auto.offset.reset':'earliest'";

    private final SchemaCluster nodes = SchemaCluster.start(ClusterSpec.combined("http-consume", 3)
            .with("group.initial.rebalance.delay.ms", "1500")
            .with("offsets.topic.num.partitions", "1")
            .with("transaction.state.log.num.partitions", "1")
            .with("rest.proxy.consumer.instance.timeout.ms", "20000")
            .with("remote.log.storage.system.enable", "true")
            .with("remote.log.storage.url", "{dir}/../store")
            .with("remote.log.manager.task.interval.ms", "200")
            .with("log.initial.task.delay.ms", "0")
            .with("log.retention.check.interval.ms", "500")
            .withEnvironment("KAFKA_HEAP_OPTS", "-Xms32m -Xmx192m"));
    private final ProcessCluster cluster = nodes.cluster();
    private final RestClient proxy = nodes.proxy(1);
    private final KafkaProducer<String, String> producer = producer(Map.of());

    /** Begins what a later test must wait for. */
    @BeforeAll
    void startSlowCases() throws Exception {
        cluster.createTopic(
                "tiered",
                1,
                1,
                Map.of("remote.storage.enable", "true", "local.retention.ms", "0", "segment.ms", "1000"));
        write("tiered", 1, 0, 3);
    }

    @AfterAll
    void stop() {
        producer.close(Duration.ZERO);
        nodes.close();
    }

    @Test
    void aSeekByTimeFindsTheFirstRecordAtOrAfterIt() throws Exception {
        cluster.createTopic("timed", 2, 3, Map.of("retention.ms", "-1"));
        for (int i = 0; i < 6; i++) {
            producer.send(new ProducerRecord<>("timed", i / 3, 1000L * i, null, Integer.toString(i)))
                    .get();
        }
        RestClient consumer = instance(proxy, "timed", MANUAL);
        String first = "{'topic':'timed','partition':0";
        String second = "{'topic':'timed','partition':1";
        post(consumer, "/assignments", "{'partitions':[%s},%s}]}".formatted(first, second));
        String both = "{'timestamps':[%s,'timestamp':%s},%s,'timestamp':%s}]}";

        post(consumer, "/positions", both.formatted(first, "'1970-01-01T00:00:00.500Z'", second, "5001"));
        assertEquals(numbers(1, 3), poll(consumer, 2));
        assertJson("[]", consumer.get("/records?timeout=0"));
        post(consumer, "/positions", both.formatted(first, "4000", second, "4000"));
        assertEquals(numbers(4, 6), poll(consumer, 2));

        String unassigned = "{'offsets':[%s,'offset':0}],'timestamps':[{'topic':'timed','partition':2,'timestamp':0}]}"
                .formatted(first);
        assertError(40903, "not assigned", consumer.post("/positions", json(unassigned)));
        assertError(422, "timestamp", consumer.post("/positions", json(both.formatted(first, "0", second, "-2"))));
        assertJson("[]", consumer.get("/records?timeout=0"));
    }

    @Test
    void commitsAreThoseOfANativeConsumer() throws Exception {
        cluster.createTopic("orders", 1, 3, Map.of());
        write("orders", 1, 0, 10);
        RestClient consumer = instance(proxy, "manual", "'name':'a b/c'," + MANUAL);
        assertEquals(proxy.url() + "/consumers/manual/instances/a%20b%2Fc", consumer.url());
        assertError(40903, "no subscription", consumer.get("/records"));
        post(consumer, "/subscription", "{'topics':['orders']}");
        assertJson("{'topics':['orders']}", consumer.get("/subscription"));

        assertJson(
                "[{'topic':'orders','key':null,'value':'0','partition':0,'offset':0}]",
                consumer.get("/records?max_bytes=1"));
        assertEquals(
                numbers(1, 4),
                recordValues(consumer.get("/records?max_bytes=3&timeout=20000").ok()));
        assertJson("{'partitions':[{'topic':'orders','partition':0}]}", consumer.get("/assignments"));
        consumer.send("POST", "/offsets", null).ok();
        assertEquals(Map.of(0, 4L), committed("manual"));

        post(consumer, "/offsets", "{'offsets':[{'topic':'orders','partition':0,'offset':6,'metadata':'m'}]}");
        String partitions = "{'partitions':[{'topic':'orders','partition':0}]}";
        assertJson(
                "{'offsets':[{'topic':'orders','partition':0,'offset':7,'metadata':'m'}]}",
                consumer.send("GET", "/offsets", json(partitions)));
        post(consumer, "/positions", "{'offsets':[{'topic':'orders','partition':0,'offset':8}]}");
        assertEquals(numbers(8, 10), poll(consumer, 2));
        post(consumer, "/positions/beginning", partitions);
        assertEquals(numbers(0, 10), poll(consumer, 10));
        post(consumer, "/positions", "{'offsets':[{'topic':'orders','partition':0,'offset':99}]}");
        assertEquals(numbers(0, 10), poll(consumer, 10));
        post(consumer, "/positions/beginning", partitions);
        post(consumer, "/positions/end", partitions);
        assertJson("[]", consumer.get("/records?timeout=0"));

        assertError(40902, "already has", proxy.post("/consumers/manual", json("{'name':'a b/c'}")));
        assertError(42204, "format", proxy.post("/consumers/manual", json("{'format':'xml'}")));
        assertError(40903, "exclude each other", consumer.post("/assignments", json(partitions)));
        assertError(40903, "not assigned", consumer.post("/positions/end", json(partitions.replace("0", "1"))));
        assertError(422, "offsets", consumer.post("/offsets", json("{'ofsets':[]}")));
        assertError(
                40601,
                "kafka.string.v2",
                consumer.header("Accept", "application/vnd.kafka.avro.v2+json").get("/records"));
        assertError(40403, "base_uri", nodes.proxy(2).get("/consumers/manual/instances/a%20b%2Fc/records"));
        assertEquals(204, consumer.delete("").status());
        assertError(40403, "not found", consumer.get("/records"));

        String described = Tools.of(cluster)
                .command("kafka-consumer-groups.sh", "--describe", "--group", "manual")
                .run()
                .ok();
        assertTrue(described.matches("(?s).*manual +orders +0 +7 +10 +3 .*"), described);
        try (var follower = new KafkaConsumer<>(
                cluster.client(Map.of("group.id", "manual")), new StringDeserializer(), new StringDeserializer())) {
            follower.assign(List.of(new TopicPartition("orders", 0)));
            assertEquals("7", follower.poll(WAIT).iterator().next().value());
        }
    }

    @Test
    void automaticCommitsCoverOnlyReturnedRecords() throws Exception {
        cluster.createTopic("mixed", 1, 3, Map.of());
        RestClient consumer = instance(proxy, "automatic", "'format':'json','auto.offset.reset':'earliest'");
        post(consumer, "/assignments", "{'partitions':[{'topic':'mixed','partition':0}]}");
        try (var _ = startPoll(consumer)) {
            assertJson("[]", consumer.get("/records?timeout=300"));
        }
        write("mixed", 1, 0, 3);
        producer.send(new ProducerRecord<>("mixed", "{not JSON")).get();
        write("mixed", 1, 4, 9);

        assertEquals(numbers(0, 3), poll(consumer, 3));
        assertError(50002, "offset 3 of partition mixed-0", consumer.get("/records?timeout=20000"));
        assertError(50002, "POST offset 4", consumer.get("/records?timeout=20000"));
        post(consumer, "/positions", "{'offsets':[{'topic':'mixed','partition':0,'offset':4}]}");
        assertEquals(
                numbers(4, 6),
                recordValues(consumer.get("/records?max_bytes=2&timeout=20000").ok()));
        post(consumer, "/assignments", "{'partitions':[{'topic':'absent','partition':0}]}");
        assertJson("[]", consumer.get("/records?timeout=0"));
        assertEquals(204, consumer.delete("").status());
        assertFalse(cluster.admin().listTopics().names().get().contains("absent"));
        assertEquals(Map.of(0, 6L), committed("automatic"));
    }

    @Test
    void rebalanceNeitherSkipsNorRepeatsNorWaitsForAnIdleMember() throws Exception {
        cluster.createTopic("shared", 4, 3, Map.of());
        write("shared", 4, 0, 100);
        RestClient first = instance(proxy, "pair", AUTOMATIC);
        RestClient second = instance(nodes.proxy(2), "pair", AUTOMATIC);
        post(first, "/subscription", "{'topics':['shared']}");
        post(second, "/subscription", "{'topics':['shared']}");
        List<String> seen = new ArrayList<>(
                recordValues(first.get("/records?max_bytes=20&timeout=30000").ok()));
        List<String> ofSecond =
                recordValues(second.get("/records?max_bytes=20&timeout=30000").ok());
        assertFalse(seen.isEmpty() || ofSecond.isEmpty());
        assertEquals(
                2,
                second.get("/assignments")
                        .ok()
                        .getAsJsonObject()
                        .getAsJsonArray("partitions")
                        .size());
        seen.addAll(ofSecond);
        assertEquals(204, second.delete("").status());
        seen.addAll(poll(first, 100 - seen.size()));
        assertEquals(
                numbers(0, 100).stream().sorted().toList(),
                seen.stream().sorted().toList());
        assertEquals(204, first.delete("").status());
        assertEquals(Map.of(0, 25L, 1, 25L, 2, 25L, 3, 25L), committed("pair"));
    }

    @Test
    void readsPassMarkersAndAbortedRecords() throws Exception {
        cluster.createTopic("ledger", 1, 3, Map.of("retention.ms", "-1"));
        String read = "/topics/ledger/partitions/0/records?format=string&";
        try (var transactions = producer(Map.of("transactional.id", "ledger", "compression.type", "lz4"))) {
            transactions.initTransactions();
            for (int i = 0; i < 3; i++) {
                transactions.beginTransaction();
                var record = new ProducerRecord<>("ledger", 0, 1_000L * (i + 1), "k", "v" + i);
                record.headers().add("h", new byte[] {1}).add("none", null);
                transactions.send(record).get();
                if (i == 1) {
                    transactions.abortTransaction();
                } else {
                    transactions.commitTransaction();
                }
            }
        }
        Await.until("the last marker", WAIT, () -> page(proxy.get(read)).equals("[v0, v2] 6"));
        JsonObject first =
                nodes.proxy(2).get(read + "count=1&key_format=binary").ok().getAsJsonObject();
        assertEquals(
                json("[{'topic':'ledger','key':'aw==','value':'v0','partition':0,'offset':0,'timestamp':1000,"
                        + "'timestamp_type':'CreateTime','headers':[{'name':'h','value':'AQ=='},"
                        + "{'name':'none','value':null}]}]"),
                first.get("records").toString());
        assertEquals("[v2] 6", page(proxy.get(read + "offset=" + first.get("next_offset"))));
        assertEquals("[v0, v1, v2] 6", page(nodes.proxy(3).get(read + "isolation_level=READ_UNCOMMITTED")));
        assertEquals("[v2] 6", page(proxy.get(read + "timestamp=1970-01-01T01:00:01.5+01:00")));
        assertEquals("[] 6", page(proxy.get(read + "timestamp=" + Long.MAX_VALUE)));
        assertEquals("[] 6", page(proxy.get(read + "offset=latest&timeout=100")));
        assertEquals("[] 6", page(proxy.get(read + "offset=5")));

        cluster.admin()
                .deleteRecords(Map.of(new TopicPartition("ledger", 0), RecordsToDelete.beforeOffset(2)))
                .all()
                .get();
        assertError(41601, "from offset 2 to 6", proxy.get(read + "offset=1"));
        assertError(41601, "from offset 2 to 6", proxy.get("/topics/ledger/partitions/0/tail?offset=7"));
        assertError(40402, "0 to 0", proxy.get("/topics/ledger/partitions/1/records"));
        assertError(400, "offset", proxy.get(read + "offset=-1"));
        assertError(40401, "absent", proxy.get("/topics/absent/partitions/0/records"));
        assertError(400, "not both", proxy.get(read + "offset=1&timestamp=1"));
    }

    @Test
    void schemaFormatsAreDecoded() throws Exception {
        cluster.createTopic("typed", 1, 1, Map.of());
        int id = nodes.registry(1)
                .register(
                        "typed-value",
                        "AVRO",
                        json("{'type':'record','name':'R','fields':[{'name':'n','type':'int'}]}"));
        producer.send(new ProducerRecord<>("typed", new String(new byte[] {0, 0, 0, 0, (byte) id, 14}, UTF_8)))
                .get();
        RestClient consumer = instance(nodes.proxy(2), "typed", "'format':'avro','auto.offset.reset':'earliest'");
        post(consumer, "/assignments", "{'partitions':[{'topic':'typed','partition':0}]}");
        assertJson(
                "[{'topic':'typed','key':null,'value':{'n':7},'partition':0,'offset':0}]",
                consumer.header("Accept", "application/vnd.kafka.avro.v2+json").get("/records?timeout=20000"));
        assertEquals(204, consumer.delete("").status());
    }

    @Test
    void hugeRecordsAreReportedAndStopNothing() throws Exception {
        cluster.createTopic("huge", 2, 1, Map.of("max.message.bytes", "10000000"));
        String large = "x".repeat(3 << 20);
        Map<String, Object> limits = new HashMap<>(Map.of("max.request.size", 32 << 20));
        try (var plain = producer(limits)) {
            plain.send(new ProducerRecord<>("huge", 1, null, large)).get();
        }
        limits.put("compression.type", "zstd");
        try (var compressing = producer(limits)) {
            compressing
                    .send(new ProducerRecord<>("huge", 0, null, large.repeat(8)))
                    .get();
            compressing.send(new ProducerRecord<>("huge", 0, null, "after")).get();
        }
        JsonObject page = proxy.get("/topics/huge/partitions/0/records?format=string")
                .ok()
                .getAsJsonObject();
        assertTrue(
                page.toString().matches(".*\"error\":\"[^\"]*exceeds this proxy's limit.*\"after\".*"), page::toString);
        assertError(40002, "batch at offset 0 of partition huge-1", proxy.get("/topics/huge/partitions/1/records"));
    }

    @Test
    void stalledAndVanishedClientsLoseNothingAndBlockNobody() throws Exception {
        cluster.createTopic("bulk", 1, 1, Map.of());
        int count = 1000;
        for (int i = 0; i < count; i++) {
            var _ = producer.send(new ProducerRecord<>("bulk", "x".repeat(10_000)));
        }
        producer.flush();
        RestClient consumer = instance(proxy, "bulk", AUTOMATIC);
        post(consumer, "/assignments", "{'partitions':[{'topic':'bulk','partition':0}]}");
        try (var stalled = new TailClient(proxy, "/topics/bulk/tail?offset=earliest", "")) {
            try (Socket socket = startPoll(consumer)) {
                assertEquals(200_000, socket.getInputStream().readNBytes(200_000).length);
            }
            String again = consumer.get("/records?max_bytes=1&timeout=30000").body();
            assertTrue(again.endsWith("\"offset\":0}]"), again);
            assertEquals(204, consumer.delete("").status());
            assertEquals(Map.of(0, 1L), committed("bulk"));
            for (int i = 0; i < count; i++) {
                assertEquals(i, stalled.next("message").get("offset").getAsInt());
            }
        }
    }

    @Test
    void tailFollowsNewPartitionsAndEndsWithItsTopic() throws Exception {
        cluster.createTopic("live", 1, 3, Map.of());
        write("live", 1, 0, 2);
        String id;
        try (var tail = new TailClient(proxy, "/topics/live/tail?format=json", "")) {
            assertEquals("{\"offsets\":{\"0\":2}}", tail.next("position").toString());
            producer.send(new ProducerRecord<>("live", "\n\nevent: error\ndata: {}\n\n"))
                    .get();
            producer.send(new ProducerRecord<>("live", "[\r\n\r\n\"\\n\\ndata: x\"]"))
                    .get();
            assertEquals(2, tail.next("unreadable").get("offset").getAsInt());
            assertEquals(
                    "[\"\\n\\ndata: x\"]", tail.next("message").get("value").toString());
            cluster.admin()
                    .createPartitions(Map.of("live", NewPartitions.increaseTo(2)))
                    .all()
                    .get();
            try (var informed = producer(Map.of())) {
                informed.send(new ProducerRecord<>("live", 1, null, "42")).get();
            }
            assertEquals(42, tail.next("message").get("value").getAsInt());
            cluster.admin().deleteTopics(List.of("live")).all().get();
            assertEquals(40401, tail.next("error").get("error_code").getAsInt());
            id = tail.lastId();
        }
        cluster.createTopic("live", 1, 3, Map.of());
        assertError(41001, "deleted topic", proxy.header("Last-Event-ID", id).get("/topics/live/tail"));
    }

    @Test
    void tailsAreLimitedAndFreedByADisconnect() throws Exception {
        cluster.createTopic("quiet", 1, 1, Map.of());
        RestClient node = nodes.proxy(3);
        List<TailClient> tails = new ArrayList<>();
        try {
            assertThrows(IOException.class, () -> {
                while (tails.size() < 20) {
                    tails.add(new TailClient(node, "/topics/quiet/tail", ""));
                }
            });
            assertError(42901, "limit of " + tails.size() + " open tails", node.get("/topics/absent/tail"));
        } finally {
            tails.forEach(TailClient::close);
        }
        Await.until("a free slot", WAIT, () -> node.get("/topics/absent/tail").status() == 404);
    }

    @Test
    @Soak // automaticCommitsCoverOnlyReturnedRecords closes an instance without waiting for the timeout.
    void idleInstanceExpires() throws Exception {
        cluster.createTopic("brief", 1, 1, Map.of());
        write("brief", 1, 0, 3);
        RestClient idle = instance(proxy, "idle", "'name':'one'," + AUTOMATIC);
        post(idle, "/subscription", "{'topics':['brief']}");
        assertEquals(numbers(0, 3), poll(idle, 3));
        Await.until(
                "the idle instance has left its group",
                WAIT,
                () -> cluster.admin().describeConsumerGroups(List.of("idle")).all().get().values().stream()
                        .allMatch(group -> group.members().isEmpty()));
        assertError(40403, "20000 ms", proxy.get("/consumers/idle/instances/one/records"));
        assertEquals(Map.of(0, 3L), committed("idle"));
    }

    @Test
    void aPollWaitsForFetchMinBytes() throws Exception {
        cluster.createTopic("trickle", 1, 1, Map.of());
        write("trickle", 1, 0, 2);
        RestClient consumer = instance(proxy, "trickle", "'fetch.min.bytes':3," + MANUAL);
        post(consumer, "/assignments", "{'partitions':[{'topic':'trickle','partition':0}]}");
        var poll = CompletableFuture.supplyAsync(() -> consumer.get("/records?timeout=50000"));
        assertThrows(TimeoutException.class, () -> poll.get(1, TimeUnit.SECONDS));
        write("trickle", 1, 2, 3);
        assertEquals(numbers(0, 3), recordValues(poll.get().ok()));
        assertEquals(204, consumer.delete("").status());
    }

    @Test
    @Order(Integer.MAX_VALUE - 1)
    void tieredRecordsAreRead() throws Exception {
        write("tiered", 1, 3, 4);
        TopicPartition partition = new TopicPartition("tiered", 0);
        Await.until(
                "the first records are only in object storage",
                WAIT,
                () -> cluster.admin()
                                .listOffsets(Map.of(partition, OffsetSpec.earliestLocal()))
                                .partitionResult(partition)
                                .get()
                                .offset()
                        >= 3);
        assertEquals("[0, 1, 2, 3] 4", page(proxy.get("/topics/tiered/partitions/0/records?format=string")));
        try (var tail = new TailClient(proxy, "/topics/tiered/tail?offset=earliest", "")) {
            for (int i = 0; i < 4; i++) {
                assertEquals(i, tail.next("message").get("offset").getAsInt());
            }
        }
    }

    @Test
    @Order(Integer.MAX_VALUE)
    @Soak // tailFollowsNewPartitionsAndEndsWithItsTopic covers tails without a failover.
    void tailResumesOnAnotherNodeAcrossAFailover() throws Exception {
        cluster.createTopic("wide", 24, 3, Map.of());
        write("wide", 24, 0, 600);
        String path = "/topics/wide/tail?format=string&offset=earliest";
        NodeProcess victim = cluster.leader(new TopicPartition("wide", 0));
        RestClient survivor = nodes.proxy(victim.id() % 3 + 1);
        Set<String> resumed = new TreeSet<>();
        Set<String> continued = new TreeSet<>();
        try (var steady = new TailClient(survivor, path, "")) {
            String id;
            try (var tail = new TailClient(nodes.proxy(victim.id()), path, "")) {
                readInto(resumed, tail, 333);
                id = tail.lastId();
                victim.kill();
            }
            try (var tail = new TailClient(survivor, path, id)) {
                write("wide", 24, 600, 1200);
                readInto(resumed, tail, 1200 - 333);
            }
            readInto(continued, steady, 1200);
        }
        assertEquals(new TreeSet<>(numbers(0, 1200)), resumed);
        assertEquals(resumed, continued);
    }

    private static Socket startPoll(RestClient consumer) throws IOException {
        URI uri = URI.create(consumer.url());
        Socket socket = new Socket(uri.getHost(), uri.getPort());
        socket.setSoTimeout((int) WAIT.toMillis());
        String request = "GET " + uri.getRawPath() + "/records?timeout=50000 HTTP/1.1\r\nHost: localhost\r\n\r\n";
        socket.getOutputStream().write(request.getBytes(UTF_8));
        return socket;
    }

    private static void readInto(Set<String> values, TailClient tail, int count) throws IOException {
        for (int i = 0; i < count; i++) {
            JsonObject record = tail.next("message");
            assertTrue(values.add(record.get("value").getAsString()), () -> "Duplicate " + record);
        }
    }

    private KafkaProducer<String, String> producer(Map<String, ?> settings) {
        return new KafkaProducer<>(cluster.client(settings), new StringSerializer(), new StringSerializer());
    }

    private void write(String topic, int partitions, int from, int to) throws Exception {
        var sent = IntStream.range(from, to)
                .mapToObj(i -> producer.send(new ProducerRecord<>(topic, i % partitions, null, Integer.toString(i))))
                .toList();
        for (var each : sent) {
            each.get();
        }
    }

    private Map<Integer, Long> committed(String group) throws Exception {
        return cluster.admin().listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get().entrySet().stream()
                .collect(Collectors.toMap(
                        each -> each.getKey().partition(),
                        each -> each.getValue().offset()));
    }
}
