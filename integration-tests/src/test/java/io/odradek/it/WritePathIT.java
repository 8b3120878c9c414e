package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.Distribution;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.disk.PowerLossDisk;
import io.odradek.testing.Prerequisite;
import io.odradek.testing.SeccompFilter;
import java.io.IOException;
import java.io.StringReader;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts a node's reads and writes of files for each acknowledged record, and checks what it has when it stops at once. */
@ExtendWith(LogTails.class)
@EnabledOnOs(OS.LINUX)
@SideBySide
final class WritePathIT {
    private static final int RECORDS = 2_000;

    /** Well above the calls of timers and heartbeats. */
    private static final int BACKGROUND_CALLS_PER_SECOND = 200;

    private record Calls(long reads, long writes, long nanos) {
        static Calls of(NodeProcess node) throws IOException {
            var io = new Properties();
            io.load(new StringReader(Files.readString(Path.of("/proc/" + node.pid() + "/io"))));
            return new Calls(
                    Long.parseLong(io.getProperty("syscr")),
                    Long.parseLong(io.getProperty("syscw")),
                    System.nanoTime());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRecordIsWrittenOnceAndNotReadBack(boolean ioUring) throws Exception {
        var spec = ClusterSpec.combined("write-path", 1)
                .withEnvironment("KAFKA_OPTS", "-XX:TieredStopAtLevel=1 -Dodradek.io_uring=" + ioUring)
                .withoutJvmReuse();
        try (var cluster = ProcessCluster.start(spec);
                var producer = producer(cluster)) {
            NodeProcess node = cluster.node(1);
            cluster.createTopic("t", 1, 1, Map.of());
            produce(producer, RECORDS);
            Calls before = Calls.of(node);
            produce(producer, RECORDS);
            Calls after = Calls.of(node);
            boolean submitted = hasSubmittedToIoUring(node);
            node.kill();

            long slack = RECORDS / 2 + BACKGROUND_CALLS_PER_SECOND * (after.nanos - before.nanos) / 1_000_000_000;
            assertTrue(after.reads - before.reads < slack, before + " " + after);
            // An I/O thread writes to the journal, and wakes the event loop. It does so on a slow disk too.
            assertTrue(after.writes - before.writes < 2 * RECORDS + slack, before + " " + after);
            assertTrue(ioUring || after.writes - before.writes >= RECORDS, before + " " + after);

            assertTrue(ioUring || !submitted);
            String segment = node.config()
                    .dataDir()
                    .resolve("t-0/" + "0".repeat(20) + ".log")
                    .toString();
            String dump = Command.script(cluster.distribution(), "kafka-dump-log.sh", "--files", segment)
                    .run()
                    .ok();
            assertEquals(
                    2 * RECORDS,
                    dump.lines().filter(line -> line.startsWith("baseOffset")).count());
            node.start();
            assertEquals(
                    2 * RECORDS,
                    producer.send(new ProducerRecord<>("t", "last")).get().offset());
            if (ioUring && kernelAllowsIoUring()) {
                Prerequisite.require(submitted, "io_uring was not used; it needs a file system with direct I/O");
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "KILL_PROCESS, setup, false, a seccomp filter is in effect",
        "KILL_PROCESS, enter, true, a test process was killed",
        "KILL_THREAD, setup, true, a test process was killed",
        "EPERM, enter, true, io_uring_enter failed with errno 1 (",
        "ALLOW, setup, true, io_uring is available"
    })
    void aNodeServesUnderASeccompFilter(SeccompFilter filter, String call, boolean requested, String line)
            throws Exception {
        assumeTrue(kernelAllowsIoUring());
        var spec = ClusterSpec.combined("seccomp", 1)
                .withEnvironment(
                        "KAFKA_OPTS", "-XX:TieredStopAtLevel=1" + (requested ? " -Dodradek.io_uring=true" : ""))
                .withoutJvmReuse();
        int number = call.equals("setup") ? SeccompFilter.IO_URING_SETUP : SeccompFilter.IO_URING_ENTER;
        try (var cluster = ProcessCluster.formatted(spec, Distribution.underTest());
                var launcher = Executors.newSingleThreadExecutor()) {
            NodeProcess node = cluster.node(1);
            assumeTrue(launcher.submit(() -> filter.install(number)).get());
            launcher.submit(node::start).get();
            node.awaitLog(line);
            node.awaitLog("Kafka Server started");
            cluster.createTopic("t", 1, 1, Map.of());
            try (var producer = producer(cluster)) {
                produce(producer, 20);
            }
        }
    }

    @Test
    void recordsWrittenThroughIoUringSurviveAPowerLoss(@TempDir Path temp) throws Exception {
        assumeTrue(kernelAllowsIoUring());
        String options = "-XX:TieredStopAtLevel=1 -Dodradek.disk=%s -D%s=%s -D%s=%s"
                .formatted(
                        PowerLossDisk.class.getName(),
                        PowerLossDisk.LIVE,
                        temp.resolve("live"),
                        PowerLossDisk.STORE,
                        temp.resolve("store"));
        URL classes = PowerLossDisk.class.getProtectionDomain().getCodeSource().getLocation();
        var spec = ClusterSpec.combined("power-loss", 1)
                .with("log.dirs", temp.resolve("live").toString())
                .withEnvironment("KAFKA_OPTS", options)
                .withEnvironment("CLASSPATH", classes.getPath())
                .withoutJvmReuse();
        try (var cluster = ProcessCluster.start(spec);
                var producer = producer(cluster)) {
            NodeProcess node = cluster.node(1);
            cluster.createTopic("t", 1, 1, Map.of());
            produce(producer, 200);
            Prerequisite.require(hasSubmittedToIoUring(node), "io_uring was not used; it needs direct I/O");
            node.kill();
            node.start();
            assertEquals(
                    200, producer.send(new ProducerRecord<>("t", "last")).get().offset());
        }
    }

    @Test
    void anUnknownValueOfThePropertyIsRefused() {
        var spec = ClusterSpec.combined("write-path", 1)
                .withEnvironment("KAFKA_OPTS", "-XX:TieredStopAtLevel=1 -Dodradek.io_uring=off")
                .withoutJvmReuse();
        try (var cluster = ProcessCluster.formatted(spec, Distribution.underTest())) {
            NodeProcess node = cluster.node(1);
            node.start();
            assertEquals(1, node.waitForExit(Duration.ofSeconds(60)));
            node.awaitLog("must be true or false, not 'off'");
        }
    }

    private static boolean kernelAllowsIoUring() throws IOException {
        Path disabled = Path.of("/proc/sys/kernel/io_uring_disabled");
        return Files.exists(disabled)
                && Files.readAllLines(disabled).equals(List.of("0"))
                && Files.readAllLines(Path.of("/proc/self/status")).contains("Seccomp:\t0");
    }

    private static boolean hasSubmittedToIoUring(NodeProcess node) throws IOException {
        try (Stream<Path> descriptors = Files.list(Path.of("/proc/" + node.pid() + "/fdinfo"))) {
            return descriptors.anyMatch(info -> {
                try {
                    return Files.readAllLines(info).stream().anyMatch(line -> line.matches("SqTail:\\s+[1-9].*"));
                } catch (IOException _) {
                    return false; // It was closed meanwhile.
                }
            });
        }
    }

    private static KafkaProducer<String, String> producer(ProcessCluster cluster) {
        return new KafkaProducer<>(
                cluster.client(Map.of("linger.ms", 0)), new StringSerializer(), new StringSerializer());
    }

    private static void produce(KafkaProducer<String, String> producer, int records) throws Exception {
        for (int i = 0; i < records; i++) {
            producer.send(new ProducerRecord<>("t", "value")).get();
        }
    }
}
