package io.odradek.it.mirror;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.StreamsIT;
import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.BackgroundProcess;
import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.migrate.MigrationDataSet;
import io.odradek.it.oracle.TopicReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * A producer of words, and three applications that read them: a consumer group, and Apache's word count demo and a Flink job,
 * which count exactly once. They keep their state when they are stopped, and can be started on another cluster.
 */
final class MovingApplications implements AutoCloseable {
    static final String INPUT = "streams-plaintext-input";
    static final String STREAMS_OUTPUT = "streams-wordcount-output";
    static final String FLINK_OUTPUT = "flink-output";

    private static final int WORDS = 7;
    private static final Duration DEADLINE = Duration.ofMinutes(2);
    private static final Path FLINK = Path.of("flink/target").toAbsolutePath();

    private final Path directory;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Integer> consumed = Collections.synchronizedList(new ArrayList<>());
    private final List<BackgroundProcess> processes = new ArrayList<>();
    private final AtomicInteger produced = new AtomicInteger();
    private AutoCloseable group = () -> {};

    MovingApplications(Path directory) {
        this.directory = directory;
    }

    /** Runs {@code work} until the result is closed, which rethrows its failure. */
    private AutoCloseable background(Function<BooleanSupplier, Callable<Boolean>> work) {
        var running = new AtomicBoolean(true);
        Future<Boolean> done = threads.submit(work.apply(running::get));
        return () -> {
            running.set(false);
            done.get();
        };
    }

    /** Writes about 500 records per second, numbered by their keys, until it is closed. */
    AutoCloseable produce(ProcessCluster cluster) {
        return background(running -> () -> {
            List<Future<RecordMetadata>> sent = new ArrayList<>();
            try (var producer = MigrationDataSet.producer(
                    cluster.bootstrap(),
                    Map.of("compression.type", "lz4", "linger.ms", "20", "request.timeout.ms", "5000"))) {
                while (running.getAsBoolean()) {
                    int n = produced.getAndIncrement();
                    sent.add(producer.send(new ProducerRecord<>(INPUT, Integer.toString(n), "w" + n % WORDS)));
                    Thread.sleep(2);
                }
            }
            for (Future<RecordMetadata> record : sent) {
                record.get();
            }
            return true;
        });
    }

    /** @param sinkUid of the Flink job, which continues from its latest checkpoint */
    void start(ProcessCluster cluster, String sinkUid) throws IOException {
        group = background(running -> () -> {
            var settings = cluster.client(Map.of("group.id", "readers", "auto.offset.reset", "earliest"));
            try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
                consumer.subscribe(List.of(INPUT));
                while (running.getAsBoolean()) {
                    consumer.poll(Duration.ofMillis(100))
                            .forEach(record -> consumed.add(Integer.valueOf(record.key())));
                }
                consumer.commitSync();
            }
            return true;
        });
        List<String> job = new ArrayList<>(List.of(
                "io.odradek.it.flink.CountingJob",
                cluster.bootstrap(),
                INPUT,
                FLINK_OUTPUT,
                sinkUid,
                "execution.checkpointing.interval=1s",
                "execution.checkpointing.dir="
                        + directory.resolve("checkpoints").toUri(),
                "execution.checkpointing.externalized-checkpoint-retention=RETAIN_ON_CANCELLATION",
                "execution.state-recovery.ignore-unclaimed-state=true"));
        latestCheckpoint().ifPresent(checkpoint -> job.add("execution.state-recovery.path=" + checkpoint.toUri()));
        launch("flink", FLINK + "/classes:" + Files.readString(FLINK.resolve("test-class-path")), job);
        startStreams(cluster);
    }

    /** As a supervisor would: the demo's only thread can end with InvalidTxnStateException when a broker of Apache Kafka is killed. */
    void restartStreams(ProcessCluster cluster) throws IOException {
        processes.removeLast().close();
        startStreams(cluster);
    }

    private void startStreams(ProcessCluster cluster) throws IOException {
        Path config = Files.writeString(directory.resolve("streams.properties"), """
                bootstrap.servers=%s
                state.dir=%s
                replication.factor=3
                processing.guarantee=exactly_once_v2
                commit.interval.ms=500
                session.timeout.ms=6000
                """.formatted(
                        cluster.bootstrap(), directory.resolve("state")));
        launch(
                "streams",
                StreamsIT.JARS.toAbsolutePath() + "/*",
                List.of("org.apache.kafka.streams.examples.wordcount.WordCountDemo", config.toString()));
    }

    private Optional<Path> latestCheckpoint() throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(file -> file.endsWith("_metadata"))
                    .max(Comparator.comparingLong(file -> file.toFile().lastModified()));
        }
    }

    private void launch(String name, String classPath, List<String> program) throws IOException {
        List<String> line = new ArrayList<>(List.of(
                Command.currentJava(), "-Xmx512m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-cp", classPath));
        line.addAll(program);
        processes.add(
                BackgroundProcess.start(line, directory, Map.of(), Files.createTempFile(directory, name, ".out")));
    }

    /** Flink is killed, so it must be idle: a transaction that it left open would hold up the switch. */
    void stop() throws Exception {
        group.close();
        processes.removeLast().close();
        try (BackgroundProcess flink = processes.removeFirst()) {
            flink.kill();
        }
    }

    /** Waits until they have processed every record, and checks that they did so exactly once. */
    void awaitAllProcessed(ProcessCluster cluster) {
        int total = produced.get();
        Await.until("the group has read everything", DEADLINE, () -> consumed.size() >= total);
        assertEquals(
                IntStream.range(0, total).boxed().toList(),
                consumed.stream().sorted().toList());
        awaitCounts(
                cluster,
                STREAMS_OUTPUT,
                record -> new String(record.key(), UTF_8) + " "
                        + ByteBuffer.wrap(record.value()).getLong());
        awaitCounts(cluster, FLINK_OUTPUT, record -> new String(record.value(), UTF_8));
    }

    private void awaitCounts(
            ProcessCluster cluster, String topic, Function<ConsumerRecord<byte[], byte[]>, String> text) {
        int total = produced.get();
        List<String> counts = Await.value(total + " counts in " + topic, DEADLINE, () -> {
            processes.forEach(process -> assertTrue(process.isAlive(), process::output));
            Thread.sleep(1_000);
            var committed = cluster.client(Map.of("isolation.level", "read_committed"));
            return Optional.of(TopicReader.readAll(committed, topic, 1).getFirst())
                    .filter(records -> records.size() >= total)
                    .map(records -> records.stream().map(text).sorted().toList());
        });
        assertEquals(
                IntStream.range(0, total)
                        .mapToObj(n -> "w" + n % WORDS + " " + (n / WORDS + 1))
                        .sorted()
                        .toList(),
                counts,
                topic);
    }

    @Override
    public void close() {
        processes.forEach(BackgroundProcess::close);
        threads.shutdownNow();
    }
}
