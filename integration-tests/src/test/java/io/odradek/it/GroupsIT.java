package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.cluster.Tools;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests consumer groups of both protocols on three brokers. Members share partitions, commit, and continue when their
 * coordinator's broker is killed; no acknowledged commit is lost or rolled back, and {@link LongTimeouts no timeout
 * expires}. Apache Kafka's own formatters can read
 * our {@code __consumer_offsets} records.
 */
@ExtendWith(LogTails.class)
@TestInstance(Lifecycle.PER_CLASS)
@SideBySide
final class GroupsIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int PARTITIONS = 6;
    private static final int ROUNDS = 50;
    private static final int OFFSETS_PARTITIONS = 6;

    /** The members notice a rebalance quickly, and their sessions do not expire. */
    private static final Map<String, String> CLASSIC_MEMBER = Map.of(
            "heartbeat.interval.ms", "300",
            "session.timeout.ms", LongTimeouts.TIMEOUT_MS,
            "request.timeout.ms", LongTimeouts.TIMEOUT_MS);

    private final ProcessCluster cluster = ProcessCluster.start(LongTimeouts.of(ClusterSpec.combined("groups", 3))
            .with("offsets.topic.num.partitions", Integer.toString(OFFSETS_PARTITIONS))
            .with("group.initial.rebalance.delay.ms", "0")
            .with("group.consumer.heartbeat.interval.ms", "300")
            .with("group.consumer.min.heartbeat.interval.ms", "300")
            .with("group.consumer.session.timeout.ms", LongTimeouts.TIMEOUT_MS)
            .with("group.consumer.max.session.timeout.ms", LongTimeouts.TIMEOUT_MS));

    @AfterAll
    void stop() {
        cluster.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void noCommitIsLostWhenTheCoordinatorsBrokerIsKilled(String protocol) throws Exception {
        String topic = "work-" + protocol;
        String group = "workers-" + protocol;
        cluster.createTopic(topic, PARTITIONS, 3, Map.of("min.insync.replicas", "2"));
        var client = cluster.client(protocol.equals("classic") ? CLASSIC_MEMBER : LongTimeouts.CLIENT);
        try (var first = new CommittingMember(client, group, protocol, topic)) {
            Await.until(
                    "the first member has all partitions",
                    TIMEOUT,
                    () -> first.assigned().size() == PARTITIONS);
            try (var second = new CommittingMember(client, group, protocol, topic)) {
                Await.until(
                        "two members share the partitions",
                        TIMEOUT,
                        () -> first.assigned().size() == PARTITIONS / 2
                                && second.assigned().size() == PARTITIONS / 2);
                NodeProcess coordinator =
                        cluster.node(describe(group).coordinator().id());
                Set<String> written = writeAndKill(topic, coordinator, List.of(first, second));
                Await.until("all records are read", TIMEOUT, () -> {
                    Set<String> read = new HashSet<>(first.read());
                    read.addAll(second.read());
                    return read.containsAll(written);
                });
                Await.until(
                        "a live broker is the coordinator",
                        TIMEOUT,
                        () -> describe(group).coordinator().id() != coordinator.id());
                checkCommits(group, first);
                checkCommits(group, second);
                assertNull(first.failure());
                assertNull(second.failure());
                coordinator.start();
                cluster.awaitWhole();
                checkCommits(group, first);
                checkCommits(group, second);
            }
        }
    }

    private ConsumerGroupDescription describe(String group) throws Exception {
        return cluster.admin()
                .describeConsumerGroups(List.of(group))
                .describedGroups()
                .values()
                .iterator()
                .next()
                .get();
    }

    /** Returns the acknowledged values. */
    private Set<String> writeAndKill(String topic, NodeProcess victim, List<CommittingMember> members) {
        Set<String> written = ConcurrentHashMap.newKeySet();
        try (var producer =
                new KafkaProducer<>(cluster.client(Map.of()), new StringSerializer(), new StringSerializer())) {
            var rounds = new AtomicInteger();
            Runnable writeRound = () -> {
                int round = rounds.getAndIncrement();
                for (int partition = 0; partition < PARTITIONS; partition++) {
                    String value = partition + "-" + round;
                    var _ = producer.send(new ProducerRecord<>(topic, partition, null, value), (_, failure) -> {
                        if (failure == null) {
                            written.add(value);
                        }
                    });
                }
            };
            writeUntilCommitted(writeRound, members, ROUNDS);
            victim.kill();
            writeUntilCommitted(writeRound, members, rounds.get() + ROUNDS);
        }
        assertTrue(written.size() > 100, () -> "only " + written.size() + " were acknowledged");
        return written;
    }

    private static void writeUntilCommitted(Runnable writeRound, List<CommittingMember> members, long offset) {
        Await.until("every member has committed its partitions up to offset " + offset, TIMEOUT, () -> {
            writeRound.run();
            return members.stream().allMatch(member -> hasCommitted(member, offset));
        });
    }

    private static boolean hasCommitted(CommittingMember member, long offset) {
        return member.acknowledged().values().stream()
                        .filter(committed -> committed >= offset)
                        .count()
                >= PARTITIONS / 2;
    }

    private void checkCommits(String group, CommittingMember member) throws Exception {
        Map<TopicPartition, Long> acknowledged = Map.copyOf(member.acknowledged());
        Map<TopicPartition, OffsetAndMetadata> committed = cluster.admin()
                .listConsumerGroupOffsets(group)
                .partitionsToOffsetAndMetadata()
                .get();
        assertTrue(!acknowledged.isEmpty(), "nothing was committed");
        acknowledged.forEach((partition, offset) -> {
            long found =
                    committed.containsKey(partition) ? committed.get(partition).offset() : -1;
            assertTrue(
                    found >= offset,
                    () -> partition + " is committed at " + found + ", but the coordinator acknowledged " + offset);
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void apacheFormattersReadOurOffsetsTopic(String protocol) throws Exception {
        String topic = "kept-" + protocol;
        String group = "keepers-" + protocol;
        cluster.createTopic(topic, 1, 3, Map.of());
        Tools.of(cluster)
                .consoleProducer("--topic", topic)
                .input(lines(25))
                .run()
                .ok();
        String read = Tools.of(cluster)
                .consoleConsumer(
                        "--topic",
                        topic,
                        "--group",
                        group,
                        "--from-beginning",
                        "--max-messages",
                        "25",
                        "--timeout-ms",
                        "60000",
                        "--consumer-property",
                        "group.protocol=" + protocol)
                .run()
                .ok();
        assertEquals(25, read.lines().filter(l -> l.startsWith("line")).count(), read);
        String offsets = formatOffsetsTopic(group, "OffsetsMessageFormatter");
        assertTrue(
                offsets.lines()
                        .anyMatch(l -> l.contains("\"group\":\"" + group + "\"")
                                && l.contains("\"topic\":\"" + topic + "\"")
                                && l.contains("\"offset\":25")),
                offsets);
        if (protocol.equals("classic")) {
            String groups = formatOffsetsTopic(group, "GroupMetadataMessageFormatter");
            assertTrue(
                    groups.lines()
                            .anyMatch(l ->
                                    l.contains("\"group\":\"" + group + "\"") && l.contains("\"protocol\":\"range\"")),
                    groups);
        }
    }

    private static String lines(int count) {
        return IntStream.range(0, count).mapToObj(i -> "line " + i + "\n").collect(Collectors.joining());
    }

    /** Returns the group's partition of {@code __consumer_offsets} as the formatter prints it. */
    private String formatOffsetsTopic(String group, String formatter) throws Exception {
        var partition = new TopicPartition("__consumer_offsets", Utils.abs(group.hashCode()) % OFFSETS_PARTITIONS);
        long records = cluster.admin()
                .listOffsets(Map.of(partition, OffsetSpec.latest()))
                .partitionResult(partition)
                .get()
                .offset();
        return apache(
                        "consumer.ConsoleConsumer",
                        "--topic",
                        partition.topic(),
                        "--partition",
                        Integer.toString(partition.partition()),
                        "--offset",
                        "earliest",
                        "--max-messages",
                        Long.toString(records),
                        "--formatter",
                        "org.apache.kafka.tools.consumer." + formatter)
                .run()
                .out();
    }

    @Test
    void apachesConsumerPerformanceSubscribesAndCounts() throws Exception {
        cluster.createTopic("perf", 4, 3, Map.of());
        apache(
                        "ProducerPerformance",
                        "--topic",
                        "perf",
                        "--num-records",
                        "20000",
                        "--record-size",
                        "100",
                        "--throughput",
                        "-1")
                .run()
                .ok();
        String measured = apache(
                        "ConsumerPerformance",
                        "--topic",
                        "perf",
                        "--group",
                        "perf",
                        "--num-records",
                        "20000",
                        "--timeout",
                        "60000",
                        "--hide-header")
                .run()
                .ok();
        String line = measured.strip().lines().toList().getLast();
        System.out.println("ConsumerPerformance: " + line);
        assertEquals("20000", line.split(", *")[4], measured);
    }

    @Test
    void clientsMayNotProduceToInternalTopics() throws Exception {
        var config = cluster.client(Map.of());
        // The first request for any group creates the topic.
        cluster.admin().listConsumerGroupOffsets("g").all().get();
        try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            var failure = assertThrows(
                    ExecutionException.class,
                    () -> producer.send(new ProducerRecord<>("__consumer_offsets", 0, "k", "v"))
                            .get());
            assertTrue(String.valueOf(failure.getCause()).contains("InvalidTopicException"), failure::toString);
        }
    }

    private Command apache(String simpleName, String... args) {
        String[] all = Arrays.copyOf(args, args.length + 2);
        all[args.length] = "--bootstrap-server";
        all[args.length + 1] = cluster.bootstrap();
        return Command.apacheTool(simpleName, all);
    }
}
