package io.odradek.it.mirror;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.LogTails;
import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.BackgroundProcess;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.oracle.TopicReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Runs the drill of docs/operate/handover.md between two clusters of three nodes, with applications that are never restarted. */
@ExtendWith(LogTails.class)
final class RunningClientsIT {
    private static final Duration DEADLINE = Duration.ofSeconds(90);
    private static final Path MATRIX = Path.of("client-matrix").toAbsolutePath();
    private static final Path LIBRDKAFKA = MATRIX.resolve("clients/node-rdkafka");
    private static final String JAVA = "java.orders";
    private static final String NATIVE = "librdkafka.orders";
    private static final String OFFSETS = "__consumer_offsets";
    private static final String PATTERN = ".*[.]orders";
    private static final int PARTITIONS = 3;

    private final Path directory;
    private final AtomicBoolean writing = new AtomicBoolean(true);
    private final AtomicBoolean reading = new AtomicBoolean(true);
    private final AtomicInteger acknowledged = new AtomicInteger();
    private final Set<Integer> readInGroup = ConcurrentHashMap.newKeySet();
    private final Queue<Integer> readByAssignment = new ConcurrentLinkedQueue<>();

    RunningClientsIT(@TempDir Path directory) {
        this.directory = directory;
    }

    @Test
    void applicationsRunThroughASwitchAndBackAndAFailover() throws Exception {
        // The matrix shares this build, whose codecs depend on the Debian packages that the matrix installs first.
        Command.of(MATRIX.resolve("run").toString(), "--no-build", "--install-only", "--only", "node-rdkafka")
                .within(Duration.ofMinutes(10))
                .run()
                .ok();
        try (var first = ProcessCluster.start(spec("moving-first"));
                var second = ProcessCluster.start(spec("moving-second"));
                var name = new BootstrapName(first)) {
            for (String topic : List.of(JAVA, NATIVE)) {
                first.createTopic(topic, PARTITIONS, 3, Map.of());
            }
            Path config =
                    Files.writeString(directory.resolve("first.properties"), "bootstrap.servers=" + first.bootstrap());
            ClusterMirrorIT.mirrors(second, "--create", "--mirror-config=" + config)
                    .ok();
            ClusterMirrorIT.mirrors(second, "--start", "--topics=" + PATTERN).ok();
            List<String> line = List.of("node", LIBRDKAFKA.resolve("moving.js").toString(), name.address(), NATIVE);
            try (var threads = Executors.newCachedThreadPool();
                    var librdkafka =
                            BackgroundProcess.start(line, directory, Map.of(), directory.resolve("librdkafka.out"))) {
                try {
                    move(first, second, name, threads, librdkafka);
                    failOver(first, second, name, librdkafka);
                } finally {
                    writing.set(false);
                    reading.set(false);
                }
            }
        }
    }

    private static ClusterSpec spec(String name) {
        return ClusterSpec.combined(name, 3).withFastCoordinators();
    }

    private void move(
            ProcessCluster first,
            ProcessCluster second,
            BootstrapName name,
            ExecutorService threads,
            BackgroundProcess librdkafka)
            throws Exception {
        Future<Integer> sent = threads.submit(() -> produce(name));
        List<Future<Boolean>> readers =
                List.of(threads.submit(() -> consume(name, true)), threads.submit(() -> consume(name, false)));
        awaitProgress(librdkafka);
        Command.Result check = ClusterMirrorIT.mirrors(second, "--check");
        assertEquals(1, check.status(), check::toString);
        Stream.of(JAVA, NATIVE)
                .forEach(topic -> assertTrue(
                        check.all().contains("Group '%s' still reads '%s'".formatted(topic, topic)), check::toString));
        for (ProcessCluster next : List.of(second, first)) {
            // Without the reversal, nothing but the redirect makes a consumer that is caught up request metadata.
            ClusterMirrorIT.mirrors(
                            next, next == second ? "--stop" : "--reverse", "--move-clients", "--timeout-ms=60000")
                    .ok();
            name.pointAt(next);
            awaitProgress(librdkafka);
            if (next == second) {
                ClusterMirrorIT.mirrors(next, "--reverse").ok();
            }
        }
        String described = ClusterMirrorIT.mirrors(second, "--describe").ok();
        assertTrue(described.contains(PATTERN), described);

        writing.set(false);
        librdkafka.input().close();
        List<Integer> ofJava = IntStream.range(0, sent.get()).boxed().toList();
        int sentNatively = Await.value(
                "librdkafka has flushed",
                DEADLINE,
                () -> printed(librdkafka, "sent").stream().findFirst());
        List<Integer> ofLibrdkafka = IntStream.range(0, sentNatively).boxed().toList();
        assertEquals(ofJava, stored(first, JAVA));
        assertEquals(ofLibrdkafka, stored(first, NATIVE));
        Await.until(
                "every consumer has read everything",
                DEADLINE,
                () -> readInGroup.containsAll(ofJava)
                        && readByAssignment.size() >= ofJava.size()
                        && Set.copyOf(printed(librdkafka, "read")).containsAll(ofLibrdkafka));
        assertEquals(ofJava, readByAssignment.stream().sorted().toList());
        reading.set(false);
        for (Future<Boolean> reader : readers) {
            assertTrue(reader.get());
        }
    }

    /**
     * The consumer has nothing to commit, so no failed request makes it forget its coordinator. With equal node ids, it then
     * takes the new one for the same.
     */
    private static void failOver(
            ProcessCluster lost, ProcessCluster standby, BootstrapName name, BackgroundProcess librdkafka)
            throws Exception {
        int coordinator = group(lost).coordinator().id();
        var onlyThere = Optional.of(new NewPartitionReassignment(List.of(coordinator)));
        standby.admin()
                .alterPartitionReassignments(standby.leaders(OFFSETS).keySet().stream()
                        .collect(Collectors.toMap(index -> new TopicPartition(OFFSETS, index), _ -> onlyThere)))
                .all()
                .get();
        Await.until(
                "the standby has the same coordinator, and no former member",
                DEADLINE,
                () -> group(standby).coordinator().id() == coordinator
                        && group(standby).members().isEmpty());
        lost.killAll();
        ClusterMirrorIT.mirrors(standby, "--stop", "--force", "--skip-offsets=1000000")
                .ok();
        name.pointAt(standby);
        Await.until(
                "librdkafka has joined its group",
                DEADLINE,
                () -> !group(standby).members().isEmpty());
        try (var producer =
                new KafkaProducer<>(standby.client(Map.of()), new StringSerializer(), new StringSerializer())) {
            long offset = producer.send(new ProducerRecord<>(NATIVE, Integer.toString(Integer.MAX_VALUE)))
                    .get()
                    .offset();
            assertTrue(offset > 1_000_000, "the offset is " + offset);
        }
        Await.until(
                "librdkafka reads on",
                DEADLINE,
                () -> printed(librdkafka, "read").contains(Integer.MAX_VALUE));
    }

    private static ConsumerGroupDescription group(ProcessCluster cluster) {
        var groups = cluster.admin().describeConsumerGroups(List.of(NATIVE)).all();
        return Objects.requireNonNull(
                groups.toCompletionStage().toCompletableFuture().join().get(NATIVE));
    }

    /** Until each application has written and read records that are newer than this call. */
    private void awaitProgress(BackgroundProcess librdkafka) {
        long began = System.nanoTime();
        int ofJava = acknowledged.get() + 100;
        int ofLibrdkafka = printed(librdkafka, "acknowledged").size() + 100;
        Await.until(
                "the Java application makes progress",
                DEADLINE,
                () -> readInGroup.contains(ofJava) && readByAssignment.contains(ofJava));
        Await.until(
                "the librdkafka application makes progress",
                DEADLINE,
                () -> printed(librdkafka, "read").contains(ofLibrdkafka));
        System.out.println("The applications made progress after " + Duration.ofNanos(System.nanoTime() - began));
    }

    private static List<Integer> printed(BackgroundProcess process, String word) {
        String output = process.output();
        assertFalse(output.contains("failed: "), output);
        assertTrue(process.isAlive(), output);
        return output.substring(0, output.lastIndexOf('\n') + 1)
                .lines()
                .filter(line -> line.matches(word + " [0-9]+"))
                .map(line -> Integer.valueOf(line.substring(word.length() + 1)))
                .toList();
    }

    private static List<Integer> stored(ProcessCluster cluster, String topic) {
        return TopicReader.readAll(cluster.client(Map.of()), topic, PARTITIONS).stream()
                .flatMap(List::stream)
                .map(record -> Integer.valueOf(new String(record.value(), StandardCharsets.UTF_8)))
                .sorted()
                .toList();
    }

    /** Returns the number of records, all of which were acknowledged. */
    private int produce(BootstrapName name) throws InterruptedException, ExecutionException {
        List<Future<?>> results = new ArrayList<>();
        Map<String, Object> settings = Map.of("bootstrap.servers", name.address());
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            while (writing.get()) {
                String number = Integer.toString(results.size());
                results.add(producer.send(
                        new ProducerRecord<>(JAVA, number, number), (_, _) -> acknowledged.incrementAndGet()));
                Thread.sleep(10);
            }
        }
        for (Future<?> result : results) {
            result.get();
        }
        return results.size();
    }

    private boolean consume(BootstrapName name, boolean inGroup) {
        Map<String, Object> settings =
                new HashMap<>(Map.of("bootstrap.servers", name.address(), "auto.offset.reset", "earliest"));
        settings.putAll(
                inGroup
                        ? Map.of("group.id", JAVA, "auto.commit.interval.ms", "200", "session.timeout.ms", "10000")
                        : Map.of());
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            if (inGroup) {
                consumer.subscribe(Pattern.compile("java.*"));
            } else {
                consumer.assign(IntStream.range(0, PARTITIONS)
                        .mapToObj(index -> new TopicPartition(JAVA, index))
                        .toList());
            }
            Collection<Integer> read = inGroup ? readInGroup : readByAssignment;
            while (reading.get()) {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> read.add(Integer.valueOf(record.value())));
            }
        } catch (KafkaException e) {
            // A test that times out does not get as far as this thread's result.
            System.out.println("A consumer has failed: " + e);
            throw e;
        }
        return true;
    }
}
