package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.DescribeStreamsGroupsOptions;
import org.apache.kafka.clients.admin.StreamsGroupDescription;
import org.apache.kafka.clients.admin.StreamsGroupMemberAssignment;
import org.apache.kafka.clients.admin.StreamsGroupMemberDescription;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * A Kafka Streams application joins two topics in a window and counts the results, exactly once. When one instance is
 * killed, the instance with its standby takes over. Runs with a classic group and with a streams group.
 */
@ExtendWith(LogTails.class)
@SideBySide
final class StreamsJoinIT {
    private static final Path JARS = Path.of(System.getProperty("it.kafkaStreams", "kafka-streams/target/libs"));
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final String APP = "paid-orders";
    private static final int PARTITIONS = 3;
    private static final int ORDERS = 3_000;
    private static final int CUSTOMERS = 40;
    private static final String HOLDS_STANDBY = "copies paid";

    private final ProcessCluster cluster = ProcessCluster.start(ClusterSpec.combined("streams-join", 3)
            .with("group.streams.session.timeout.ms", "6000")
            .with("group.streams.heartbeat.interval.ms", "1000")
            .with("group.streams.initial.rebalance.delay.ms", "0")
            .with("group.streams.num.standby.replicas", "1"));

    @AfterEach
    void stop() {
        cluster.close();
    }

    @BeforeEach
    void createTopics() throws Exception {
        for (String topic : List.of("orders", "payments", "paid-orders", "paid-by-customer")) {
            cluster.createTopic(topic, PARTITIONS, 3, Map.of());
        }
        order(0, ORDERS / 2);
    }

    /** The next test runs the same application, and {@link StreamsIT} kills instances of a classic group. */
    @Soak
    @Test
    void ordersPaidInTimeAreJoinedAndCountedOnceThoughAnInstanceDies(@TempDir Path workDir) throws Exception {
        try (BackgroundProcess one = instance(workDir.resolve("one"), "classic");
                BackgroundProcess other = instance(workDir.resolve("other"), "classic")) {
            Await.until("one instance holds the other's standby", TIMEOUT, () -> {
                assertTrue(one.isAlive() && other.isAlive(), () -> one.output() + other.output());
                return (one.output() + other.output()).contains(HOLDS_STANDBY);
            });
            (one.output().contains(HOLDS_STANDBY) ? other : one).kill();
            assertTheRestIsCountedOnce();
        }
    }

    @Test
    void inAStreamsGroupANewInstanceWarmsUpAndTakesOverWhenTheFirstDies(@TempDir Path workDir) throws Exception {
        try (BackgroundProcess one = instance(workDir.resolve("one"), "streams")) {
            Await.until("the first instance counts", TIMEOUT, () -> {
                assertTrue(one.isAlive(), one::output);
                return !lastCounts().isEmpty();
            });
            try (BackgroundProcess other = instance(workDir.resolve("other"), "streams")) {
                Await.until("the second instance warms up", TIMEOUT, () -> {
                    assertTrue(other.isAlive(), other::output);
                    return assignments().anyMatch(it -> !it.warmupTasks().isEmpty());
                });
                Await.until(
                        "each instance has half of the active tasks and standbys for the rest",
                        TIMEOUT,
                        () -> assignments()
                                .allMatch(it -> count(it.activeTasks()) == PARTITIONS
                                        && count(it.standbyTasks()) == PARTITIONS));
                String processors = group().topologyDescription().orElseThrow().toString();
                assertTrue(processors.contains("paid-by-customer"), processors);
                one.kill();
                assertTheRestIsCountedOnce();
            }
        }
    }

    private StreamsGroupDescription group() throws Exception {
        var options = new DescribeStreamsGroupsOptions().includeTopologyDescription(true);
        return cluster.admin()
                .describeStreamsGroups(List.of(APP), options)
                .all()
                .get()
                .values()
                .iterator()
                .next();
    }

    private Stream<StreamsGroupMemberAssignment> assignments() throws Exception {
        return group().members().stream().map(StreamsGroupMemberDescription::assignment);
    }

    private static int count(List<StreamsGroupMemberAssignment.TaskIds> tasks) {
        return tasks.stream().mapToInt(ids -> ids.partitions().size()).sum();
    }

    private void assertTheRestIsCountedOnce() {
        order(ORDERS / 2, ORDERS);
        Map<String, Long> joined = new HashMap<>();
        Map<String, Long> counts = new HashMap<>();
        for (int i = 0; i < ORDERS; i++) {
            if (isPaidInTime(i)) {
                joined.put("o%d: c%d p%d".formatted(i, i % CUSTOMERS, i), 1L);
                counts.merge("c" + i % CUSTOMERS, 1L, Long::sum);
            }
        }
        Await.until("all orders are counted", TIMEOUT, () -> counts.equals(lastCounts()));
        assertEquals(joined, timesJoined());
    }

    private static boolean isPaidInTime(int order) {
        return order % 3 != 0;
    }

    private void order(int from, int to) {
        long baseTimeMs = System.currentTimeMillis() - Duration.ofMinutes(10).toMillis();
        var text = new StringSerializer();
        try (var producer = new KafkaProducer<>(cluster.client(Map.of()), text, text)) {
            for (int i = from; i < to; i++) {
                long at = baseTimeMs + i * 100L;
                long paidAt = at + (isPaidInTime(i) ? 5_000 : 20_000);
                var _ = producer.send(new ProducerRecord<>("orders", null, at, "o" + i, "c" + i % CUSTOMERS));
                var _ = producer.send(new ProducerRecord<>("payments", null, paidAt, "o" + i, "p" + i));
            }
        }
    }

    private Map<String, Long> timesJoined() {
        return committed("paid-orders")
                .map(record -> text(record.key()) + ": " + text(record.value()))
                .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
    }

    private Map<String, Long> lastCounts() {
        var number = new LongDeserializer();
        return committed("paid-by-customer")
                .collect(Collectors.toMap(
                        record -> text(record.key()),
                        record -> number.deserialize(record.topic(), record.value()),
                        (_, later) -> later));
    }

    private Stream<ConsumerRecord<byte[], byte[]>> committed(String topic) {
        return TopicReader.readAll(cluster.client(Map.of("isolation.level", "read_committed")), topic, PARTITIONS)
                .stream()
                .flatMap(List::stream);
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    private BackgroundProcess instance(Path workDir, String protocol) throws Exception {
        Files.createDirectories(workDir);
        List<String> command = List.of(
                Command.currentJava(),
                "-XX:TieredStopAtLevel=1",
                "-Xmx512m",
                "-XX:+UseSerialGC",
                "-cp",
                JARS + "/*",
                Path.of("kafka-streams/PaidOrders.java").toAbsolutePath().toString(),
                cluster.bootstrap(),
                workDir.resolve("state").toString(),
                protocol);
        return BackgroundProcess.start(command, workDir, Map.of(), workDir.resolve("out"));
    }
}
