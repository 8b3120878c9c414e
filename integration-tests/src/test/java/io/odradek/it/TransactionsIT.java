package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidProducerEpochException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.IntegerDeserializer;
import org.apache.kafka.common.serialization.IntegerSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests exactly-once read-process-write. Two copiers commit their offsets in their transactions while each node, with
 * its leaders and coordinators, is killed once with kill -9.
 */
@ExtendWith(LogTails.class)
@TestInstance(Lifecycle.PER_CLASS)
@SideBySide
@Smoke
final class TransactionsIT {
    private static final int RECORDS = 12_000;
    private static final int KEYS = 50;
    private static final int PARTITIONS = 3;
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final ProcessCluster cluster =
            ProcessCluster.start(ClusterSpec.combined("transactions", 3).withFastCoordinators());
    private final AtomicInteger copied = new AtomicInteger();

    @AfterAll
    void stop() {
        cluster.close();
    }

    @Test
    void everyRecordIsCopiedOnceThoughNodesDie() throws Exception {
        Map<String, String> safe = Map.of("min.insync.replicas", "2");
        cluster.createTopic("wool", PARTITIONS, 3, safe);
        cluster.createTopic("yarn", PARTITIONS, 3, safe);
        try (var producer =
                new KafkaProducer<>(cluster.client(Map.of()), new IntegerSerializer(), new IntegerSerializer())) {
            for (int i = 0; i < RECORDS; i++) {
                var _ = producer.send(new ProducerRecord<>("wool", i % KEYS, i));
            }
        }
        List<Thread> copiers = List.of(copier("a"), copier("b"));
        for (NodeProcess node : cluster.nodes()) {
            int before = copied.get();
            Await.until("some records are copied", TIMEOUT, () -> copied.get() >= Math.min(RECORDS, before + 1500));
            node.kill();
            Await.until(
                    "copying continues on the other nodes",
                    TIMEOUT,
                    () -> copied.get() >= Math.min(RECORDS, before + 2500));
            node.start();
            cluster.awaitInSync("yarn", 3, TIMEOUT);
        }
        Await.until("all records are copied", TIMEOUT, () -> copied.get() >= RECORDS);
        for (Thread copier : copiers) {
            copier.join();
        }
        Map<Integer, List<Integer>> expected = new TreeMap<>();
        for (int i = 0; i < RECORDS; i++) {
            expected.computeIfAbsent(i % KEYS, _ -> new ArrayList<>()).add(i);
        }
        assertEquals(expected, committed());
    }

    /** Batches that arrive while a transaction's first batch is being verified wait behind it and are not rejected. */
    @Test
    void largeTransactionsBeginWithoutRetries() throws Exception {
        cluster.createTopic("bales", PARTITIONS, 3, Map.of());
        Map<String, Object> settings = cluster.client(Map.of("transactional.id", "baler", "linger.ms", 0));
        try (var producer = new KafkaProducer<>(settings, new IntegerSerializer(), new ByteArraySerializer())) {
            producer.initTransactions();
            double retriesOfFirst = 0;
            for (int transaction = 0; transaction < 10; transaction++) {
                producer.beginTransaction();
                for (int i = 0; i < 200; i++) {
                    var _ = producer.send(new ProducerRecord<>("bales", i, new byte[1000]));
                }
                producer.commitTransaction();
                if (transaction == 0) { // A new topic's leaders may not be known yet.
                    retriesOfFirst = retries(producer);
                }
            }
            assertEquals(retriesOfFirst, retries(producer));
        }
    }

    @Test
    void aRecreatedTopicDoesNotInheritTheOffsetOfAnOpenTransaction() throws Exception {
        var partition = new TopicPartition("flax", 0);
        cluster.createTopic("flax", 1, 3, Map.of());
        Map<String, Object> settings = cluster.client(Map.of("transactional.id", "spinner"));
        try (var producer = new KafkaProducer<>(settings, new IntegerSerializer(), new ByteArraySerializer());
                var consumer = new KafkaConsumer<>(
                        cluster.client(Map.of("group.id", "spinners")),
                        new IntegerDeserializer(),
                        new IntegerDeserializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.sendOffsetsToTransaction(Map.of(partition, new OffsetAndMetadata(500)), consumer.groupMetadata());
            cluster.admin().deleteTopics(List.of("flax")).all().get();
            cluster.createTopic("flax", 1, 3, Map.of());
            producer.commitTransaction();

            assertNull(consumer.committed(Set.of(partition)).get(partition));
            var listed = cluster.admin().listConsumerGroupOffsets("spinners");
            assertEquals(Map.of(), listed.partitionsToOffsetAndMetadata().get());
        }
    }

    private static double retries(KafkaProducer<?, ?> producer) {
        return producer.metrics().values().stream()
                .filter(metric -> metric.metricName().name().equals("record-retry-total")
                        && metric.metricName().group().equals("producer-metrics"))
                .mapToDouble(metric -> (double) metric.metricValue())
                .sum();
    }

    private Thread copier(String name) {
        return Thread.ofPlatform().name("copier " + name).start(() -> {
            while (copied.get() < RECORDS) {
                try {
                    copy(name);
                } catch (KafkaException e) {
                    System.out.println("  copier " + name + " restarts after " + e);
                }
            }
        });
    }

    private void copy(String name) {
        Map<String, Object> writing =
                cluster.client(Map.of("transactional.id", name, "transaction.timeout.ms", 10_000));
        Map<String, Object> reading = cluster.client(Map.of(
                "group.id", "copiers",
                "enable.auto.commit", false,
                "isolation.level", "read_committed",
                "auto.offset.reset", "earliest",
                "max.poll.records", 100));
        try (var producer = new KafkaProducer<>(writing, new IntegerSerializer(), new IntegerSerializer());
                var consumer = new KafkaConsumer<>(reading, new IntegerDeserializer(), new IntegerDeserializer())) {
            producer.initTransactions();
            consumer.subscribe(List.of("wool"));
            while (copied.get() < RECORDS) {
                ConsumerRecords<Integer, Integer> records = consumer.poll(Duration.ofMillis(200));
                if (!records.isEmpty()) {
                    copy(records, consumer, producer);
                }
            }
        }
    }

    private void copy(
            ConsumerRecords<Integer, Integer> records,
            KafkaConsumer<Integer, Integer> consumer,
            KafkaProducer<Integer, Integer> producer) {
        try {
            producer.beginTransaction();
            Map<TopicPartition, OffsetAndMetadata> positions = new HashMap<>();
            for (ConsumerRecord<Integer, Integer> record : records) {
                var _ = producer.send(new ProducerRecord<>("yarn", record.key(), record.value()));
                positions.put(
                        new TopicPartition(record.topic(), record.partition()),
                        new OffsetAndMetadata(record.offset() + 1));
            }
            producer.sendOffsetsToTransaction(positions, consumer.groupMetadata());
            producer.commitTransaction();
            copied.addAndGet(records.count());
        } catch (ProducerFencedException | InvalidProducerEpochException e) {
            throw e;
        } catch (KafkaException e) {
            producer.abortTransaction();
            Map<TopicPartition, OffsetAndMetadata> committed = consumer.committed(consumer.assignment());
            for (TopicPartition partition : consumer.assignment()) {
                OffsetAndMetadata position = committed.get(partition);
                consumer.seek(partition, position == null ? 0 : position.offset());
            }
        }
    }

    private Map<Integer, List<Integer>> committed() {
        Map<Integer, List<Integer>> read = new TreeMap<>();
        Map<String, Object> reading = cluster.client(Map.of("isolation.level", "read_committed"));
        try (var consumer = new KafkaConsumer<>(reading, new IntegerDeserializer(), new IntegerDeserializer())) {
            List<TopicPartition> all = new ArrayList<>();
            for (int i = 0; i < PARTITIONS; i++) {
                all.add(new TopicPartition("yarn", i));
            }
            consumer.assign(all);
            consumer.seekToBeginning(all);
            Await.until("all records are read", TIMEOUT, () -> {
                consumer.poll(Duration.ofMillis(100))
                        .forEach(record -> read.computeIfAbsent(record.key(), _ -> new ArrayList<>())
                                .add(record.value()));
                return consumer.endOffsets(all).entrySet().stream()
                        .allMatch(end -> consumer.position(end.getKey()) >= end.getValue());
            });
        }
        assertTrue(!read.isEmpty(), "nothing was committed");
        return read;
    }
}
