package io.odradek.it.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.oracle.SteadyProducer;
import io.odradek.it.oracle.TopicReader;
import io.odradek.it.oracle.Verdict;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Clients that keep running through a recovery: a steady producer, a transactional one, and a consumer group. */
final class DrillClients implements AutoCloseable {
    static final Map<String, String> LONG_RETENTION = Map.of("retention.ms", "86400000");

    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final int PARTITIONS = 3;
    private static final String LEDGER = "ledger";

    private final ProcessCluster cluster;
    private final SteadyProducer steady;
    private final KafkaProducer<String, String> transactional;
    private final List<String> committed = new ArrayList<>();

    DrillClients(ProcessCluster cluster) throws Exception {
        this.cluster = cluster;
        cluster.createTopic("spool", PARTITIONS, 3, LONG_RETENTION);
        cluster.createTopic(LEDGER, 1, 3, LONG_RETENTION);
        this.steady = new SteadyProducer(
                cluster.client(Map.of("delivery.timeout.ms", "600000", "reconnect.backoff.max.ms", "300")),
                "spool",
                PARTITIONS,
                20,
                100);
        this.transactional = new KafkaProducer<>(
                cluster.client(Map.of(
                        "transactional.id", "teller",
                        "transaction.timeout.ms", "600000",
                        "reconnect.backoff.max.ms", "300")),
                new StringSerializer(),
                new StringSerializer());
        transactional.initTransactions();
    }

    /** Aborts a transaction, commits one with the group's offset, and leaves a third open. */
    void beforeLoss() throws Exception {
        begin("aborted");
        transactional.abortTransaction();
        begin("committed " + committed.size());
        commit("committed " + committed.size());
        long next = begin("open " + committed.size());
        cluster.admin()
                .alterConsumerGroupOffsets(
                        "readers", Map.of(new TopicPartition(LEDGER, 0), new OffsetAndMetadata(next)))
                .all()
                .get();
        awaitWrites();
    }

    private long begin(String value) throws Exception {
        transactional.beginTransaction();
        return transactional.send(new ProducerRecord<>(LEDGER, value)).get().offset();
    }

    private void commit(String value) {
        transactional.commitTransaction();
        committed.add(value);
    }

    private void awaitWrites() {
        long before = steady.acknowledged();
        Await.until("records are acknowledged", TIMEOUT, () -> steady.acknowledged() > before + 10);
    }

    /** Commits the open transaction, and checks that the group resumes at its record. */
    void afterRecovery() {
        awaitWrites();
        String open = "open " + committed.size();
        commit(open);
        Map<String, Object> settings = cluster.client(Map.of(
                "group.id", "readers",
                "auto.offset.reset", "none",
                "enable.auto.commit", "false",
                "fetch.max.wait.ms", "20",
                "isolation.level", "read_committed"));
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(LEDGER));
            String first = Await.value("the group resumes", TIMEOUT, () -> {
                var records = consumer.poll(Duration.ofMillis(100)).iterator();
                return records.hasNext() ? Optional.of(records.next().value()) : Optional.empty();
            });
            assertEquals(open, first);
        }
    }

    /** Stops the steady producer, and reads everything back. */
    void verify() {
        var results = steady.finish();
        Verdict verdict = Verdict.of(results, TopicReader.readAll(cluster.client(Map.of()), "spool", PARTITIONS));
        System.out.println(verdict);
        assertTrue(verdict.clean() && verdict.acknowledged() == verdict.read(), verdict::toString);
        assertEquals(committed, values(cluster, LEDGER));
    }

    static void write(ProcessCluster cluster, String topic, String value) throws Exception {
        try (var producer =
                new KafkaProducer<>(cluster.client(Map.of()), new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>(topic, value)).get();
        }
    }

    /** The committed records of a topic with one partition. */
    static List<String> values(ProcessCluster cluster, String topic) {
        return TopicReader.readAll(cluster.client(Map.of("isolation.level", "read_committed")), topic, 1)
                .getFirst()
                .stream()
                .map(record -> new String(record.value(), StandardCharsets.UTF_8))
                .toList();
    }

    @Override
    public void close() {
        transactional.close(Duration.ZERO);
        // After a failure the cluster may be down, and an interrupt ends the wait for outstanding responses.
        Thread.currentThread().interrupt();
        try {
            steady.close();
        } catch (InterruptException e) {
            // The producer was closed by force.
        } finally {
            var _ = Thread.interrupted();
        }
    }
}
