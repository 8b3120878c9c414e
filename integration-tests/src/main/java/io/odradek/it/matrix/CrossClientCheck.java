package io.odradek.it.matrix;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.matrix.ClientResult.Column;
import io.odradek.it.matrix.MatrixClient.Capability;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.regex.Pattern;

/**
 * Checks that records written by some clients, in every message format and codec, can be read by all others. Every
 * client that supports the codec must read them completely and in order; the others must get the documented error.
 * Confined to its caller's thread.
 */
final class CrossClientCheck {
    private static final Duration DEADLINE = Duration.ofSeconds(60);
    private static final int RECORDS = 200;
    private static final int MAX_CONCURRENT_READERS = 5;

    /** The records that one client writes to a topic with one codec. */
    private record Part(String writer, String codec) {}

    /**
     * Formats v0 (Sarama as of 0.8.2, Java 0.9), v1 (0.10) and v2; gzip, which every client
     * decodes.
     */
    private static final List<Part> PLAIN = List.of(
            new Part("sarama", "none"),
            new Part("java-0.9.0.1", "none"),
            new Part("java-0.9.0.1", "gzip"),
            new Part("java-0.10.2.2", "none"),
            new Part("java-4.4.0", "none"),
            new Part("java-4.4.0", "gzip"));

    private static final List<Part> CODECS = List.of(
            new Part("java-0.9.0.1", "snappy"),
            new Part("java-0.9.0.1", "lz4"),
            new Part("java-0.10.2.2", "lz4"),
            new Part("java-4.4.0", "snappy"),
            new Part("java-4.4.0", "lz4"));

    private static final List<Part> ZSTD = List.of(new Part("java-4.4.0", "zstd"));

    /**
     * A topic with {@code compression.type=zstd}, so that the broker itself rejects clients that are too old for zstd
     * (KIP-110).
     */
    private static final String ZSTD_ONLY = "cross-zstd-only";

    private final ProcessCluster cluster;
    private final ClientLauncher launcher;

    CrossClientCheck(ProcessCluster cluster, ClientLauncher launcher) {
        this.cluster = cluster;
        this.launcher = launcher;
    }

    /**
     * @param installed the clients that can serve as writers
     * @param results the results of the clients that should read
     */
    void run(List<MatrixClient> installed, List<ClientResult> results) throws InterruptedException, ExecutionException {
        var topics = new LinkedHashMap<String, List<Part>>();
        topics.put("cross-plain", PLAIN);
        topics.put("cross-codecs", CODECS);
        topics.put("cross-zstd", ZSTD);
        topics.put(ZSTD_ONLY, ZSTD);
        // A run with few clients may lack all writers of a topic.
        List<String> writers = installed.stream().map(MatrixClient::name).toList();
        topics.values().removeIf(parts -> parts.stream().noneMatch(part -> writers.contains(part.writer)));
        var logs = new LinkedHashMap<String, List<List<String>>>();
        for (var topic : topics.entrySet()) {
            Map<String, String> config =
                    topic.getKey().equals(ZSTD_ONLY) ? Map.of("compression.type", "zstd") : Map.of();
            cluster.createTopic(topic.getKey(), ClientScenario.PARTITIONS, 3, config);
            for (Part part : topic.getValue()) {
                installed.stream()
                        .filter(c -> c.name().equals(part.writer))
                        .forEach(writer -> write(writer, part.codec, topic.getKey(), results));
            }
            logs.put(topic.getKey(), TopicLog.read(cluster, topic.getKey(), ClientScenario.PARTITIONS));
        }
        logs.put(SwitchedTopic.NAME, SwitchedTopic.create(cluster));
        var permits = new Semaphore(MAX_CONCURRENT_READERS);
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (ClientResult result : results) {
                if (result.client().can(Capability.CONSUME)) {
                    result.tried(Column.CROSS);
                    threads.execute(() -> readWithPermit(permits, result, logs));
                }
            }
        }
    }

    private void write(MatrixClient writer, String codec, String topic, List<ClientResult> results) {
        var lines = new ArrayList<String>();
        var acked = ConcurrentHashMap.<String>newKeySet();
        try (ClientProcess program = launcher.producer(writer, topic + "-" + codec, topic, codec, acked::add)) {
            for (int i = 0; i < RECORDS; i++) {
                String value = writer.name() + "-" + codec + "/" + i % 3 + "/" + i;
                lines.add("acked " + value);
                program.sendLine("lane-" + i % 3 + " " + value);
            }
            program.endInput();
            program.awaitExit(DEADLINE);
            if (!acked.containsAll(lines)) {
                throw new AssertionError("acknowledged only " + acked.size() + " of " + RECORDS);
            }
        } catch (IOException | AssertionError e) {
            String fault = writer.name() + " could not write to " + topic + " with " + codec + ": " + e;
            MatrixReport.log(fault);
            results.stream().filter(r -> r.client().equals(writer)).forEach(r -> r.fault(Column.CROSS, fault));
        }
    }

    private void readWithPermit(Semaphore permits, ClientResult result, Map<String, List<List<String>>> logs) {
        permits.acquireUninterruptibly();
        try {
            MatrixClient client = result.client();
            logs.forEach((topic, log) -> {
                try {
                    if (expectsZstdError(client, topic)) {
                        assertZstdError(client, topic);
                    } else if (!topic.equals("cross-codecs") || client.can(Capability.SNAPPY_AND_LZ4)) {
                        FullReadCheck.of(launcher, client, topic, log);
                    }
                } catch (AssertionError | RuntimeException e) {
                    result.fault(Column.CROSS, topic + ": " + e.getMessage());
                    MatrixReport.log(client.name() + " failed at " + topic + ": " + e.getMessage());
                }
            });
        } finally {
            permits.release();
        }
    }

    private static boolean expectsZstdError(MatrixClient client, String topic) {
        boolean downConverted = client.can(Capability.DOWN_CONVERTED);
        return switch (topic) {
            case "cross-zstd" ->
                !downConverted && !client.can(Capability.ZSTD) && !client.can(Capability.ZSTD_WITH_OLD_FETCH);
            case ZSTD_ONLY -> !downConverted && !client.can(Capability.ZSTD);
            default -> false;
        };
    }

    private void assertZstdError(MatrixClient client, String topic) {
        var error = Pattern.compile(client.zstdError(), Pattern.CASE_INSENSITIVE);
        var read = new FullReadCheck();
        try (ClientProcess program =
                launcher.consumer(client, topic, topic, topic + "-" + client.name(), read::onOutput)) {
            Await.until(
                    "an error like '" + error + "'",
                    DEADLINE,
                    () -> error.matcher(program.errors()).find());
        }
        if (read.count() > 0) {
            throw new AssertionError("read " + read.count() + " records it cannot decode");
        }
    }
}
