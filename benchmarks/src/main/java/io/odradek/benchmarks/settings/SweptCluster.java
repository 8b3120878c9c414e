package io.odradek.benchmarks.settings;

import io.odradek.it.cluster.ProcessCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/** A cluster of three nodes with a backlog for the sweep's consumers, and a topic for its producers. */
public final class SweptCluster {
    private static final String BACKLOG = "backlog";
    private static final String WRITTEN = "written";
    private static final int BACKLOG_RECORDS = 40_000;
    private static final int WRITTEN_RECORDS = 5_000;
    private static final List<String> VALUES = values();

    private final JavaClients java;
    private final KcatClients kcat;
    private final Map<TopicPartition, Long> backlogStart;

    /** @param result the client's errors, or else the records that it has written or read */
    public record Run(String result, long nanos) {}

    public SweptCluster(ProcessCluster cluster, Path directory) throws Exception {
        java = new JavaClients(cluster.bootstrap());
        kcat = new KcatClients(cluster.bootstrap(), directory);
        cluster.createTopic(BACKLOG, 3, 3, Map.of("segment.bytes", "8388608"));
        cluster.createTopic(WRITTEN, 3, 3, Map.of("min.insync.replicas", "2"));
        backlogStart = java.endOffsets(BACKLOG);
        Set<String> errors = java.produce(BACKLOG, VALUES, Map.of());
        if (!errors.isEmpty()) {
            throw new IllegalStateException("Failed to write the backlog: " + errors);
        }
    }

    /** Of 1,000 bytes, which every codec can compress. */
    private static List<String> values() {
        var random = new SplittableRandom(1);
        return Stream.generate(() -> {
                    byte[] bytes = new byte[125];
                    random.nextBytes(bytes);
                    return HexFormat.of().formatHex(bytes).repeat(4);
                })
                .limit(BACKLOG_RECORDS)
                .toList();
    }

    public Run run(SweptCase swept) throws IOException, InterruptedException {
        return swept.produces() ? produce(swept) : consume(swept);
    }

    private Run produce(SweptCase swept) throws IOException, InterruptedException {
        Map<TopicPartition, Long> from = java.endOffsets(WRITTEN);
        List<String> values = VALUES.subList(0, WRITTEN_RECORDS);
        long start = System.nanoTime();
        Set<String> errors = swept.library() == SweptCase.Library.JAVA
                ? java.produce(WRITTEN, values, swept.config())
                : kcat.produce(WRITTEN, values, swept.config());
        long nanos = System.nanoTime() - start;
        Map<String, String> committed = Map.of("isolation.level", "read_committed", "fetch.max.wait.ms", "10");
        return new Run(
                errors.isEmpty()
                        ? java.consume(from, WRITTEN_RECORDS, committed).toString()
                        : errors.toString(),
                nanos);
    }

    private Run consume(SweptCase swept) throws IOException, InterruptedException {
        long start = System.nanoTime();
        if (swept.library() == SweptCase.Library.JAVA) {
            return new Run(
                    java.consume(backlogStart, BACKLOG_RECORDS, swept.config()).toString(), System.nanoTime() - start);
        }
        var digest = new RecordDigest();
        Set<String> errors = kcat.consume(BACKLOG, BACKLOG_RECORDS, swept.config(), digest);
        return new Run(errors.isEmpty() ? digest.toString() : errors.toString(), System.nanoTime() - start);
    }
}
