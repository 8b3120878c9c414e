package io.odradek.it.schemas;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.odradek.it.LogTails;
import io.odradek.it.Soak;
import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Floods the registry of a broker that has a small heap with requests that are each within the limits. {@code
 * ParsingBudgetTest} and {@code ResponseBudgetTest} cover the budgets.
 */
@ExtendWith(LogTails.class)
@Soak
final class RegistryFloodIT {
    private static final List<String> TYPES = List.of("AVRO", "PROTOBUF", "JSON");
    private static final Duration FLOOD = Duration.ofSeconds(6);
    private static final Duration DEADLINE = Duration.ofSeconds(60);
    private static final TopicPartition PARTITION = new TopicPartition("plain", 0);

    /** Just below the limit of 1,000,000 bytes for a stored schema, in which quotes are escaped. */
    private static final int LARGE_BYTES = 950_000;

    private static final int SMALL_REFERENCES = 200;
    private static final int STALLED_READERS = 40;
    private static final int CLIENTS_PER_REQUEST = 4;

    private final Map<String, Integer> outcomes = new ConcurrentSkipListMap<>();

    @Test
    void theBrokerSurvivesAndServesKafkaClients() throws Exception {
        // With few processors, their limit would hide a gap in the limit on memory.
        var spec = ClusterSpec.combined("registry-flood", 1)
                .withoutJvmReuse()
                .withEnvironment("KAFKA_HEAP_OPTS", "-Xmx256m -XX:ActiveProcessorCount=16");
        try (SchemaCluster schemas = SchemaCluster.start(spec)) {
            ProcessCluster cluster = schemas.cluster();
            NodeProcess node = cluster.brokers().getFirst();
            RestClient registry = schemas.registry(node.id());
            cluster.createTopic(PARTITION.topic(), 1, 1, Map.of());
            List<Runnable> requests = prepare(registry);
            List<Socket> stalled = new ArrayList<>();
            int produced = 0;
            try (var producer = new KafkaProducer<>(
                            cluster.client(Map.of()), new StringSerializer(), new StringSerializer());
                    var clients = Executors.newVirtualThreadPerTaskExecutor()) {
                for (int i = 0; i < STALLED_READERS; i++) {
                    stalled.add(stall(
                            registry, i % 10 == 0 ? "/subjects/AVRO-both/versions/1?format=resolved" : "/schemas"));
                }
                long end = System.nanoTime() + FLOOD.toNanos();
                List<Future<?>> running = new ArrayList<>();
                for (int i = 0; i < CLIENTS_PER_REQUEST; i++) {
                    requests.forEach(request -> running.add(clients.submit(() -> {
                        do {
                            request.run();
                            Thread.sleep(100);
                        } while (System.nanoTime() - end < 0);
                        return null;
                    })));
                }
                do {
                    producer.send(new ProducerRecord<>(PARTITION.topic(), "v"))
                            .get(DEADLINE.toSeconds(), TimeUnit.SECONDS);
                    produced++;
                    Thread.sleep(100);
                } while (!running.stream().allMatch(Future::isDone));
                for (Future<?> client : running) {
                    client.get();
                }
            } finally {
                for (Socket socket : stalled) {
                    socket.close();
                }
                System.out.println("Responses: " + outcomes + "; records produced meanwhile: " + produced);
            }
            assertTrue(node.alive());
            assertFalse(Files.readString(node.logFile()).contains("OutOfMemoryError"));
            assertTrue(outcomes.keySet().stream().anyMatch(outcome -> outcome.endsWith(" 200")), outcomes::toString);
            assertEquals(produced, consume(cluster, produced));
            String large = body("AVRO", large("AVRO", "After"), List.of());
            Await.until(
                    "the budgets are free again",
                    DEADLINE,
                    () -> registry.post("/subjects/after/versions", large).status() == 200);
        }
    }

    /** Registers the schemas that the flood refers to, and returns its requests. */
    private List<Runnable> prepare(RestClient registry) {
        List<Runnable> requests = new ArrayList<>();
        for (String type : TYPES) {
            String large = body(type, large(type, "A"), List.of());
            registry.post("/subjects/" + type + "-A/versions", large).ok();
            registry.register(type + "-B", type, large(type, "B"));
            String both = body(type, referrer(type, List.of("A", "B")), List.of("A", "B"));
            registry.post("/subjects/" + type + "-both/versions", both).ok();
            String check = "/compatibility/subjects/" + type;
            String tiny = body(type, referrer(type, List.of()), List.of());
            requests.add(counted("large", () -> registry.post(check + "-A/versions", large)));
            requests.add(counted("references", () -> registry.post(check + "-both/versions", both)));
            requests.add(counted("stored", () -> registry.post(check + "-both/versions", tiny)));
            requests.add(counted(
                    "register", () -> registry.post("/subjects/" + type + "-copy/versions?normalize=true", both)));
            requests.add(
                    counted("format", () -> registry.get("/subjects/" + type + "-both/versions/1?format=resolved")));
        }
        List<String> names =
                IntStream.range(0, SMALL_REFERENCES).mapToObj(i -> "S" + i).toList();
        names.forEach(name ->
                registry.register("AVRO-" + name, "AVRO", "{\"type\":\"fixed\",\"size\":1,\"name\":\"" + name + "\"}"));
        String many = body("AVRO", referrer("AVRO", names), names);
        requests.add(counted("many", () -> registry.post("/subjects/many/versions", many)));
        requests.add(counted("list", () -> registry.get("/subjects")));
        return requests;
    }

    /** A request may succeed, or be refused because the server is busy. */
    private Runnable counted(String name, Supplier<RestClient.Response> request) {
        return () -> {
            RestClient.Response response = request.get();
            outcomes.merge(name + " " + response.status(), 1, Integer::sum);
            assertTrue(
                    response.status() == 200 || response.status() == 503 || response.errorCode() == 50002,
                    () -> name + ": " + response);
        };
    }

    /** Sends a request whose response is never read. */
    private static Socket stall(RestClient registry, String path) throws IOException {
        URI uri = URI.create(registry.url());
        Socket socket = new Socket();
        socket.setReceiveBufferSize(1024);
        socket.connect(new InetSocketAddress(uri.getHost(), uri.getPort()));
        socket.getOutputStream().write(("GET " + path + " HTTP/1.1\r\nHost: localhost\r\n\r\n").getBytes(UTF_8));
        return socket;
    }

    private static int consume(ProcessCluster cluster, int expected) {
        try (var consumer =
                new KafkaConsumer<>(cluster.client(Map.of()), new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(PARTITION));
            consumer.seek(PARTITION, 0);
            long end = System.nanoTime() + DEADLINE.toNanos();
            int count = 0;
            while (count < expected && System.nanoTime() - end < 0) {
                count += consumer.poll(Duration.ofMillis(100)).count();
            }
            return count;
        }
    }

    /** A schema with as many short fields as fit, which is far larger in parsed form than as text. */
    private static String large(String type, String name) {
        return switch (type) {
            case "AVRO" -> avro(name, repeat(LARGE_BYTES / 39, ",", i -> avroField("f" + i, "int")));
            case "JSON" -> json(repeat(LARGE_BYTES / 14, ",", i -> "\"f" + i + "\":{}"));
            default -> {
                String fields = repeat(100, "", i -> "int32 f" + i + "=" + (i + 1) + ";");
                // The stored text is indented, with a line for each field.
                yield "syntax=\"proto3\";message " + name + "{}"
                        + repeat(LARGE_BYTES / 1920, "", i -> "message " + name + i + "{" + fields + "}");
            }
        };
    }

    private static String referrer(String type, List<String> names) {
        int count = names.size();
        return switch (type) {
            case "AVRO" -> avro("R", repeat(count, ",", i -> avroField("f" + i, names.get(i))));
            case "JSON" -> json(repeat(count, ",", i -> "\"f" + i + "\":{\"$ref\":\"" + names.get(i) + "\"}"));
            default ->
                "syntax=\"proto3\";" + repeat(count, "", i -> "import \"" + names.get(i) + "\";") + "message R{"
                        + repeat(count, "", i -> names.get(i) + " f" + i + "=" + (i + 1) + ";") + "}";
        };
    }

    private static String avro(String name, String fields) {
        return "{\"type\":\"record\",\"name\":\"" + name + "\",\"fields\":[" + fields + "]}";
    }

    private static String avroField(String name, String type) {
        return "{\"name\":\"" + name + "\",\"type\":\"" + type + "\"}";
    }

    private static String json(String properties) {
        return "{\"type\":\"object\",\"properties\":{" + properties + "}}";
    }

    private static String repeat(int count, String separator, IntFunction<String> item) {
        return IntStream.range(0, count).mapToObj(item).collect(joining(separator));
    }

    private static String body(String type, String schema, List<String> referenced) {
        var references = new JsonArray();
        for (String name : referenced) {
            var reference = new JsonObject();
            reference.addProperty("name", name);
            reference.addProperty("subject", type + "-" + name);
            reference.addProperty("version", 1);
            references.add(reference);
        }
        var body = new JsonObject();
        body.addProperty("schemaType", type);
        body.addProperty("schema", schema);
        body.add("references", references);
        return body.toString();
    }
}
