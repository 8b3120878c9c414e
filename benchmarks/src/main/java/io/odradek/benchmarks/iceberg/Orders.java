package io.odradek.benchmarks.iceberg;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.cluster.TableWorker;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Produces orders of eight fields, as JSON or as Avro without a schema id, and registers their schemas. */
final class Orders implements AutoCloseable {
    enum Format {
        JSON,
        AVRO
    }

    private static final List<String> NUMBERS = List.of("id", "customer", "quantity", "cents");
    private static final List<String> TEXTS = List.of("item", "country", "status", "note");
    private static final ObjectMapper MAPPER = new ObjectMapper();

    private final ProcessCluster cluster;
    private final KafkaProducer<byte[], byte[]> producer;
    private final SplittableRandom random = new SplittableRandom(1);

    Orders(ProcessCluster cluster) {
        this.cluster = cluster;
        this.producer = new KafkaProducer<>(
                cluster.client(Map.of(
                        "linger.ms",
                        50,
                        "batch.size",
                        256 << 10,
                        "compression.type",
                        "lz4",
                        "buffer.memory",
                        128 << 20)),
                new ByteArraySerializer(),
                new ByteArraySerializer());
    }

    /** The configs of a topic with this format. */
    Map<String, String> register(Format format) throws IOException, InterruptedException {
        ObjectNode schema = MAPPER.createObjectNode();
        if (format == Format.JSON) {
            ObjectNode fields = schema.put("type", "object")
                    .put("additionalProperties", false)
                    .putObject("properties");
            NUMBERS.forEach(name -> fields.putObject(name).put("type", "integer"));
            TEXTS.forEach(name -> fields.putObject(name).put("type", "string"));
        } else {
            ArrayNode fields = schema.put("type", "record").put("name", "Order").putArray("fields");
            NUMBERS.forEach(name -> fields.addObject().put("name", name).put("type", "long"));
            TEXTS.forEach(name -> fields.addObject().put("name", name).put("type", "string"));
        }
        String body = MAPPER.createObjectNode()
                .put("schemaType", format.name())
                .put("schema", schema.toString())
                .toString();
        var request = HttpRequest.newBuilder(
                        URI.create(TableWorker.url(cluster, "schema.registry") + "/subjects/" + format + "/versions"))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body));
        try (var http = HttpClient.newHttpClient()) {
            var response = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
            if (response.statusCode() != 200) {
                throw new IOException(response.body());
            }
        }
        return Map.of("iceberg.mode", "value_schema_latest:subject=" + format);
    }

    void send(String topic, Format format, long id) {
        long[] numbers = {id, random.nextInt(1_000_000), 1 + random.nextInt(9), random.nextInt(100_000)};
        String[] texts = {
            "item-" + random.nextInt(5000),
            "c" + random.nextInt(50),
            id % 7 == 0 ? "returned" : "shipped",
            Long.toHexString(random.nextLong())
        };
        var value = new ByteArrayOutputStream(160);
        if (format == Format.JSON) {
            ObjectNode order = MAPPER.createObjectNode();
            IntStream.range(0, numbers.length)
                    .forEach(i -> order.put(NUMBERS.get(i), numbers[i]).put(TEXTS.get(i), texts[i]));
            value.writeBytes(order.toString().getBytes(UTF_8));
        } else {
            LongStream.of(numbers).forEach(number -> writeAvro(value, number));
            for (String text : texts) {
                writeAvro(value, text.length());
                value.writeBytes(text.getBytes(UTF_8));
            }
        }
        var _ = producer.send(new ProducerRecord<>(topic, ("order-" + id).getBytes(UTF_8), value.toByteArray()));
    }

    /** A number that is not negative. */
    private static void writeAvro(ByteArrayOutputStream out, long number) {
        long rest = number << 1;
        for (; rest >= 0x80; rest >>>= 7) {
            out.write((int) rest | 0x80);
        }
        out.write((int) rest);
    }

    void flush() {
        producer.flush();
    }

    @Override
    public void close() {
        producer.close();
    }
}
