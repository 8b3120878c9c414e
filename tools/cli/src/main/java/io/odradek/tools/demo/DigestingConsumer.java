package io.odradek.tools.demo;

import java.security.MessageDigest;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/**
 * Consumes the demo topic from the beginning while it is being written, and computes a SHA-256 digest of the values.
 * Returns the digest once it has all records, or fails if none arrives for a long time. Runs on its own thread.
 */
final class DigestingConsumer implements Callable<String> {

    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(60);

    private final Properties properties;
    private final TopicPartition partition;
    private final AtomicLong expected;
    private final AtomicLong read = new AtomicLong();

    /**
     * @param expected the total number of records; {@code Long.MAX_VALUE} until it is known
     */
    DigestingConsumer(Properties connection, TopicPartition partition, AtomicLong expected) {
        this.properties = new Properties();
        this.properties.putAll(connection);
        this.properties.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest");
        this.properties.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, "false");
        this.partition = partition;
        this.expected = expected;
    }

    long records() {
        return read.get();
    }

    @Override
    public String call() throws Exception {
        MessageDigest digest = MessageDigest.getInstance("SHA-256");
        try (KafkaConsumer<byte[], byte[]> consumer =
                new KafkaConsumer<>(properties, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            long lastRecordNanos = System.nanoTime();
            while (read.get() < expected.get()) {
                for (ConsumerRecord<byte[], byte[]> record : consumer.poll(Duration.ofMillis(200))) {
                    digest.update(record.value());
                    read.incrementAndGet();
                    lastRecordNanos = System.nanoTime();
                }
                if (System.nanoTime() - lastRecordNanos > IDLE_TIMEOUT.toNanos()) {
                    throw new IllegalStateException("consumed %d of %s records, then received none for %d s"
                            .formatted(read.get(), expected, IDLE_TIMEOUT.toSeconds()));
                }
            }
        }
        return HexFormat.of().formatHex(digest.digest());
    }
}
