package io.odradek.tools.balance;

import io.odradek.tools.balance.plan.BrokerModel;
import io.odradek.tools.balance.run.BalanceJournal;
import io.odradek.tools.balance.run.BalanceJournalLog;
import io.odradek.tools.cli.CommandException;
import io.odradek.tools.partitions.AdminResults;
import io.odradek.tools.state.ClusterReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jspecify.annotations.Nullable;

/**
 * Stores the balancer's journal in a compacted single-partition topic, which the first append creates. Confined to one
 * thread.
 */
final class BalanceJournalTopic implements BalanceJournalLog, AutoCloseable {
    private static final TopicPartition PARTITION = new TopicPartition(BalanceJournal.TOPIC, 0);
    private static final String MAX_ENTRY_BYTES = Integer.toString(8 << 20);
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(60);

    private final Admin admin;
    private final Map<String, Object> client;
    private @Nullable KafkaProducer<String, String> producer;
    private @Nullable KafkaConsumer<String, String> consumer;
    private final List<Entry> unread = new ArrayList<>();
    private long writtenEnd;

    BalanceJournalTopic(Admin admin, Map<String, Object> client) {
        this.admin = admin;
        this.client = client;
    }

    @Override
    public void append(Entry entry) {
        if (producer == null) {
            create();
            var overrides = Map.of(
                    "acks",
                    "all",
                    "enable.idempotence",
                    "true",
                    "linger.ms",
                    "0",
                    "compression.type",
                    "gzip",
                    "max.request.size",
                    MAX_ENTRY_BYTES);
            producer = new KafkaProducer<>(settings(overrides), new StringSerializer(), new StringSerializer());
        }
        writtenEnd =
                AdminResults.of(producer.send(new ProducerRecord<>(BalanceJournal.TOPIC, 0, entry.key(), entry.json())))
                                .offset()
                        + 1;
    }

    @Override
    public List<Entry> poll() {
        if (consumer == null) {
            if (producer == null && !exists()) {
                return List.of();
            }
            var overrides = Map.of(
                    "enable.auto.commit",
                    "false",
                    "auto.offset.reset",
                    "earliest",
                    "allow.auto.create.topics",
                    "false",
                    "fetch.max.wait.ms",
                    "0");
            consumer = new KafkaConsumer<>(settings(overrides), new StringDeserializer(), new StringDeserializer());
            consumer.assign(List.of(PARTITION));
        }
        long end = Math.max(writtenEnd, consumer.endOffsets(List.of(PARTITION)).getOrDefault(PARTITION, 0L));
        long deadline = System.nanoTime() + READ_TIMEOUT.toNanos();
        while (consumer.position(PARTITION) < end) {
            if (System.nanoTime() - deadline > 0) {
                throw new CommandException("Timed out reading topic %s to its end: check that it has a leader."
                        .formatted(BalanceJournal.TOPIC));
            }
            consumer.poll(Duration.ofMillis(200))
                    .forEach(r -> unread.add(new Entry(String.valueOf(r.key()), String.valueOf(r.value()))));
        }
        List<Entry> entries = List.copyOf(unread);
        unread.clear();
        return entries;
    }

    private boolean exists() {
        return !new ClusterReader(admin)
                .partitions(List.of(BalanceJournal.TOPIC))
                .isEmpty();
    }

    private void create() {
        if (exists()) {
            return;
        }
        // Count only brokers that are not being drained, and use no more replicas than other topics have, so that the
        // journal never keeps a cluster from shrinking.
        ClusterSnapshot snapshot = ClusterSnapshot.capture(admin);
        int maxReplicationFactor = snapshot.placements().values().stream()
                .mapToInt(p -> p.replicas().size())
                .max()
                .orElse(1);
        int replicas = Math.clamp(
                snapshot.brokers().stream().filter(BrokerModel::acceptsReplicas).count(),
                1,
                Math.min(3, maxReplicationFactor));
        var configs = Map.of(
                "cleanup.policy",
                "compact",
                "min.insync.replicas",
                replicas == 3 ? "2" : "1",
                "max.message.bytes",
                MAX_ENTRY_BYTES,
                "segment.bytes",
                MAX_ENTRY_BYTES,
                "min.compaction.lag.ms",
                "3600000");
        try {
            AdminResults.of(admin.createTopics(
                            List.of(new NewTopic(BalanceJournal.TOPIC, 1, (short) replicas).configs(configs)))
                    .all());
        } catch (TopicExistsException _) {
            // Another balancer created the topic first; the lease decides which of the two runs.
        }
    }

    private Map<String, Object> settings(Map<String, String> overrides) {
        Map<String, Object> all = new HashMap<>(client);
        all.keySet().removeAll(Set.of("group.id", "transactional.id", "retries"));
        all.putAll(overrides);
        return all;
    }

    @Override
    public void close() {
        if (producer != null) {
            producer.close(Duration.ofSeconds(1));
        }
        if (consumer != null) {
            consumer.close(CloseOptions.timeout(Duration.ofSeconds(1)));
        }
    }
}
