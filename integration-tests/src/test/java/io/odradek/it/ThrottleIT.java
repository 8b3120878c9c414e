package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.cluster.Tools;
import io.odradek.it.oracle.SteadyProducer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs a throttled reassignment (KIP-73) with our own command. It stays below the throttle rate, other topics are
 * served meanwhile, the limit can be raised while it runs, and {@code --verify} removes the limit.
 * {@code ThrottledReplicationTest} checks the exact rate and the other topics' latency, in virtual time.
 */
@ExtendWith(LogTails.class)
@SideBySide
final class ThrottleIT {
    private static final String HEAVY = "heavy";
    private static final String STEADY = "steady";
    private static final int PARTITIONS = 4;
    private static final int RECORD_BYTES = 50_000;
    private static final int RECORDS = 480;

    /** At this rate the reassignment would take 4 times {@link #TIMEOUT}. */
    private static final long RATE = 100_000;

    private static final long RAISED = 60_000_000;

    /** One second of unused quota, and a batch for each partition. */
    private static final long BURST_BYTES = RATE + PARTITIONS * RECORD_BYTES;

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir
    private Path files;

    @Test
    void reassignmentHonoursItsThrottleAndDoesNotDisturbOtherTopics() throws Exception {
        try (var cluster = ProcessCluster.start(LongTimeouts.of(ClusterSpec.combined("throttle", 3)))) {
            List<Integer> ids = cluster.brokers().stream().map(n -> n.id()).toList();
            int from = ids.get(0);
            int to = ids.get(1);
            cluster.admin()
                    .createTopics(List.of(new NewTopic(
                            HEAVY,
                            IntStream.range(0, PARTITIONS)
                                    .boxed()
                                    .collect(Collectors.toMap(p -> p, _ -> List.of(from))))))
                    .all()
                    .get();
            cluster.createTopic(STEADY, 3, 3, Map.of("min.insync.replicas", "2"));
            fill(cluster);
            Path plan = plan(to);
            try (var producer = new SteadyProducer(cluster.client(LongTimeouts.CLIENT), STEADY, 3, 50, 200);
                    var consumer = consumer(cluster)) {
                long startNanos = System.nanoTime();
                String started = reassign(cluster, plan, "--execute", "--throttle", "" + RATE);
                assertTrue(started.contains("limit was set to " + RATE + " B/s"), started);
                Await.until("two bursts are copied", TIMEOUT, () -> {
                    long copied = copied(cluster, to);
                    long allowed = RATE * (System.nanoTime() - startNanos) / 1_000_000_000 + BURST_BYTES;
                    assertTrue(copied <= allowed, () -> copied + " bytes were copied, but the limit allows " + allowed);
                    return copied > 2 * BURST_BYTES;
                });
                producer.awaitProgress(50, TIMEOUT);
                awaitNewRecords(consumer);
                assertTrue(isMoving(cluster), "the reassignment has already completed");
                assertEquals(4, throttled(cluster, from, HEAVY).size(), "number of throttle configs set");

                reassign(cluster, plan, "--execute", "--additional", "--throttle", "" + RAISED);
                Await.until("the reassignment completes", TIMEOUT, () -> !isMoving(cluster));
                producer.awaitProgress(10, TIMEOUT);
                producer.finish();
            }

            String verified = reassign(cluster, plan, "--verify");
            assertEquals(
                    PARTITIONS,
                    verified.lines().filter(l -> l.endsWith("is completed.")).count(),
                    verified);
            assertTrue(verified.contains("Clearing broker-level throttles"), verified);
            for (int id : ids) {
                assertEquals(Set.of(), throttled(cluster, id, HEAVY));
            }
        }
    }

    private static void fill(ProcessCluster cluster) {
        byte[] value = new byte[RECORD_BYTES];
        new Random(1).nextBytes(value);
        try (var producer = new KafkaProducer<>(
                cluster.client(Map.of("acks", "1")), new ByteArraySerializer(), new ByteArraySerializer())) {
            for (int i = 0; i < RECORDS; i++) {
                var _ = producer.send(new ProducerRecord<>(HEAVY, i % PARTITIONS, null, value));
            }
        }
    }

    private static KafkaConsumer<byte[], byte[]> consumer(ProcessCluster cluster) {
        var consumer =
                new KafkaConsumer<>(cluster.client(Map.of()), new ByteArrayDeserializer(), new ByteArrayDeserializer());
        List<TopicPartition> all = IntStream.range(0, 3)
                .mapToObj(p -> new TopicPartition(STEADY, p))
                .toList();
        consumer.assign(all);
        return consumer;
    }

    private static void awaitNewRecords(KafkaConsumer<byte[], byte[]> consumer) {
        Set<TopicPartition> waiting = new HashSet<>(consumer.assignment());
        consumer.seekToEnd(waiting);
        Await.until("a new record of every partition is read", TIMEOUT, () -> {
            waiting.removeAll(consumer.poll(Duration.ofMillis(100)).partitions());
            return waiting.isEmpty();
        });
    }

    private static long copied(ProcessCluster cluster, int broker) throws Exception {
        return cluster.admin().describeLogDirs(List.of(broker)).allDescriptions().get().values().stream()
                .flatMap(dirs -> dirs.values().stream())
                .flatMap(dir -> dir.replicaInfos().entrySet().stream())
                .filter(e -> e.getKey().topic().equals(HEAVY))
                .mapToLong(e -> e.getValue().size())
                .sum();
    }

    private static boolean isMoving(ProcessCluster cluster) throws Exception {
        return !cluster.admin()
                .listPartitionReassignments()
                .reassignments()
                .get()
                .isEmpty();
    }

    /** The throttling configs that are set for a broker or a topic. */
    private static Set<String> throttled(ProcessCluster cluster, int broker, String topic) throws Exception {
        var resources = List.of(
                new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(broker)),
                new ConfigResource(ConfigResource.Type.TOPIC, topic));
        return cluster.admin().describeConfigs(resources).all().get().values().stream()
                .flatMap(config -> config.entries().stream())
                .filter(e -> e.name().contains("replication.throttled"))
                .filter(e -> e.source() != ConfigEntry.ConfigSource.DEFAULT_CONFIG)
                .map(ConfigEntry::name)
                .collect(Collectors.toSet());
    }

    private Path plan(int to) throws Exception {
        String entries = String.join(
                ",",
                IntStream.range(0, PARTITIONS)
                        .mapToObj(p -> "{\"topic\":\"%s\",\"partition\":%d,\"replicas\":[%d]}".formatted(HEAVY, p, to))
                        .toList());
        return Files.writeString(files.resolve("plan.json"), "{\"version\":1,\"partitions\":[" + entries + "]}");
    }

    private static String reassign(ProcessCluster cluster, Path plan, String... args) {
        String[] all = new String[args.length + 2];
        System.arraycopy(args, 0, all, 0, args.length);
        all[args.length] = "--reassignment-json-file";
        all[args.length + 1] = plan.toString();
        return Tools.of(cluster)
                .command("kafka-reassign-partitions.sh", all)
                .run()
                .ok();
    }
}
