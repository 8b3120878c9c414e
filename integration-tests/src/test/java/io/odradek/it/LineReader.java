package io.odradek.it;

import io.odradek.it.cluster.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Reads a single-partition topic from its beginning as lines of text. */
final class LineReader implements AutoCloseable {
    private final KafkaConsumer<String, String> consumer;
    private final List<String> read = new ArrayList<>();

    LineReader(Map<String, Object> settings, String topic) {
        consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        List<TopicPartition> partition = List.of(new TopicPartition(topic, 0));
        consumer.assign(partition);
        consumer.seekToBeginning(partition);
    }

    /** Waits until at least {@code count} lines have been read, and returns all of them. */
    List<String> await(int count, Duration timeout) {
        Await.until(count + " lines", timeout, () -> {
            consumer.poll(Duration.ofMillis(100)).forEach(record -> read.add(record.value()));
            return read.size() >= count;
        });
        return List.copyOf(read);
    }

    @Override
    public void close() {
        consumer.close();
    }
}
