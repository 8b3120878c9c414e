package io.odradek.benchmarks;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.function.IntUnaryOperator;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The {@code benchmarks/schema-lookup} command. Compares registries of different sizes and shapes, each on its own node. */
@Command(
        name = "schema-lookup",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description =
                "Measures GET /schemas/ids/N in a registry of 100 schemas and in large ones, and their load time.",
        footer = "--no-build uses the existing classes without recompiling them.")
final class SchemaLookupBenchmark implements Callable<Integer> {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String LISTENER = "schema.registry.listener";
    private static final int BASELINE = 100;
    private static final int SUBJECT_VERSIONS = 10_000;
    private static final int LOOKUPS_PER_ROUND = 2000;

    @Option(
            names = "--schemas",
            paramLabel = "N",
            description = "Size of the large registries; default ${DEFAULT-VALUE}.")
    private int schemas = 100_000;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            description = "Rounds, after as many for warm-up; default ${DEFAULT-VALUE}.")
    private int rounds = 15;

    /** Version number i, from 0, has the id {@code id(i)}, and is in the subject {@code i / subjectVersions}. */
    private record Shape(String name, int versions, int subjectVersions, IntUnaryOperator id) {
        String subject(int i) {
            return "topic-" + i / subjectVersions + "-value";
        }
    }

    private record Registry(Shape shape, NodeProcess node, double startSeconds, List<Double> micros) {
        double medianMicros() {
            return micros.stream().sorted().toList().get(micros.size() / 2);
        }
    }

    public static void main(String[] args) {
        System.exit(new CommandLine(new SchemaLookupBenchmark()).execute(args));
    }

    @Override
    public Integer call() throws IOException {
        if (schemas < 1 || rounds < 1) {
            System.err.println("--schemas and --rounds must be at least 1.");
            return CommandLine.ExitCode.USAGE;
        }
        List<ProcessCluster> clusters = new ArrayList<>();
        try {
            List<Registry> registries = new ArrayList<>();
            for (Shape shape : List.of(
                    new Shape("%,d schemas".formatted(BASELINE), BASELINE, 1, i -> i + 1),
                    new Shape("%,d schemas".formatted(schemas), schemas, 1, i -> i + 1),
                    new Shape("the same in subjects of 10,000 versions", schemas, SUBJECT_VERSIONS, i -> i + 1),
                    new Shape("one schema in %,d subjects".formatted(schemas), schemas, 1, _ -> 1))) {
                clusters.add(ProcessCluster.start(ClusterSpec.combined("schema-lookup-" + clusters.size(), 1)
                        .withEnvironment("KAFKA_HEAP_OPTS", "-Xmx1g")
                        .with("schema.registry.state.max.bytes", Integer.toString(512 << 20))
                        .with(LISTENER, "127.0.0.1:{port+5}")));
                registries.add(fill(clusters.getLast(), shape));
            }
            measure(registries);
            print(registries);
        } finally {
            clusters.forEach(ProcessCluster::end);
        }
        return CommandLine.ExitCode.OK;
    }

    /** Writes the records to {@code _schemas} as a mirror would, and restarts the node to time their loading. */
    private static Registry fill(ProcessCluster cluster, Shape shape) {
        NodeProcess node = cluster.nodes().getFirst();
        Await.until(
                "the registry has loaded",
                ProcessCluster.START_DEADLINE,
                () -> get(node, "/subjects").equals("[]"));
        try (var producer = new KafkaProducer<>(
                cluster.client(Map.of("linger.ms", 20)), new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < shape.versions(); i++) {
                var _ = producer.send(record(shape, i));
            }
        }
        node.stop(ProcessCluster.START_DEADLINE);
        long start = System.nanoTime();
        node.start();
        Await.until(
                "the last schema is served", Duration.ofMinutes(5), () -> lookUp(node, shape, shape.versions() - 1));
        return new Registry(shape, node, (System.nanoTime() - start) / 1e9, new ArrayList<>());
    }

    private static ProducerRecord<String, String> record(Shape shape, int i) {
        int id = shape.id().applyAsInt(i);
        int version = i % shape.subjectVersions() + 1;
        String text = """
                {"type":"record","name":"Order","namespace":"shop","fields":[{"name":"id","type":"string"},\
                {"name":"quantity","type":"int"},{"name":"extra%07d","type":["null","string"],"default":null}]}""".formatted(id);
        var key = JSON.createObjectNode().put("keytype", "SCHEMA").put("subject", shape.subject(i));
        var value = JSON.createObjectNode().put("subject", shape.subject(i)).put("version", version);
        return new ProducerRecord<>(
                "_schemas",
                key.put("version", version).put("magic", 1).toString(),
                value.put("id", id).put("schema", text).put("deleted", false).toString());
    }

    /** The registries take turns, so that other load on the machine affects them alike. */
    private void measure(List<Registry> registries) throws IOException {
        SplittableRandom random = new SplittableRandom(1);
        for (int round = -rounds; round < rounds; round++) {
            for (Registry registry : registries) {
                long start = System.nanoTime();
                for (int i = 0; i < LOOKUPS_PER_ROUND; i++) {
                    if (!lookUp(
                            registry.node(),
                            registry.shape(),
                            random.nextInt(registry.shape().versions()))) {
                        throw new IOException("A lookup failed in the registry of "
                                + registry.shape().name());
                    }
                }
                if (round >= 0) {
                    registry.micros().add((System.nanoTime() - start) / 1e3 / LOOKUPS_PER_ROUND);
                }
            }
        }
    }

    private void print(List<Registry> registries) {
        System.out.printf(
                "%nRandom ids over one connection; medians of %d rounds of %,d%n%n", rounds, LOOKUPS_PER_ROUND);
        System.out.println("| registry | lookup | ratio | from process start to the first lookup |");
        System.out.println("|---|---|---|---|");
        for (Registry registry : registries) {
            System.out.printf(
                    "| %s | %.0f µs | %.2f | %.1f s |%n",
                    registry.shape().name(),
                    registry.medianMicros(),
                    registry.medianMicros() / registries.getFirst().medianMicros(),
                    registry.startSeconds());
        }
    }

    /** Sends the subject, as Confluent's deserializers do, and returns whether the response has the right schema. */
    private static boolean lookUp(NodeProcess node, Shape shape, int i) {
        int id = shape.id().applyAsInt(i);
        String body = get(node, "/schemas/ids/" + id + "?subject=" + shape.subject(i));
        return body.contains(shape.subject(i)) && body.contains("extra%07d".formatted(id));
    }

    /** The body of a successful response; empty otherwise. */
    private static String get(NodeProcess node, String path) {
        try {
            var connection = URI.create("http://" + node.config().properties().get(LISTENER) + path)
                    .toURL()
                    .openConnection(Proxy.NO_PROXY);
            connection.setReadTimeout(30_000);
            connection.setRequestProperty("Confluent-Accept-Unknown-Properties", "true");
            try (InputStream body = connection.getInputStream()) {
                return new String(body.readAllBytes(), UTF_8);
            }
        } catch (IOException e) {
            return "";
        }
    }
}
