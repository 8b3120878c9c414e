package io.odradek.it.schemas;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import io.odradek.it.SideBySide;
import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.schemas.RestClient.Response;
import io.odradek.testing.JsonMembers;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Produces over HTTP, and reads the records with Apache's consumer. In JSON, these tests write {@code '} for a quote. */
@SideBySide
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class HttpProduceIT {
    private static final String ORDER =
            quoted("{'type':'record','name':'Order','namespace':'shop','fields':" + "[{'name':'id','type':'long'}]}");

    private final SchemaCluster cluster = SchemaCluster.start(ClusterSpec.combined("http-produce", 1)
            .with("offsets.topic.replication.factor", "1")
            .with("auto.create.topics.enable", "true")
            .with("group.initial.rebalance.delay.ms", "0")
            .with("offsets.topic.num.partitions", "1")
            .with("num.partitions", "2"));
    private final RestClient proxy = cluster.proxy(1);
    private final String v3 = "/v3/clusters/" + cluster.cluster().clusterId();

    @AfterAll
    void stop() {
        cluster.close();
    }

    @Test
    void binaryAndJsonRecordsKeepTheirBytes() throws Exception {
        create("plain", 1);
        assertJson(
                "{'offsets':[{'partition':0,'offset':0,'error_code':null,'error':null},"
                        + "{'partition':0,'offset':1,'error_code':null,'error':null}],"
                        + "'key_schema_id':null,'value_schema_id':null}",
                v2("binary", "plain", "{'records':[{'key':'AP8=','value':''},{'key':null,'value':null}]}"));
        String number = "[12345678901234567890123,0.10000000000000000001,1.10,1E+400,-0]";
        v2("json", "plain/partitions/0", "\uFEFF{'records':[{'key':'é😀','value':{ 'n' : " + number + " }}]}\r\n")
                .ok();

        var records = read("plain");
        assertArrayEquals(new byte[] {0, -1}, records.get(0).key());
        assertArrayEquals(new byte[0], records.get(0).value());
        assertNull(records.get(1).key());
        assertNull(records.get(1).value());
        assertEquals("\"é\\uD83D\\uDE00\"", text(records.get(2).key()));
        assertEquals("{\"n\":" + number + "}", text(records.get(2).value()));
    }

    @Test
    void jsonKeysHaveTheBytesOfConfluentsProxyAndValuesKeepTheirDigits() throws Exception {
        create("canonical", 1);
        String given = "{'a':1,'n':[1.50,1e3,12345678901234567890123],'a':'😀'}";
        String key = "{'a':'\\uD83D\\uDE00','n':[1.5,1000.0,12345678901234567890123]".replace('\'', '"');
        v2("json", "canonical", "{'records':[{'key':%s,'value':1.50}]}".formatted(given))
                .ok();
        reports("canonical", "{'key':{'type':'JSON','data':%s}}".formatted(given));
        String schema = quoted("{'properties':{'d':{'default':7}}}");
        v2("jsonschema", "canonical", "{'key_schema':%s,'records':[{'key':%s}]}".formatted(schema, given))
                .ok();

        var records = read("canonical");
        assertEquals(key + "}", text(records.get(0).key()));
        assertEquals("1.50", text(records.get(0).value()));
        assertEquals(key + "}", text(records.get(1).key()));
        assertEquals(key + ",\"d\":7}", text(records.get(2).key()).substring(5));
    }

    /** A handler that reads a parameter or a member refuses a senseless value. */
    @Test
    void everyRouteParameterAndMemberOfConfluentsProxyIsReadOrRefused() throws Exception {
        create("t", 1);
        v2("avro", "t", "{'key_schema':%s,'value_schema':%1$s,'records':[{}]}".formatted(ORDER))
                .ok();
        String id = cluster.registry(1)
                .get("/subjects/t-key/versions/1")
                .ok()
                .getAsJsonObject()
                .get("id")
                .toString();
        List<String> ignored = new ArrayList<>();
        for (String line : Files.readAllLines(Path.of("src/test/resources/confluent-proxy-reference.txt"))) {
            String[] words = line.replace("INSTANCE", "/consumers/g/instances/i")
                    .replace("SCHEMA", ORDER)
                    .replace("ID", id)
                    .replace("CLUSTER", v3) // Last, because a random cluster id can contain "ID".
                    .split(" +", 4);
            if (words[0].equals("-")) {
                for (String method : words[1].split(",", -1)) {
                    assertTrue(
                            Set.of(404, 405)
                                    .contains(proxy.send(method, words[2], "{}").errorCode()),
                            line);
                }
            } else if (!words[0].equals("#")) {
                String[] target = words[2].split("[?&]", -1);
                String body = words.length == 4 ? words[3] : "";
                RestClient client = words[0].equals("+")
                        ? proxy
                        : proxy.header("Content-Type", "application/vnd.kafka." + words[0] + ".v2+json");
                Map<String, Response> senseless = new TreeMap<>();
                JsonMembers.eachSpoiled(body)
                        .forEach((member, spoiled) -> senseless.put(member, client.send(words[1], target[0], spoiled)));
                Stream.of(target)
                        .skip(1)
                        .forEach(name ->
                                senseless.put(name, client.send(words[1], target[0] + "?" + name + "=x", body)));
                senseless.forEach((name, response) -> {
                    if (!response.body().matches("(?s).*\"error_code\":(400|422).*")) {
                        ignored.add(words[1] + " " + target[0] + " " + name);
                    }
                });
                Response served = client.send(words[1], target[0], body);
                assertFalse(
                        served.status() >= 300 || served.body().matches("(?s).*\"error_code\":[45].*"), line + served);
            }
        }
        assertEquals(List.of(), ignored);
    }

    @Test
    void keysGoToThePartitionsOfJavasProducer() throws Exception {
        create("keyed", 70);
        List<JsonElement> offsets =
                offsets(v2("binary", "keyed", records(300, i -> "{'key':'" + base64("key-" + i) + "'}")));
        try (var producer = new KafkaProducer<>(
                cluster.cluster().client(Map.of()), new StringSerializer(), new StringSerializer())) {
            var sent = IntStream.range(0, 300)
                    .mapToObj(i -> producer.send(new ProducerRecord<>("keyed", "key-" + i, "")))
                    .toList();
            for (int i = 0; i < sent.size(); i++) {
                assertEquals(sent.get(i).get().partition(), number(offsets.get(i), "partition"));
            }
        }
    }

    @Test
    void schemasAreRegisteredUnderTheTopicsSubjects() throws Exception {
        create("orders", 1);
        JsonElement first = v2(
                        "avro",
                        "orders",
                        "{'records':[{'key':'k','value':{'id':9007199254740993}}],'key_schema':" + quoted("'string'")
                                + ",'value_schema':" + ORDER + "}")
                .ok();
        int id = number(first, "value_schema_id");
        assertEquals(
                id,
                number(
                        cluster.registry(1)
                                .get("/subjects/orders-value/versions/1")
                                .ok(),
                        "id"));
        v2("avro", "orders", "{'value_schema_id':'" + id + "','records':[{'value':{'id':1}}]}")
                .ok();
        String byId = "{'value_schema_id':" + id + ",'records':[{'value':{'id':2}},";
        assertError(400, "records[1]: field id", v2("avro", "orders", byId + "{'value':{'id':'x'}}]}"));
        assertError(42201, "key_schema", v2("avro", "orders", byId + "{'key':'k'}]}"));
        assertError(42202, "value_schema", v2("avro", "orders", "{'records':[{'value':1}]}"));
        assertError(42207, "type AVRO", v2("protobuf", "orders", byId + "{}]}"));
        assertError(42207, "not registered", v2("avro", "orders", "{'value_schema_id':999,'records':[{}]}"));
        assertError(42205, "", v2("avro", "orders", "{'value_schema':'{','records':[{}]}"));
        assertError(42207, "", v2("avro", "orders", "{'value_schema':" + quoted("'int'") + ",'records':[{}]}"));
        var records = read("orders");
        assertEquals(2, records.size());
        assertFramed(number(first, "key_schema_id"), "026b", records.get(0).key());
        assertFramed(id, "8280808080808020", records.get(0).value());
        assertFramed(id, "02", records.get(1).value());

        String proto = quoted("syntax = 'proto3'; message M { int32 n = 1; }");
        JsonElement protobuf = v2("protobuf", "proto", "{'value_schema':" + proto + ",'records':[{'value':{'n':5}}]}")
                .ok();
        assertFramed(
                number(protobuf, "value_schema_id"),
                "000805",
                read("proto").getFirst().value());
        String integer = "{'value_schema':" + quoted("{'type':'integer'}") + ",'records':[{'value':";
        JsonElement json = v2("jsonschema", "numbers", integer + "7}]}").ok();
        assertError(400, "", v2("jsonschema", "numbers", integer + "'7'}]}"));
        assertFramed(
                number(json, "value_schema_id"),
                "37",
                read("numbers").getFirst().value());
    }

    @Test
    void aBadRequestStoresNothing() throws Exception {
        create("strict", 1);
        String good = "{'records':[{'value':'YQ=='},";
        assertError(400, "records[1]", v2("binary", "strict", good + "{'value':'not base64!'}]}"));
        assertError(400, "ends too early", v2("binary", "strict", good + "{"));
        assertError(400, "more text", v2("binary", "strict", good + "{}]}{}"));
        assertError(400, "surrogate", v2("json", "strict", good + "{'value':['\\ud800']}]}"));
        assertError(400, "nesting", v2("json", "strict", good + "{'value':" + "[".repeat(100_000)));
        assertError(422, "'valeu'", v2("binary", "strict", good + "{'valeu':'YQ=='}]}"));
        assertError(422, "at least one", v2("binary", "strict", "{'records':[]}"));
        assertError(422, "empty", v2("binary", "strict", ""));
        assertError(40402, "no partition 1", v2("binary", "strict", good + "{'partition':1}]}"));
        assertError(40402, "no partition -1", v2("binary", "strict/partitions/-1", good + "{}]}"));
        assertError(413, "memory", v2("binary", "strict", records(2_000_000, _ -> "{}")));
        assertError(415, "", proxy.post("/topics/strict", "{}"));
        assertError(40002, "", v2("binary", "not%20legal", good + "{}]}"));
        assertEquals(List.of(), read("strict"));
    }

    @Test
    void onlyAValidProduceRequestCreatesATopic() throws Exception {
        assertError(40401, "", proxy.get("/topics/auto"));
        assertError(40401, "", proxy.get("/topics/auto/partitions/0/offsets"));
        assertError(422, "", v2("json", "auto", "{}"));
        assertFalse(proxy.get("/topics").body().contains("\"auto\""));
        assertEquals(List.of(0), column(v2("json", "auto/partitions/1", "{'records':[{'value':1}]}"), "offset"));
        assertTrue(proxy.get("/topics").body().contains("\"auto\""));

        String partition = "{'partition':1,'leader':1,'replicas':[{'broker':1,'leader':true,'in_sync':true}]}";
        assertJson(partition, proxy.get("/topics/auto/partitions/1"));
        assertEquals(
                2, proxy.get("/topics/auto/partitions").ok().getAsJsonArray().size());
        JsonObject topic = proxy.get("/topics/auto").ok().getAsJsonObject();
        assertEquals(json(partition), topic.getAsJsonArray("partitions").get(1));
        assertEquals(
                "delete", topic.getAsJsonObject("configs").get("cleanup.policy").getAsString());
        assertJson("{'beginning_offset':0,'end_offset':1}", proxy.get("/topics/auto/partitions/1/offsets"));
        assertError(40402, "", proxy.get("/topics/auto/partitions/2"));
        assertJson("{'brokers':[1]}", proxy.get("/brokers"));
        assertEquals(
                proxy.get(v3).ok(),
                proxy.get("/v3/clusters")
                        .ok()
                        .getAsJsonObject()
                        .getAsJsonArray("data")
                        .get(0));
        assertError(404, "", proxy.get("/v3/clusters/other"));
    }

    @Test
    void aStreamOutlivesItsDeletedTopic() throws Exception {
        create("deleted", 1);
        try (var stream = new StreamedPost(proxy.url() + v3 + "/topics/deleted/records");
                Admin admin = Admin.create(cluster.cluster().client(Map.of()))) {
            stream.send("{}");
            assertEquals(0, number(stream.report(), "offset"));
            admin.deleteTopics(List.of("deleted")).all().get();
            stream.send("{}");
            // Within 1 s, the proxy still knows the topic and hands the record to the producer, which must give up.
            // Later, it creates the topic again for this record.
            JsonObject report = stream.report();
            boolean exists = admin.listTopics().names().get().contains("deleted");
            assertEquals(exists ? 200 : 40403, number(report, "error_code"), report.toString());
            stream.send("{}");
            assertEquals(200, number(stream.report(), "error_code"));
        }
    }

    @Test
    void rejectedRecordsNeitherFailNorReorderOthers() throws Exception {
        cluster.cluster()
                .createTopic("compacted", 1, 1, Map.of("cleanup.policy", "compact", "max.message.bytes", "20000"));
        List<Callable<List<JsonElement>>> clients = new ArrayList<>();
        for (int client = 0; client < 8; client++) {
            int number = client;
            IntFunction<String> record = i -> number == 0 && i % 7 == 3
                    ? "{'value':'no key'}"
                    : number == 1 && i == 50
                            ? "{'key':0,'value':'" + "x".repeat(30_000) + "'}"
                            : "{'key':[" + number + "," + i + "],'value':'" + "x".repeat(number * 50) + "'}";
            clients.add(() -> offsets(v2("json", "compacted", records(100, record))));
        }
        List<Future<List<JsonElement>>> results;
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            results = threads.invokeAll(clients);
        }
        var stored = read("compacted");
        assertEquals(800 - 14 - 1, stored.size());
        for (int client = 0; client < 8; client++) {
            int previous = -1;
            for (int i = 0; i < 100; i++) {
                JsonElement result = results.get(client).get().get(i);
                if ((client == 0 && i % 7 == 3) || (client == 1 && i == 50)) {
                    assertEquals(50002, number(result, "error_code"), result.toString());
                } else {
                    int offset = number(result, "offset");
                    assertTrue(offset > previous, result.toString());
                    assertEquals(
                            "[" + client + "," + i + "]",
                            text(stored.get(offset).key()));
                    previous = offset;
                }
            }
        }
    }

    @Test
    void aValidatedTopicRejectsOnlyTheInvalidRecords() throws Exception {
        cluster.cluster().createTopic("validated", 1, 1, Map.of("schema.validation.value.payload", "true"));
        String valid = "{'value':{'type':'AVRO','schema':" + ORDER + ",'data':{'id':1}}}";
        String invalid = "{'value':{'type':'STRING','data':'no schema'}}";
        String inHeader = "{'value':{'schema_id_location':'HEADER','data':{'id':2}}}";
        List<JsonElement> reports = reports("validated", valid + invalid + inHeader + invalid + valid);
        assertEquals(
                List.of(200, 40002, 200, 40002, 200),
                reports.stream().map(report -> number(report, "error_code")).toList(),
                reports.toString());
        var records = read("validated");
        assertEquals(3, records.size());
        assertArrayEquals(new byte[] {4}, records.get(1).value());
        assertEquals(
                17, records.get(1).headers().lastHeader("__value_schema_id").value().length);
    }

    @Test
    void v3HasEveryWayToNameASchema() throws Exception {
        create("named", 1);
        int id = number(
                reports("named", "{'value':{'type':'AVRO','schema':" + ORDER + ",'data':{'id':1}}}")
                        .getFirst()
                        .getAsJsonObject()
                        .get("value"),
                "schema_id");
        String schema = "'type':'AVRO','schema':" + ORDER;
        String[][] cases = {
            {"'schema_id':" + id, "named-value"},
            {"'schema_version':1", "named-value"},
            {"'subject_name_strategy':'TOPIC_NAME'", "named-value"},
            {schema + ",'subject':'other'", "other"},
            {"'subject':'other'", "other"},
            {"'subject':'other','schema_id':" + id, "other"},
            {schema + ",'subject_name_strategy':'RECORD_NAME'", "shop.Order"},
            {"'subject_name_strategy':'RECORD_NAME','schema_id':" + id, "shop.Order"},
            {schema + ",'subject_name_strategy':'TOPIC_RECORD_NAME'", "named-shop.Order"}
        };
        for (String[] each : cases) {
            JsonElement report = reports("named", "{'value':{'data':{'id':1}," + each[0] + "}}")
                    .getFirst();
            assertEquals(
                    json("{'type':'AVRO','subject':'" + each[1] + "','schema_id':" + id
                            + ",'schema_version':1,'size':6}"),
                    report.getAsJsonObject().get("value"),
                    report.toString());
        }
        List<JsonElement> errors = reports(
                "named",
                "{'value':{'subject':'none','data':1}} {'value':{'schema_version':2,'data':1}} {'value':{'data':1}}"
                        + "{'value':{'schema':'x','data':1}} {'key':{'type':'JSON','schema_id':1,'data':1}}"
                        + "{'value':{'type':'AVRO','schema':'x','data':1}} {'partition_id':5} {'value':nul} [");
        assertEquals(
                List.of(42207, 42207, 400, 400, 400, 42205, 40403, 400, 400),
                errors.stream().map(report -> number(report, "error_code")).toList(),
                errors.toString());
        assertEquals(cases.length + 1, read("named").size());
    }

    @Test
    void aStreamIsAnsweredWhileItIsOpen() throws Exception {
        create("streamed", 1);
        try (var stream = new StreamedPost(proxy.url() + v3 + "/topics/streamed/records")) {
            stream.send(("{'timestamp':'2026-01-31T13:00:00.250+01:00','headers':[{'name':'h','value':'dg=='},"
                            + "{'name':'h'}],'key':{'type':'STRING','data':'}{'}}\n{'value':{'type':'BIN")
                    .replace('\'', '"'));
            assertEquals(
                    json("{'error_code':200,'cluster_id':'" + cluster.cluster().clusterId()
                            + "','topic_name':'streamed','partition_id':0,'offset':0,"
                            + "'timestamp':'2026-01-31T12:00:00.250Z','key':{'type':'STRING','size':2}}"),
                    stream.report());
            stream.send("ARY\",\"data\":\"" + base64("x".repeat(900_000)) + "\"}}");
            assertEquals(1, number(stream.report(), "offset"));
            stream.send("{}{");
            stream.send("");
            assertEquals(2, number(stream.report(), "offset"));
            assertEquals(400, number(stream.report(), "error_code"));
        }
        var records = read("streamed");
        assertEquals(1769860800250L, records.get(0).timestamp());
        assertEquals("v", text(records.get(0).headers().toArray()[0].value()));
        assertNull(records.get(0).headers().toArray()[1].value());
        assertEquals(900_000, records.get(1).value().length);
    }

    @Test
    void aBatchReportsEachEntry() throws Exception {
        create("batched", 1);
        String path = v3 + "/topics/batched/records:batch";
        Response response = proxy.post(
                path,
                ("{'entries':[{'id':'a','value':{'type':'BINARY','data':1}},"
                                + "{'id':'b','timestamp':'1970-01-01T00:00:01Z','value':{'type':'JSON','data':[1]}}]}")
                        .replace('\'', '"'));
        assertEquals(207, response.status());
        assertJson(
                "{'successes':[{'id':'b','cluster_id':'" + cluster.cluster().clusterId()
                        + "','topic_name':'batched','partition_id':0,'offset':0,'timestamp':'1970-01-01T00:00:01Z',"
                        + "'value':{'type':'JSON','size':3}}],"
                        + "'failures':[{'id':'a','error_code':400,'message':'Invalid value: it must be a base64 string.'}]}",
                response);
        assertError(400, "Two entries", proxy.post(path, "{\"entries\":[{\"id\":\"a\"},{\"id\":\"a\"}]}"));
        assertJson("{'beginning_offset':0,'end_offset':1}", proxy.get("/topics/batched/partitions/0/offsets"));
    }

    /** The requests of a client that was written for Confluent's proxy, with its headers. */
    @Test
    void everyFormatRoundTripsThroughAConsumerInstance() throws Exception {
        record Case(String format, String schemas, String key, String value) {}
        String proto = new JsonPrimitive("syntax=\"proto3\"; message Note { string text = 1; }").toString();
        String v2 = "application/vnd.kafka.v2+json";
        RestClient control = proxy.header("Content-Type", v2).header("Accept", v2);
        for (Case each : List.of(
                new Case("binary", "", "null", "'S2Fma2E='"),
                new Case("json", "", "'k'", "{'a':[1]}"),
                new Case(
                        "avro",
                        "'key_schema':" + quoted("{'name':'id','type':'int'}") + ",'value_schema':" + ORDER + ",",
                        "1",
                        "{'id':7}"),
                new Case("protobuf", "'value_schema':" + proto + ",", "null", "{'text':'x'}"),
                new Case(
                        "jsonschema",
                        "'value_schema':" + quoted("{'type':'object','properties':{'a':{'type':'string'}}}") + ",",
                        "null",
                        "{'a':'x'}"))) {
            String topic = "trip-" + each.format();
            String type = "application/vnd.kafka." + each.format() + ".v2+json";
            String fields = "'key':" + each.key() + ",'value':" + each.value() + ",'partition':0";
            proxy.header("Content-Type", type)
                    .header("Accept", v2 + ", application/vnd.kafka+json, application/json")
                    .post(
                            "/topics/" + topic,
                            ConsumerCalls.json("{" + each.schemas() + "'records':[{" + fields + "}]}"))
                    .ok();
            String options = "{'name':'one','format':'" + each.format() + "','auto.offset.reset':'earliest'}";
            control.post("/consumers/" + topic, ConsumerCalls.json(options)).ok();
            String instance = "/consumers/" + topic + "/instances/one";
            ConsumerCalls.post(control, instance + "/subscription", "{'topics':['" + topic + "']}");
            Response records = proxy.header("Accept", type).get(instance + "/records?timeout=30000&max_bytes=300000");
            assertJson("[{'topic':'" + topic + "'," + fields + ",'offset':0}]", records);
            assertEquals(type, records.headers().firstValue("Content-Type").orElseThrow());
            control.send("POST", instance + "/offsets", null).ok();
            assertEquals(204, control.delete(instance).status());
        }
    }

    private void create(String topic, int partitions) throws Exception {
        cluster.cluster().createTopic(topic, partitions, 1, Map.of());
    }

    private Response v2(String format, String path, String body) {
        return v2(proxy, format, path, body);
    }

    private static Response v2(RestClient proxy, String format, String path, String body) {
        return proxy.header("Content-Type", "application/vnd.kafka." + format + ".v2+json")
                .post("/topics/" + path, body.replace('\'', '"'));
    }

    private List<JsonElement> reports(String topic, String body) {
        Response response = proxy.post(v3 + "/topics/" + topic + "/records", body.replace('\'', '"'));
        assertEquals(200, response.status(), response.body());
        return response.body().lines().map(JsonParser::parseString).toList();
    }

    private List<ConsumerRecord<byte[], byte[]>> read(String topic) {
        return read(cluster, topic);
    }

    private static List<ConsumerRecord<byte[], byte[]>> read(SchemaCluster cluster, String topic) {
        try (var consumer = new KafkaConsumer<>(
                cluster.cluster().client(Map.of("fetch.max.wait.ms", 20)),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer())) {
            List<TopicPartition> partitions = consumer.partitionsFor(topic).stream()
                    .map(info -> new TopicPartition(topic, info.partition()))
                    .toList();
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            long total = consumer.endOffsets(partitions).values().stream()
                    .mapToLong(Long::longValue)
                    .sum();
            List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();
            Await.until(topic + " is read", Duration.ofSeconds(60), () -> {
                consumer.poll(Duration.ofMillis(100)).forEach(records::add);
                return records.size() == total;
            });
            return records;
        }
    }

    private static String records(int count, IntFunction<String> record) {
        return IntStream.range(0, count).mapToObj(record).collect(Collectors.joining(",", "{'records':[", "]}"));
    }

    private static List<JsonElement> offsets(Response response) {
        return response.ok().getAsJsonObject().getAsJsonArray("offsets").asList();
    }

    private static List<Integer> column(Response response, String field) {
        return offsets(response).stream().map(offset -> number(offset, field)).toList();
    }

    private static int number(JsonElement object, String field) {
        JsonElement value = object.getAsJsonObject().get(field);
        assertTrue(value instanceof JsonPrimitive, "No " + field + " in " + object);
        return value.getAsInt();
    }

    private static void assertJson(String expected, Response response) {
        assertEquals(json(expected), response.ok());
    }

    private static void assertError(int code, String text, Response response) {
        assertEquals(code, response.errorCode(), response.toString());
        assertEquals(code > 999 ? code / 100 : code, response.status());
        assertTrue(response.body().contains(text), response.toString());
    }

    private static void assertFramed(int id, String payloadHex, byte[] data) {
        assertEquals(0, data[0]);
        assertEquals(id, ByteBuffer.wrap(data).getInt(1));
        assertEquals(payloadHex, HexFormat.of().formatHex(data, 5, data.length));
    }

    private static JsonElement json(String text) {
        return JsonParser.parseString(text.replace('\'', '"'));
    }

    /** A schema as a JSON string. */
    private static String quoted(String schema) {
        return new JsonPrimitive(schema.replace('\'', '"')).toString();
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    private static String text(byte[] bytes) {
        return new String(bytes, UTF_8);
    }
}
