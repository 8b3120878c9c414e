package io.odradek.it;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * A standalone program that runs on any kafka-clients version from 0.8.2 (producer) or 0.9 (consumer). It uses only the
 * API that all versions share, and reflection where signatures differ.
 *
 * <p>{@code produce BOOTSTRAP TOPIC PARTITION CODEC ACKS COUNT PAUSE_MS} writes {@code CODEC-0}, {@code CODEC-1}, ...
 * and prints the offset of each record. {@code consume BOOTSTRAP TOPIC PARTITION FROM COUNT} prints the offset,
 * timestamp (or -1) and value of each record. {@code watch}, with the same arguments, prints the offset and the arrival
 * time.
 */
final class OldClient {
    private static final long DEADLINE_NANOS = 40_000_000_000L;
    private static final String STRINGS = "org.apache.kafka.common.serialization.String";

    public static void main(String[] args) throws Exception {
        TopicPartition partition = new TopicPartition(args[2], Integer.parseInt(args[3]));
        switch (args[0]) {
            case "produce" ->
                produce(args[1], partition, args[4], args[5], Integer.parseInt(args[6]), Integer.parseInt(args[7]));
            case "consume", "watch" ->
                consume(
                        args[1],
                        partition,
                        Long.parseLong(args[4]),
                        Integer.parseInt(args[5]),
                        args[0].equals("watch"));
            default -> throw new IllegalArgumentException(args[0]);
        }
    }

    private static void produce(
            String bootstrap, TopicPartition partition, String codec, String acks, int count, int pauseMs)
            throws InterruptedException, ExecutionException {
        Properties settings = new Properties();
        settings.put("bootstrap.servers", bootstrap);
        // Each version counts its default ids from 1, and equal ids collide in the JVM's MBean server.
        settings.put("client.id", "producer-" + partition);
        settings.put("acks", acks);
        settings.put("compression.type", codec);
        settings.put("retries", "100");
        settings.put("retry.backoff.ms", "100");
        settings.put("linger.ms", "20");
        settings.put("max.in.flight.requests.per.connection", "1");
        settings.put("key.serializer", STRINGS + "Serializer");
        settings.put("value.serializer", STRINGS + "Serializer");
        var pending = new ArrayDeque<Future<RecordMetadata>>();
        KafkaProducer<String, String> producer = new KafkaProducer<>(settings);
        for (int i = 0; i < count; i++) {
            String key = i % 3 == 0 ? null : "key-" + i;
            pending.add(producer.send(
                    new ProducerRecord<>(partition.topic(), partition.partition(), key, codec + "-" + i)));
            if (pauseMs > 0) {
                Thread.sleep(pauseMs);
            }
        }
        while (!pending.isEmpty()) {
            System.out.println(pending.remove().get().offset());
        }
        producer.close();
    }

    private static void consume(String bootstrap, TopicPartition partition, long from, int count, boolean watch)
            throws InvocationTargetException, IllegalAccessException {
        Properties settings = new Properties();
        settings.put("bootstrap.servers", bootstrap);
        settings.put("enable.auto.commit", "false");
        settings.put("check.crcs", "true");
        settings.put("auto.offset.reset", "none");
        settings.put("key.deserializer", STRINGS + "Deserializer");
        settings.put("value.deserializer", STRINGS + "Deserializer");
        KafkaConsumer<String, String> consumer = new KafkaConsumer<>(settings);
        method("assign").invoke(consumer, List.of(partition));
        consumer.seek(partition, from);
        Method poll = method("poll");
        long start = System.nanoTime();
        int seen = 0;
        while (seen < count) {
            if (System.nanoTime() - start > DEADLINE_NANOS) {
                throw new AssertionError("only " + seen + " of " + count + " records arrived");
            }
            for (Object one : (Iterable<?>) poll.invoke(consumer, 500L)) {
                ConsumerRecord<?, ?> record = (ConsumerRecord<?, ?>) one;
                System.out.println(record.offset() + " "
                        + (watch ? System.currentTimeMillis() : timestamp(record) + " " + record.value()));
                seen++;
            }
        }
        consumer.close();
    }

    /** Records have timestamps since 0.10. */
    private static Object timestamp(ConsumerRecord<?, ?> record) throws IllegalAccessException {
        try {
            return ConsumerRecord.class.getMethod("timestamp").invoke(record);
        } catch (NoSuchMethodException | InvocationTargetException e) {
            return -1L;
        }
    }

    private static Method method(String name) {
        for (Method method : KafkaConsumer.class.getMethods()) {
            if (method.getName().equals(name) && method.getParameterCount() == 1) {
                return method;
            }
        }
        throw new IllegalStateException("KafkaConsumer has no method " + name);
    }
}
