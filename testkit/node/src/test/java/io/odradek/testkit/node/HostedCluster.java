package io.odradek.testkit.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** A started {@link ClusterHost} with its log. Arguments are written as {@code key=value}. */
final class HostedCluster implements AutoCloseable {
    final ConcurrentLinkedQueue<String> log = new ConcurrentLinkedQueue<>();
    private final ClusterHost host = new ClusterHost(log::add);
    private final Map<String, String> started;

    HostedCluster(String... arguments) {
        started = call("start", arguments);
    }

    static Map<String, String> parse(String... arguments) {
        Map<String, String> map = new HashMap<>();
        for (String argument : arguments) {
            String[] parts = argument.split("=", 2);
            map.put(parts[0], parts[1]);
        }
        return map;
    }

    Map<String, String> call(String command, String... arguments) {
        Map<String, String> request = parse(arguments);
        request.put("command", command);
        return host.apply(request);
    }

    /** A value of the result of {@code start}. */
    String get(String key) {
        return Objects.requireNonNull(started.get(key), key);
    }

    int broker(String command, String... arguments) {
        return Integer.parseInt(Objects.requireNonNull(call(command, arguments).get("broker")));
    }

    Map<String, Object> clientConfig(String... overrides) {
        Map<String, Object> config = new HashMap<>(call("client-config"));
        config.putAll(parse(overrides));
        return config;
    }

    static void send(Map<String, Object> config, String topic, String value) throws Exception {
        try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>(topic, 0, null, value)).get(30, TimeUnit.SECONDS);
        }
    }

    /** Reads the topic as a member of {@code group}, which commits its offsets. */
    static void assertConsumes(Map<String, Object> base, String group, String topic, String... expected) {
        Map<String, Object> config = new HashMap<>(base);
        config.putAll(Map.of("group.id", group, "auto.offset.reset", "earliest", "fetch.max.wait.ms", "10"));
        List<String> values = new ArrayList<>();
        try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(topic));
            long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
            while (values.size() < expected.length && System.nanoTime() < deadline) {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
            }
            consumer.commitSync();
        }
        assertEquals(List.of(expected), values);
    }

    @Override
    public void close() {
        host.close();
    }
}
