package io.odradek.it.tiered;

import static io.odradek.it.tiered.ChecksummedTopic.PARTITIONS;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.common.objectstore.StoreSetting;
import io.odradek.it.SideBySide;
import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.MinioServer;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.explain.ExplainResult;
import io.odradek.testing.Prerequisite;
import io.odradek.tools.explain.facts.TieringStatus;
import io.odradek.tools.explain.gather.DataIntegrity;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Writes far more than the nodes keep while leaders and MinIO are killed, reads it back, and restores the cluster from
 * the bucket alone. {@code -Dtiered.megabytes} is the amount in MiB, and {@code -Dtiered.local.megabytes} a node's local
 * retention.
 */
@SideBySide
final class TieredStorageIT {
    private static final long MIB = 1 << 20;
    private static final long TOTAL_BYTES = Long.getLong("tiered.megabytes", 48) * MIB;
    private static final long LOCAL_BYTES = Long.getLong("tiered.local.megabytes", 12) * MIB;
    private static final boolean LARGE = TOTAL_BYTES > 1024 * MIB;

    /** What is written between two checks of the disks. */
    private static final long STEP_BYTES = LOCAL_BYTES / 2;

    private static final long SEGMENT_BYTES = Math.max(MIB, LOCAL_BYTES / PARTITIONS / 8);

    /** Retention deletes whole segments. */
    private static final long RETAINED_BYTES = LOCAL_BYTES + PARTITIONS * (SEGMENT_BYTES + MIB / 4);

    private static final int STEPS_PER_CYCLE = 8;
    private static final Duration DEADLINE = Duration.ofMinutes(LARGE ? 5 : 2);
    private static final long OFFSETS_PER_GENERATION = 10_000_000_000_000L;
    private static final String GROUP = "accounting";

    @Test
    @Timeout(value = 2, unit = TimeUnit.HOURS)
    void historySurvivesKillsAndTheLossOfAllDisks(@TempDir Path bucket) throws Exception {
        Prerequisite.require(MinioServer.isInstalled(), MinioServer.NOT_INSTALLED);
        try (MinioServer minio = MinioServer.start(bucket);
                ProcessCluster cluster = ProcessCluster.start(minio.configure(spec("tiered-storage", 3)))) {
            try {
                run(minio, cluster);
            } catch (Exception | AssertionError e) {
                cluster.printLogTails();
                throw e;
            }
        }
    }

    /** MinIO detects the flipped byte, and from then on fails every GET of the object as if it were overloaded. */
    @Test
    void bitRotInOneObjectCostsOnlyItsRecords(@TempDir Path bucket) throws Exception {
        Prerequisite.require(MinioServer.isInstalled(), MinioServer.NOT_INSTALLED);
        try (MinioServer minio = MinioServer.start(bucket);
                ProcessCluster cluster = ProcessCluster.start(minio.configure(spec("bit-rot", 1)))) {
            var topic = new ChecksummedTopic(cluster);
            cluster.createTopic(ChecksummedTopic.NAME, PARTITIONS, 1, Map.of("remote.storage.enable", "true"));
            try (var producer = topic.producer()) {
                topic.send(producer, 4 * MIB);
                topic.awaitAcknowledged(producer);
            }
            awaitBackupAfter(cluster, System.currentTimeMillis());
            cluster.killAll();
            Path part;
            try (Stream<Path> files = Files.walk(bucket.resolve("data/" + MinioServer.BUCKET))) {
                part = files.filter(file -> file.endsWith("part.1")).findFirst().orElseThrow();
            }
            byte[] content = Files.readAllBytes(part);
            content[content.length / 2] ^= 1;
            Files.write(part, content);

            String object = part.getName(part.getNameCount() - 3).toString();
            cluster.nodes().forEach(ProcessCluster::wipe);
            // Side by side, because each retries the object for a minute.
            Command takeOver = restoreCommand(cluster, "--copy", "--allow-partial", "--take-over", "--dry-run");
            var refused = CompletableFuture.supplyAsync(
                    takeOver::run, task -> Thread.ofVirtual().start(task));
            String report = restore(cluster, "--copy", "--allow-partial");

            String refusal = refused.join().err();
            assertTrue(refusal.contains("--take-over would delete") && refusal.contains(object), refusal);
            assertEquals(
                    1,
                    report.lines()
                            .filter(line -> line.contains(object + " cannot be read"))
                            .count(),
                    report);
        }
    }

    private static ClusterSpec spec(String name, int nodes) {
        ClusterSpec spec = ClusterSpec.combined(name, nodes)
                .with("remote.log.object.bytes", Long.toString(Math.min(16 * MIB, SEGMENT_BYTES)))
                .with("remote.log.backup.interval.ms", LARGE ? "10000" : "1000")
                .with("remote.log.manager.task.interval.ms", "500")
                .with("remote.log.manager.task.retry.backoff.max.ms", "1000")
                .with("log.initial.task.delay.ms", "0")
                .with("log.retention.check.interval.ms", "500")
                .with("offsets.topic.num.partitions", "1")
                .with("share.coordinator.state.topic.num.partitions", "1")
                .with("group.initial.rebalance.delay.ms", "0")
                .with("group.share.min.heartbeat.interval.ms", "500")
                .with("group.share.heartbeat.interval.ms", "500");
        return LARGE ? spec.withoutJvmReuse() : spec;
    }

    private static void run(MinioServer minio, ProcessCluster cluster) throws Exception {
        var topic = new ChecksummedTopic(cluster);
        cluster.createTopic(
                ChecksummedTopic.NAME,
                PARTITIONS,
                3,
                Map.of(
                        "remote.storage.enable",
                        "true",
                        "local.retention.bytes",
                        Long.toString(LOCAL_BYTES / PARTITIONS),
                        "segment.bytes",
                        Long.toString(SEGMENT_BYTES),
                        "min.insync.replicas",
                        "2"));
        timed("Wrote", cluster, topic, () -> writeWithFaults(minio, cluster, topic));
        timed("Read", cluster, topic, () -> topic.verify(topic.endOffset()));
        long committed = topic.endOffset() / 3;
        commit(topic, committed);
        long committedAtMs = System.currentTimeMillis();
        var readers = new RemoteReaders(cluster, topic);
        assertAll(readers::checkOffsets, readers::checkOldFormat, readers::checkShareGroup);

        awaitBackupAfter(cluster, committedAtMs);
        long firstNewOffset = OFFSETS_PER_GENERATION * clusterDirectories(minio, cluster);
        timed("Restored", cluster, topic, () -> restore(cluster));
        assertGroupResumesAt(topic, committed);
        timed("Read again", cluster, topic, () -> topic.verify(firstNewOffset));

        assertWrongSettingsDeleteNothing(cluster, topic);
    }

    /** One, unless a killed broker has left the marker of a store id that lost. A restore skips a generation for each. */
    private static int clusterDirectories(MinioServer minio, ProcessCluster cluster) {
        try (var store = minio.openStore(cluster.distribution().home())) {
            return store.listDirectories("").join().size();
        }
    }

    /** After each step with a working store, the writer waits until the disks are within one step of their retention. */
    private static void writeWithFaults(MinioServer minio, ProcessCluster cluster, ChecksummedTopic topic) {
        long peakBytes = 0;
        long waitedNanos = 0;
        boolean storeRuns = true;
        try (var producer = topic.producer()) {
            for (int step = 0; step < TOTAL_BYTES / STEP_BYTES; step++) {
                topic.send(producer, STEP_BYTES / 2);
                switch (step % STEPS_PER_CYCLE) {
                    case 2, 5 -> killLeader(cluster, step % PARTITIONS);
                    case 3 -> restartNodes(cluster);
                    case 4 -> {
                        minio.kill();
                        storeRuns = false;
                    }
                    case 6 -> {
                        minio.restart();
                        storeRuns = true;
                        restartNodes(cluster);
                    }
                    default -> {}
                }
                topic.send(producer, STEP_BYTES / 2);
                topic.awaitAcknowledged(producer);
                peakBytes = Math.max(peakBytes, fullestDisk(cluster));
                if (storeRuns) {
                    long startNanos = System.nanoTime();
                    awaitDisks(cluster, RETAINED_BYTES + STEP_BYTES);
                    waitedNanos += System.nanoTime() - startNanos;
                }
            }
        }
        if (!storeRuns) {
            minio.restart();
        }
        restartNodes(cluster);
        awaitDisks(cluster, RETAINED_BYTES);
        System.out.printf(
                "Local disk of one node: at most %d MiB, and %d MiB at the end. The writer waited %.1f s for the disks.%n",
                peakBytes / MIB, fullestDisk(cluster) / MIB, waitedNanos / 1e9);
        // The store is down during three steps.
        assertTrue(peakBytes <= RETAINED_BYTES + 5 * STEP_BYTES, peakBytes + " bytes");
    }

    private static void killLeader(ProcessCluster cluster, int partition) {
        cluster.leader(ChecksummedTopic.partitions().get(partition)).kill();
    }

    private static void restartNodes(ProcessCluster cluster) {
        cluster.nodes().stream().filter(node -> !node.alive()).forEach(NodeProcess::start);
        cluster.awaitWhole();
        cluster.awaitInSync(ChecksummedTopic.NAME, cluster.brokers().size(), DEADLINE);
    }

    private static void awaitDisks(ProcessCluster cluster, long bytes) {
        Await.until("every node keeps at most " + bytes + " bytes", DEADLINE, () -> {
            Thread.sleep(50);
            return fullestDisk(cluster) <= bytes;
        });
    }

    private static long fullestDisk(ProcessCluster cluster) {
        return cluster.nodes().stream()
                .filter(NodeProcess::alive)
                .mapToLong(TieredStorageIT::localBytes)
                .max()
                .orElseThrow();
    }

    /** Includes the segments that are renamed for deletion, and so still take space. */
    private static long localBytes(NodeProcess node) {
        return ChecksummedTopic.partitions().stream()
                .map(partition ->
                        node.config().dataDir().resolve(partition.toString()).toFile())
                .flatMap(directory -> Stream.ofNullable(directory.listFiles()).flatMap(Stream::of))
                .filter(file -> file.getName().contains(".log"))
                .mapToLong(File::length)
                .sum();
    }

    private static void commit(ChecksummedTopic topic, long offset) {
        try (var consumer = topic.consumer(Map.of("group.id", GROUP))) {
            consumer.commitSync(ChecksummedTopic.partitions().stream()
                    .collect(Collectors.toMap(partition -> partition, _ -> new OffsetAndMetadata(offset))));
        }
    }

    private static void awaitBackupAfter(ProcessCluster cluster, long timeMs) {
        Await.until("a complete backup of the last commit", DEADLINE, () -> {
            Thread.sleep(200);
            long nowMs = System.currentTimeMillis();
            var brokers = statuses(cluster).values();
            return brokers.size() == cluster.brokers().size()
                    && brokers.stream()
                            .allMatch(one -> one.problems().isEmpty()
                                    && one.backupAgeMs() >= 0
                                    && nowMs - one.backupAgeMs() > timeMs);
        });
    }

    private static Map<Integer, TieringStatus> statuses(ProcessCluster cluster) {
        return DataIntegrity.check(
                        cluster.client(Map.of()),
                        cluster.brokers().stream()
                                .map(node -> new Node(
                                        node.id(),
                                        node.config().site().host(),
                                        node.config().kafkaPort()))
                                .toList(),
                        Duration.ofSeconds(5))
                .tiering();
    }

    /** Returns the command's report. */
    private static String restore(ProcessCluster cluster, String... options) {
        cluster.killAll();
        cluster.nodes().forEach(ProcessCluster::wipe);
        String report = restoreCommand(cluster, options).run().ok();
        System.out.println(report);
        restartNodes(cluster);
        return report;
    }

    private static Command restoreCommand(ProcessCluster cluster, String... options) {
        List<String> args = new ArrayList<>(
                List.of("restore", "--cluster-id", Uuid.randomUuid().toString()));
        args.addAll(List.of(options));
        cluster.nodes()
                .forEach(node ->
                        args.addAll(List.of("--config", node.config().file().toString())));
        return Command.script(cluster.distribution(), "kafka-storage.sh", args.toArray(String[]::new))
                .environment(Map.of("AWS_EC2_METADATA_DISABLED", "true"))
                .within(DEADLINE);
    }

    private static void assertGroupResumesAt(ChecksummedTopic topic, long offset) {
        Map<Integer, Long> first = new HashMap<>();
        try (var consumer = topic.consumer(Map.of("group.id", GROUP))) {
            consumer.subscribe(List.of(ChecksummedTopic.NAME));
            Await.until("the group reads every partition", DEADLINE, () -> {
                for (var record : consumer.poll(Duration.ofMillis(200))) {
                    first.putIfAbsent(record.partition(), record.offset());
                    assertEquals(topic.value(record.partition(), record.offset()), record.value());
                }
                return first.size() == PARTITIONS;
            });
        }
        first.values().forEach(resumed -> assertEquals(offset, resumed));
    }

    private static void assertWrongSettingsDeleteNothing(ProcessCluster cluster, ChecksummedTopic topic)
            throws IOException {
        String wrongSecret = "not-the-secret";
        cluster.killAll();
        replace(cluster.node(1), StoreSetting.URL.key(), "s3://another-bucket");
        replace(cluster.node(2), StoreSetting.SECRET_ACCESS_KEY.key(), wrongSecret);
        restartNodes(cluster);
        Await.until("brokers 1 and 2 report their settings", DEADLINE, () -> {
            Thread.sleep(200);
            var brokers = statuses(cluster);
            return Stream.of(1, 2)
                    .allMatch(id ->
                            !Objects.requireNonNull(brokers.get(id)).rejection().isEmpty());
        });
        long before = topic.bytes();
        try (var producer = topic.producer()) {
            topic.send(producer, RETAINED_BYTES + STEP_BYTES);
            topic.awaitAcknowledged(producer);
        }
        ExplainResult result = Await.value(
                "one finding about the store",
                DEADLINE,
                () -> Optional.of(ExplainResult.run(List.of("--bootstrap-server", cluster.bootstrap(), "--json")))
                        .filter(one -> one.alarms().contains("store-misconfigured")));
        assertEquals(
                1,
                result.findings().stream()
                        .filter(one ->
                                one.cause().startsWith("store-") && one.text().contains("brokers 1, 2"))
                        .count(),
                result::toString);
        assertEquals(List.of(), result.destructive());
        for (NodeProcess node : cluster.nodes()) {
            assertTrue(localBytes(node) >= topic.bytes() - before, "node " + node.id() + " deleted records");
            assertFalse(Files.readString(node.logFile()).contains(wrongSecret));
        }
        assertEquals(1, warnings(cluster.node(1), "another-bucket"));
        assertEquals(1, warnings(cluster.node(2), "misconfigured"));
    }

    private static void replace(NodeProcess node, String key, String value) throws IOException {
        Path file = node.config().file();
        Files.write(
                file,
                Files.readAllLines(file).stream()
                        .map(line -> line.startsWith(key + "=") ? key + "=" + value : line)
                        .toList());
    }

    private static long warnings(NodeProcess node, String text) throws IOException {
        return Files.readAllLines(node.logFile()).stream()
                .filter(line -> line.matches(".*\\b(WARN|ERROR)\\b.*") && line.contains(text))
                .count();
    }

    private static void timed(String what, ProcessCluster cluster, ChecksummedTopic topic, Runnable work)
            throws IOException {
        long startNanos = System.nanoTime();
        work.run();
        double seconds = (System.nanoTime() - startNanos) / 1e9;
        List<String> memory = new ArrayList<>();
        for (NodeProcess node : cluster.nodes()) {
            Path status = Path.of("/proc/" + node.pid() + "/status");
            if (Files.exists(status)) {
                Files.readAllLines(status).stream()
                        .filter(line -> line.startsWith("VmHWM:"))
                        .forEach(line -> memory.add(Long.parseLong(line.replaceAll("\\D", "")) / 1024 + " MiB"));
            }
        }
        System.out.printf(
                "%s %d MiB in %.1f s: %.1f MiB/s. Peak resident memory of the nodes: %s%n",
                what, topic.bytes() / MIB, seconds, topic.bytes() / seconds / MIB, memory);
    }
}
