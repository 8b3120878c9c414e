package io.odradek.benchmarks.load;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.ByteBufferDeserializer;

/**
 * A producer and a consumer for one partition that stay connected, so that a 1 s load measures record handling and not
 * client startup. Confined to the benchmark's thread.
 */
public final class WarmClients implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final TopicPartition partition;
    private final KafkaProducer<byte[], byte[]> producer;
    private final KafkaConsumer<ByteBuffer, ByteBuffer> consumer;
    private long end;

    public WarmClients(Properties settings, String topic) {
        partition = new TopicPartition(topic, 0);
        producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
        consumer = new KafkaConsumer<>(settings, new ByteBufferDeserializer(), new ByteBufferDeserializer());
        consumer.assign(List.of(partition));
    }

    /** Writes without throttling, and returns when all records are acknowledged. */
    public void write(int records, int recordBytes) throws ExecutionException, InterruptedException {
        byte[] value = new byte[recordBytes];
        List<Future<RecordMetadata>> sent = new ArrayList<>(records);
        for (int i = 0; i < records; i++) {
            sent.add(producer.send(new ProducerRecord<>(partition.topic(), value)));
        }
        producer.flush();
        for (Future<RecordMetadata> record : sent) {
            end = record.get().offset() + 1;
        }
    }

    /** Reads the given number of records, ending with the last one that {@link #write} wrote. */
    public void read(int records) {
        consumer.seek(partition, end - records);
        while (consumer.position(partition) < end) {
            if (consumer.poll(TIMEOUT).isEmpty()) {
                throw new IllegalStateException("Received no record from " + partition + " for 1 minute");
            }
        }
    }

    @Override
    public void close() {
        producer.close();
        consumer.close();
    }
}
