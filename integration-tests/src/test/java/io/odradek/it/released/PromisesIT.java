package io.odradek.it.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.LogTails;
import io.odradek.it.SideBySide;
import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.Distribution;
import io.odradek.it.cluster.Ports;
import io.odradek.it.cluster.ProcessCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that programs and scripts written against a release keep working: everything listed in {@code released/*.txt}
 * is still offered, with compatible output. With {@code -Dreleased.record=NAME}, adds what the distribution offers to
 * the lists instead.
 */
@ExtendWith(LogTails.class)
@TestInstance(Lifecycle.PER_CLASS)
@SideBySide
final class PromisesIT {
    private static final Path LISTS = Releases.HOME;
    private static final String AUTHORIZER = "org.apache.kafka.metadata.authorizer.StandardAuthorizer";
    private static final String TOPIC = "wool";
    private static final String GROUP = "readers";
    private static final int RECORDS = 10;
    private static final Duration SOON = Duration.ofSeconds(30);

    private final int metricsPort = Ports.free();
    private final ProcessCluster cluster = ProcessCluster.start(ClusterSpec.combined("promises", 3)
            .with("metrics.listener", "127.0.0.{node}:" + metricsPort)
            .with("authorizer.class.name", AUTHORIZER)
            .with("super.users", "User:ANONYMOUS")
            .with("remote.log.storage.system.enable", "true")
            .with("offsets.topic.num.partitions", "3"));
    private final OfferedNode node = new OfferedNode(cluster);

    @BeforeAll
    void haveSomethingToTellOf() throws Exception {
        cluster.createTopic(TOPIC, 1, 3, Map.of());
        var strings = new StringSerializer();
        try (var producer = new KafkaProducer<>(cluster.client(Map.of()), strings, strings)) {
            for (int i = 0; i < RECORDS; i++) {
                producer.send(new ProducerRecord<>(TOPIC, "key", "value")).get();
            }
        }
        Map<String, Object> settings = cluster.client(Map.of("group.id", GROUP, "auto.offset.reset", "earliest"));
        var read = new StringDeserializer();
        try (var consumer = new KafkaConsumer<>(settings, read, read)) {
            consumer.subscribe(List.of(TOPIC));
            Await.until(
                    "the group reads",
                    SOON,
                    () -> !consumer.poll(Duration.ofSeconds(1)).isEmpty());
            consumer.commitSync();
        }
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    private static void check(String file, Rule rule, Map<String, String> offered) throws IOException {
        var list = new PromiseList(LISTS.resolve(file), rule);
        if (Releases.recorded().isPresent()) {
            list.add(offered);
        } else {
            assertEquals(List.of(), list.broken(offered), "see released/README.md");
        }
    }

    private static Map<String, String> promised(String file) throws IOException {
        return new PromiseList(LISTS.resolve(file), Rule.ANSWER).read();
    }

    @Test
    void scriptsTakeTheirOptionsAndHeedTheirEnvironment(@TempDir Path folder) throws IOException {
        var commands = new OfferedCommands(Distribution.underTest(), folder);
        check("options.txt", Rule.WORDS, commands.options());
        check("environment.txt", Rule.WORDS, commands.variables());
    }

    @Test
    void commandsAnswerAlike(@TempDir Path folder) throws IOException {
        Map<String, String> answers = OfferedAnswers.to(
                promised("answers.txt").keySet(), cluster.distribution(), cluster.bootstrap(), folder);
        check("answers.txt", Rule.ANSWER, answers);
    }

    @Test
    void everyVersionOfEveryApiIsServed() throws Exception {
        check("apis.txt", Rule.RANGE, node.apis());
    }

    @Test
    void configurationKeysAreKnown() throws Exception {
        check("configuration.txt", Rule.WORDS, node.keys(TOPIC));
    }

    @Test
    void commandsTheLogAndTheMetricsNameTheSameBuild() throws Exception {
        String output = Command.script(cluster.distribution(), "kafka-server-start.sh", "--version")
                .run()
                .ok();
        Matcher build = Pattern.compile("Odradek (\\d\\S+) \\(Kafka clients \\S+\\), commit (\\w+)")
                .matcher(output.strip());
        assertTrue(build.matches(), output);
        if (Files.exists(Path.of("../.git"))
                && Command.of("git", "rev-parse", "HEAD").run().status() == 0) {
            Command.of("git", "cat-file", "-e", build.group(2)).run().ok();
        }
        cluster.node(1).awaitLog("Starting Odradek %s, commit %s".formatted(build.group(1), build.group(2)));
        String metrics = node.get("127.0.0.1:" + metricsPort, "/metrics").body();
        String series = "odradek_build_info{commit=\"%s\",version=\"%s\"} 1".formatted(build.group(2), build.group(1));
        assertTrue(metrics.contains(series), metrics);
    }

    @Test
    void metricsAndRoutesAreThere() throws Exception {
        List<String> addresses = IntStream.rangeClosed(1, 3)
                .mapToObj(n -> "127.0.0." + n + ":" + metricsPort)
                .toList();
        check("metrics.txt", Rule.WORDS, node.metrics(addresses));
        check(
                "routes.txt",
                Rule.WORDS,
                node.routes(addresses.getFirst(), promised("routes.txt").keySet()));
    }
}
