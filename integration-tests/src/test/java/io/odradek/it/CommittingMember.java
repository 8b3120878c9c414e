package io.odradek.it;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.jspecify.annotations.Nullable;

/**
 * A consumer group member on its own thread that commits after every non-empty poll, until {@link #close} is called.
 */
public final class CommittingMember implements AutoCloseable {
    private final Map<TopicPartition, Long> acknowledged = new ConcurrentHashMap<>();
    private final Set<String> read = ConcurrentHashMap.newKeySet();
    private final Thread thread;
    private volatile Set<TopicPartition> assigned = Set.of();
    private volatile boolean stopped;
    private volatile @Nullable Throwable failure;

    public CommittingMember(Map<String, Object> client, String group, String protocol, String topic) {
        Map<String, Object> config = new HashMap<>(client);
        config.put("group.id", group);
        config.put("group.protocol", protocol);
        config.put("auto.offset.reset", "earliest");
        config.put("enable.auto.commit", "false");
        config.put("key.deserializer", StringDeserializer.class);
        config.put("value.deserializer", StringDeserializer.class);
        thread = Thread.ofPlatform().name("member of " + group).start(() -> run(config, topic));
    }

    private void run(Map<String, Object> config, String topic) {
        try (var consumer = new KafkaConsumer<String, String>(config)) {
            consumer.subscribe(List.of(topic));
            while (!stopped) {
                ConsumerRecords<String, String> records = consumer.poll(Duration.ofMillis(100));
                assigned = Set.copyOf(consumer.assignment());
                if (records.isEmpty()) {
                    continue;
                }
                Map<TopicPartition, OffsetAndMetadata> next = new HashMap<>();
                for (ConsumerRecord<String, String> record : records) {
                    read.add(record.value());
                    next.put(
                            new TopicPartition(record.topic(), record.partition()),
                            new OffsetAndMetadata(record.offset() + 1));
                }
                commit(consumer, next);
            }
        } catch (Throwable e) {
            failure = e;
        }
    }

    private void commit(KafkaConsumer<String, String> consumer, Map<TopicPartition, OffsetAndMetadata> next) {
        try {
            consumer.commitSync(next);
        } catch (KafkaException e) {
            // The partitions were reassigned to another member, which continues from the committed offsets.
            return;
        }
        next.forEach((partition, to) -> acknowledged.merge(partition, to.offset(), Math::max));
    }

    Set<TopicPartition> assigned() {
        return assigned;
    }

    Set<String> read() {
        return read;
    }

    /** The highest offset per partition whose commit was acknowledged. */
    public Map<TopicPartition, Long> acknowledged() {
        return acknowledged;
    }

    public @Nullable Throwable failure() {
        return failure;
    }

    @Override
    public void close() {
        stopped = true;
        try {
            thread.join(Duration.ofSeconds(30));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
