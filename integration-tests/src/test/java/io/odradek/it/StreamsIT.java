package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.BackgroundProcess;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.cluster.Tools;
import io.odradek.it.oracle.TopicReader;
import io.odradek.testing.Effort;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs Apache Kafka's unmodified word count demo on its own libraries, with a group, a repartition topic and a
 * changelog topic. A restart continues where the last run ended; later runs use exactly-once processing while brokers
 * and instances are killed, and the last uses a streams group.
 */
@ExtendWith(LogTails.class)
@TestInstance(Lifecycle.PER_CLASS)
@SideBySide
public final class StreamsIT {
    public static final Path JARS = Path.of(System.getProperty("it.kafkaStreams", "kafka-streams/target/libs"));
    private static final String APP = "streams-wordcount-";
    private static final String INPUT = "streams-plaintext-input";
    private static final String OUTPUT = "streams-wordcount-output";
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    /** At least one broker and one instance. */
    private static final int KILLS = Math.max(2, Effort.scale(2));

    private static final int LINES = 500;

    private final ProcessCluster cluster = ProcessCluster.start(ClusterSpec.combined("streams", 3));

    @AfterAll
    void stop() {
        cluster.close();
    }

    @Test
    void wordsAreCountedAcrossARestart(@TempDir Path workDir) throws Exception {
        cluster.createTopic(INPUT, 3, 3, Map.of());
        cluster.createTopic(OUTPUT, 1, 3, Map.of("cleanup.policy", "compact"));
        write("all streams lead to kafka\nhello kafka streams\njoin kafka summit\n");
        try (BackgroundProcess demo = demo(workDir, "at_least_once")) {
            awaitCounts(Map.of("all", 1L, "kafka", 3L, "streams", 2L, "summit", 1L), demo);
        }
        write("hello again kafka\n");
        Map<String, Long> expected = new HashMap<>(Map.of("all", 1L, "kafka", 4L, "hello", 2L, "again", 1L));
        for (int kill = 0; kill < KILLS; kill++) {
            try (BackgroundProcess demo = demo(workDir, "exactly_once_v2")) {
                awaitCounts(expected, demo);
                write(lines(kill, expected));
                if (kill % 2 == 0) {
                    NodeProcess node = cluster.nodes().get(kill / 2 % 3);
                    node.kill();
                    awaitCounts(expected, demo);
                    node.start();
                    cluster.awaitWhole();
                } else {
                    demo.kill();
                }
            }
        }
        try (BackgroundProcess demo = demo(workDir, "exactly_once_v2")) {
            awaitCounts(expected, demo);
        }
        continueInAStreamsGroup(workDir, expected);
        Set<String> topics = cluster.admin().listTopics().names().get();
        assertTrue(topics.stream().anyMatch(t -> t.startsWith(APP) && t.endsWith("-repartition")), topics::toString);
        String changelog = topics.stream()
                .filter(t -> t.startsWith(APP) && t.endsWith("-changelog"))
                .findFirst()
                .orElseThrow();
        assertEquals(3, cluster.partitions(changelog).size());
    }

    /** The streams group must inherit the classic group's offsets, or the words would be counted again. */
    private void continueInAStreamsGroup(Path workDir, Map<String, Long> expected) throws Exception {
        Await.until(
                "the classic group is empty",
                TIMEOUT,
                () -> group().groupState().equals(Optional.of(GroupState.EMPTY)));
        write(lines(KILLS, expected));
        try (BackgroundProcess demo = demo(workDir, "exactly_once_v2", "group.protocol=streams")) {
            awaitCounts(expected, demo);
        }
        assertEquals(Optional.of(GroupType.STREAMS), group().type());
    }

    private GroupListing group() throws Exception {
        return cluster.admin().listGroups().all().get().stream()
                .filter(group -> APP.startsWith(group.groupId()))
                .findFirst()
                .orElseThrow();
    }

    /** Returns more input lines and adds their words to {@code counts}. */
    private static String lines(int number, Map<String, Long> counts) {
        StringBuilder lines = new StringBuilder();
        for (int i = 0; i < LINES; i++) {
            for (String word : List.of("kafka", "w" + i % 50, "n" + number)) {
                lines.append(word).append(' ');
                counts.merge(word, 1L, Long::sum);
            }
            lines.append('\n');
        }
        return lines.toString();
    }

    /** The introductory example of the manual. */
    @Test
    void theExampleCountsWhatIsTyped(@TempDir Path workDir) throws Exception {
        List<String> command = List.of(
                Command.currentJava(),
                "-XX:TieredStopAtLevel=1",
                "-Djava.io.tmpdir=" + workDir,
                "-cp",
                JARS + "/*",
                Path.of("../deploy/examples/word-count/WordCount.java")
                        .toAbsolutePath()
                        .toString(),
                cluster.bootstrap());
        try (BackgroundProcess example =
                BackgroundProcess.start(command, workDir, Map.of(), workDir.resolve("example.out"))) {
            example.input().append("To be, or not to be\n").flush();
            Await.until("the words are counted", TIMEOUT, () -> {
                assertTrue(example.isAlive(), () -> "the example exited:\n" + example.output());
                return example.output().lines().toList().containsAll(List.of("to 2", "be 2", "or 1", "not 1"));
            });
        }
    }

    private void write(String lines) {
        var _ = Tools.of(cluster)
                .consoleProducer("--topic", INPUT)
                .input(lines)
                .run()
                .ok();
    }

    private BackgroundProcess demo(Path workDir, String guarantee) throws Exception {
        return demo(workDir, guarantee, "session.timeout.ms=6000");
    }

    private BackgroundProcess demo(Path workDir, String guarantee, String groupSetting) throws Exception {
        Path config = workDir.resolve(guarantee + ".properties");
        Files.writeString(
                config, """
                bootstrap.servers=%s
                state.dir=%s
                %s
                replication.factor=3
                processing.guarantee=%s
                """.formatted(cluster.bootstrap(), workDir.resolve("state"), groupSetting, guarantee));
        return BackgroundProcess.start(
                List.of(
                        Command.currentJava(),
                        "-Xmx512m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        JARS + "/*",
                        "org.apache.kafka.streams.examples.wordcount.WordCountDemo",
                        config.toString()),
                workDir,
                Map.of(),
                workDir.resolve(guarantee + ".out"));
    }

    private void awaitCounts(Map<String, Long> expected, BackgroundProcess demo) {
        Await.until("the counts " + expected, TIMEOUT, () -> {
            assertTrue(demo.isAlive(), () -> "the demo exited:\n" + demo.output());
            Map<String, Long> counts = new HashMap<>();
            for (var record :
                    TopicReader.readAll(cluster.client(Map.of()), OUTPUT, 1).getFirst()) {
                counts.put(
                        new StringDeserializer().deserialize(OUTPUT, record.key()),
                        new LongDeserializer().deserialize(OUTPUT, record.value()));
            }
            return counts.entrySet().containsAll(expected.entrySet());
        });
    }
}
