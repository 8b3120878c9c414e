package io.odradek.benchmarks.validation;

import io.odradek.benchmarks.load.CompilerTime;
import io.odradek.benchmarks.load.CpuTime;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Distribution;
import io.odradek.it.cluster.ProcessCluster;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;

/**
 * The nodes' CPU time per uncompressed record, without that of their JIT compilers, for a topic with id validation and
 * one without. One Java producer with its default settings writes to them in alternation, as fast as it can.
 */
record IdComparison(int nodes, int recordBytes, int rounds) {
    private static final List<String> TOPICS = List.of("plain", "validated");
    private static final String REGISTRY = "schema.registry.listener";
    private static final int PARTITIONS = 6;
    private static final int ROUND_BYTES = 20_000_000;
    private static final int WARM_UP_ROUNDS = 10;

    void print() throws IOException, InterruptedException, ExecutionException {
        var spec = ClusterSpec.combined("schema-validation-cost", nodes)
                .with(REGISTRY, "127.0.0.1:{port+5}")
                .with("offsets.topic.replication.factor", Integer.toString(nodes));
        var bytes = new ByteArraySerializer();
        try (var cluster = ProcessCluster.start(spec, new Distribution(Path.of("deploy/target/odradek")));
                var producer = new KafkaProducer<>(cluster.client(Map.of()), bytes, bytes)) {
            cluster.createTopic(TOPICS.get(0), PARTITIONS, nodes, Map.of());
            cluster.createTopic(TOPICS.get(1), PARTITIONS, nodes, Map.of("confluent.value.schema.validation", "true"));
            register(cluster);
            requireValidation(producer);
            int records = ROUND_BYTES / recordBytes;
            double[] seconds = new double[2];
            for (int slice = -2 * WARM_UP_ROUNDS; slice < 2 * rounds; slice++) {
                // The order 0, 1, 1, 0 makes a drift of the machine affect both alike.
                int variant = Math.floorMod(Math.floorDiv(slice + 1, 2), 2);
                CpuTime before = CpuTime.of(cluster);
                CompilerTime compilers = CompilerTime.of(cluster);
                write(producer, TOPICS.get(variant), records);
                double used = CpuTime.of(cluster).since(before).sum()
                        - CompilerTime.of(cluster).secondsSince(compilers);
                seconds[variant] += slice < 0 ? 0 : used;
            }
            double nanosPerRecord = 1e9 / rounds / records;
            System.out.println("| id validation | without | with | ratio |");
            System.out.println("|---|---|---|---|");
            System.out.printf(
                    "| records of %d bytes, replication factor %d | %.0f ns | %.0f ns | %.2f |%n",
                    recordBytes,
                    nodes,
                    seconds[0] * nanosPerRecord,
                    seconds[1] * nanosPerRecord,
                    seconds[1] / seconds[0]);
        }
    }

    /** The schema gets id 1. */
    private static void register(ProcessCluster cluster) throws IOException, InterruptedException {
        String address = cluster.node(1).config().properties().get(REGISTRY);
        var request = HttpRequest.newBuilder(URI.create("http://" + address + "/subjects/validated-value/versions"))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString("{\"schema\":\"\\\"bytes\\\"\"}"))
                .build();
        try (var http = HttpClient.newHttpClient()) {
            for (int attempt = 0; ; attempt++) {
                var response = http.send(request, HttpResponse.BodyHandlers.ofString());
                if (response.statusCode() == 200) {
                    return;
                }
                if (attempt == 100) {
                    throw new IllegalStateException("Failed to register the schema: " + response.body());
                }
                Thread.sleep(200);
            }
        }
    }

    private static void requireValidation(KafkaProducer<byte[], byte[]> producer)
            throws InterruptedException, ExecutionException {
        try {
            producer.send(new ProducerRecord<>(TOPICS.get(1), new byte[] {9})).get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof InvalidRecordException) {
                return;
            }
            throw e;
        }
        throw new IllegalStateException("The validated topic accepted a record without a schema id");
    }

    private void write(KafkaProducer<byte[], byte[]> producer, String topic, int records) throws ExecutionException {
        byte[] value = ByteBuffer.allocate(recordBytes).put((byte) 0).putInt(1).array();
        AtomicReference<@Nullable Exception> failure = new AtomicReference<>();
        for (int i = 0; i < records; i++) {
            var _ = producer.send(new ProducerRecord<>(topic, i % PARTITIONS, null, value), (_, e) -> {
                if (e != null) {
                    failure.set(e);
                }
            });
        }
        producer.flush();
        if (failure.get() != null) {
            throw new ExecutionException(failure.get());
        }
    }
}
