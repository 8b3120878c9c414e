package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.ProcessCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidCommitOffsetSizeException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Clients that leak state get errors, and the nodes stay up. */
@ExtendWith(LogTails.class)
@SideBySide
final class HeapLimitsIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int PARTITIONS = 10;
    private static final int JOBS = 2_000;

    /** Each job commits 40 KB; all jobs together commit twice the heap size. */
    private static boolean commit(ProcessCluster cluster, String group) throws InterruptedException {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        for (int p = 0; p < PARTITIONS; p++) {
            offsets.put(new TopicPartition("t", p), new OffsetAndMetadata(1, "x".repeat(4_000)));
        }
        try {
            cluster.admin().alterConsumerGroupOffsets(group, offsets).all().get();
            return true;
        } catch (ExecutionException e) {
            assertInstanceOf(InvalidCommitOffsetSizeException.class, e.getCause());
            return false;
        }
    }

    @Test
    void aNewGroupIdForEachJobCannotFillTheHeap() throws Exception {
        var spec = ClusterSpec.separate("heap-groups", 2, 1)
                .withoutJvmReuse()
                .with("offsets.topic.replication.factor", "2")
                .with("min.insync.replicas", "1")
                .withEnvironment("KAFKA_HEAP_OPTS", "-Xmx40m");
        try (var cluster = ProcessCluster.start(spec)) {
            cluster.createTopic("t", PARTITIONS, 2, Map.of());
            List<String> stored = new ArrayList<>();
            for (int job = 0; job < JOBS && job - stored.size() < 100; job++) {
                if (commit(cluster, "job-" + job)) {
                    stored.add("job-" + job);
                }
            }
            cluster.node(1).awaitLog("group.coordinator.state.max.bytes");
            // Makes the log that the coordinator must load larger than the heap.
            for (int i = 0; i < JOBS / 2; i++) {
                assertTrue(commit(cluster, stored.get(i % stored.size())));
            }

            cluster.node(2).stop(TIMEOUT);
            cluster.node(1).kill();
            cluster.node(1).start();
            for (String group : stored) {
                assertEquals(
                        PARTITIONS,
                        cluster.admin()
                                .listConsumerGroupOffsets(group)
                                .partitionsToOffsetAndMetadata()
                                .get()
                                .size());
                assertTrue(commit(cluster, group));
            }
            // The remaining budgets of both brokers may add up to room for one more group.
            assertFalse(commit(cluster, "next-1") && commit(cluster, "next-2"));
            cluster.admin().deleteConsumerGroups(stored).all().get();
            assertTrue(commit(cluster, "next-2"));
            assertLimitExceeded(
                    "max.broker.partitions",
                    cluster.admin()
                            .createTopics(List.of(new NewTopic("large", 9_000, (short) 1)))
                            .all());
        }
    }

    @Test
    void newProducersWaitAndOtherClientsGetAnErrorAtTheirLimits() throws Exception {
        var spec = ClusterSpec.combined("heap-producers", 1)
                .withoutJvmReuse()
                .with("producer.state.max.bytes", "100")
                .with("transaction.coordinator.state.max.bytes", "1")
                .with("share.coordinator.state.max.bytes", "1")
                .with("log.initial.task.delay.ms", "200")
                .with("log.retention.check.interval.ms", "200");
        try (var cluster = ProcessCluster.start(spec);
                var existing = producer(cluster, Map.of());
                var redeployed = producer(cluster, Map.of());
                var transactional = producer(cluster, Map.of("transactional.id", "job"));
                var worker = new KafkaShareConsumer<>(
                        cluster.client(Map.of("group.id", "workers")),
                        new StringDeserializer(),
                        new StringDeserializer())) {
            cluster.createTopic("t", 1, 1, Map.of());
            var record = new ProducerRecord<String, String>("t", "value");
            existing.send(record).get();
            // Leaves the broker time to find that it may forget nobody.
            for (int i = 0; i < 10; i++) {
                existing.send(record).get();
            }
            var waiting = redeployed.send(record);
            cluster.node(1).awaitLog("Refused a new producer id");
            long last = existing.send(record).get().offset();
            assertFalse(waiting.isDone());
            assertEquals(1, producerCount(cluster));
            var expiry = new AlterConfigOp(new ConfigEntry("producer.id.expiration.ms", "1"), AlterConfigOp.OpType.SET);
            cluster.admin()
                    .incrementalAlterConfigs(
                            Map.of(new ConfigResource(ConfigResource.Type.BROKER, ""), List.of(expiry)))
                    .all()
                    .get();
            assertEquals(last + 1, waiting.get().offset());
            Await.until("expiry frees memory", TIMEOUT, () -> producerCount(cluster) == 0);

            assertThrows(RuntimeException.class, transactional::initTransactions);
            cluster.node(1).awaitLog("transaction.coordinator.state.max.bytes");
            worker.subscribe(List.of("t"));
            assertThrows(RuntimeException.class, () -> worker.poll(TIMEOUT));
            cluster.node(1).awaitLog("share.coordinator.state.max.bytes");
        }
    }

    private static int producerCount(ProcessCluster cluster) throws Exception {
        var partition = new TopicPartition("t", 0);
        return cluster.admin()
                .describeProducers(List.of(partition))
                .partitionResult(partition)
                .get()
                .activeProducers()
                .size();
    }

    private static KafkaProducer<String, String> producer(ProcessCluster cluster, Map<String, String> configs) {
        return new KafkaProducer<>(cluster.client(configs), new StringSerializer(), new StringSerializer());
    }

    private static void assertLimitExceeded(String setting, Future<?> result) {
        var error = assertInstanceOf(
                PolicyViolationException.class,
                assertThrows(ExecutionException.class, result::get).getCause());
        assertTrue(error.toString().contains(setting), error::toString);
    }
}
