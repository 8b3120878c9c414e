package io.odradek.benchmarks;

import io.odradek.benchmarks.load.CpuTime;
import io.odradek.benchmarks.load.HttpProduceLoad;
import io.odradek.benchmarks.load.StoredRecords;
import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.ProcessCluster;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.ToDoubleFunction;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The {@code benchmarks/http-produce} command. The loads take turns on one node, and end offsets confirm their counts. */
@Command(
        name = "http-produce",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Compares the rate of batched produce requests over HTTP with that of Apache Kafka's producer.",
        footer = "--no-build uses the existing classes without recompiling them.")
final class HttpProduceBenchmark implements Callable<Integer> {
    private static final String LISTENER = "rest.proxy.listener";
    private static final String TOPIC = "http-produce";
    private static final int PARTITIONS = 6;
    private static final int RECORD_BYTES_PER_REQUEST = 200_000;

    @Option(names = "--sizes", split = ",", paramLabel = "BYTES", description = "Record sizes; default 100,1000.")
    private List<Integer> sizes = List.of(100, 1000);

    @Option(names = "--rounds", paramLabel = "N", description = "Measured rounds; default ${DEFAULT-VALUE}.")
    private int rounds = 5;

    @Option(names = "--warm-up-rounds", paramLabel = "N", description = "Default ${DEFAULT-VALUE}.")
    private int warmUpRounds = 8;

    @Option(names = "--millis", paramLabel = "MS", description = "Duration of one load; default ${DEFAULT-VALUE}.")
    private int millis = 1000;

    @Option(names = "--connections", paramLabel = "N", description = "HTTP connections; default ${DEFAULT-VALUE}.")
    private int connections = 8;

    /** Produces for about this long, waits for all acknowledgements, and returns the number of records. */
    @FunctionalInterface
    private interface Load {
        long run(Duration duration) throws Exception;
    }

    private record Sample(double recordsPerSecond, double nodeMicros) {}

    private record Row(int size, String name, Load load, List<Sample> samples) {
        Row(int size, String name, Load load) {
            this(size, name, load, new ArrayList<>());
        }

        double median(ToDoubleFunction<Sample> figure) {
            return samples.stream().mapToDouble(figure).sorted().toArray()[samples.size() / 2];
        }
    }

    public static void main(String[] args) {
        System.exit(new CommandLine(new HttpProduceBenchmark()).execute(args));
    }

    @Override
    public Integer call() throws Exception {
        if (rounds < 1 || warmUpRounds < 0 || millis < 1 || connections < 1) {
            System.err.println("--rounds, --millis and --connections must be at least 1, and --warm-up-rounds 0.");
            return CommandLine.ExitCode.USAGE;
        }
        if (sizes.stream().anyMatch(size -> size < 100 || size > RECORD_BYTES_PER_REQUEST)) {
            System.err.println("--sizes must be between 100 and " + RECORD_BYTES_PER_REQUEST + ".");
            return CommandLine.ExitCode.USAGE;
        }
        ProcessCluster cluster = ProcessCluster.start(ClusterSpec.combined("http-produce", 1)
                .withEnvironment("KAFKA_HEAP_OPTS", "-Xms1g -Xmx1g")
                .with("log.retention.check.interval.ms", "1000")
                .with(LISTENER, "127.0.0.1:{port+6}"));
        try (var producer = new KafkaProducer<>(
                cluster.client(Map.of("acks", "all", "batch.size", 256 << 10, "linger.ms", 5)),
                new ByteArraySerializer(),
                new ByteArraySerializer())) {
            cluster.createTopic(
                    TOPIC,
                    PARTITIONS,
                    1,
                    Map.of("segment.bytes", "67108864", "retention.bytes", "1", "file.delete.delay.ms", "0"));
            List<Row> rows = rows(cluster, producer);
            Await.until(
                    "the proxy accepts records",
                    ProcessCluster.START_DEADLINE,
                    () -> rows.get(1).load().run(Duration.ZERO) > 0);
            for (int round = -warmUpRounds; round < rounds; round++) {
                for (Row row : rows) {
                    Sample sample = measure(cluster, row);
                    if (round >= 0) {
                        row.samples().add(sample);
                    }
                }
            }
            print(rows);
        } finally {
            cluster.end();
        }
        return CommandLine.ExitCode.OK;
    }

    /** The first row of each size is the native producer's. */
    private List<Row> rows(ProcessCluster cluster, Producer<byte[], byte[]> producer) {
        String base = "http://" + cluster.node(1).config().properties().get(LISTENER);
        URI v2 = URI.create(base + "/topics/" + TOPIC);
        URI v3 = URI.create(base + "/v3/clusters/" + cluster.clusterId() + "/topics/" + TOPIC + "/records:batch");
        List<Row> rows = new ArrayList<>();
        for (int size : sizes) {
            byte[] value = HttpProduceLoad.jsonValue(size);
            int count = RECORD_BYTES_PER_REQUEST / size;
            rows.add(new Row(size, "native", duration -> produceNatively(producer, value, duration)));
            Map<String, HttpProduceLoad> loads = Map.of(
                    "v2 binary", HttpProduceLoad.v2Binary(v2, value, count),
                    "v2 json", HttpProduceLoad.v2Json(v2, value, count),
                    "v3 batch, binary", HttpProduceLoad.v3Batch(v3, value, count));
            loads.entrySet().stream()
                    .sorted(Map.Entry.comparingByKey())
                    .forEach(load -> rows.add(new Row(
                            size, load.getKey(), duration -> load.getValue().run(connections, duration))));
        }
        return rows;
    }

    private static long produceNatively(Producer<byte[], byte[]> producer, byte[] value, Duration duration) {
        long start = System.nanoTime();
        long sent = 0;
        do {
            for (int i = 0; i < 100; i++, sent++) {
                var _ = producer.send(new ProducerRecord<>(TOPIC, value));
            }
        } while (System.nanoTime() - start < duration.toNanos());
        producer.flush();
        return sent;
    }

    private Sample measure(ProcessCluster cluster, Row row) throws Exception {
        long before = StoredRecords.of(cluster, TOPIC, PARTITIONS);
        CpuTime cpu = CpuTime.of(cluster);
        long start = System.nanoTime();
        long sent = row.load().run(Duration.ofMillis(millis));
        double seconds = (System.nanoTime() - start) / 1e9;
        double cpuSeconds = CpuTime.of(cluster).since(cpu).sum();
        long stored = StoredRecords.of(cluster, TOPIC, PARTITIONS) - before;
        if (stored != sent) {
            throw new IllegalStateException(row.name() + " sent " + sent + " records, but " + stored + " are stored");
        }
        return new Sample(sent / seconds, cpuSeconds * 1e6 / sent);
    }

    private void print(List<Row> rows) {
        System.out.printf(
                "%nOne node, %d partitions, acks=all; %d HTTP connections, %,d bytes of records per request; medians of"
                        + " %d rounds%n%n",
                PARTITIONS, connections, RECORD_BYTES_PER_REQUEST, rounds);
        System.out.println("| record | producer | records/s | ratio to native | node CPU per record |");
        System.out.println("|---|---|---|---|---|");
        double nativeRate = 0;
        for (Row row : rows) {
            double rate = row.median(Sample::recordsPerSecond);
            nativeRate = row.name().equals("native") ? rate : nativeRate;
            System.out.printf(
                    "| %,d B | %s | %,.0f | %.2f | %.2f µs |%n",
                    row.size(), row.name(), rate, rate / nativeRate, row.median(Sample::nodeMicros));
        }
    }
}
