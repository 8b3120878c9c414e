package io.odradek.benchmarks.settings;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Apache Kafka's producer and consumer, in this process. */
record JavaClients(String bootstrap) {
    private static final Duration POLL_TIMEOUT = Duration.ofSeconds(15);

    /** The keys are the values' indexes. Returns the distinct errors. */
    Set<String> produce(String topic, List<String> values, Map<String, String> settings) {
        Set<String> errors = new ConcurrentSkipListSet<>();
        boolean transactional = settings.containsKey("transactional.id");
        try (var producer = new KafkaProducer<>(config(settings), new StringSerializer(), new StringSerializer())) {
            if (transactional) {
                producer.initTransactions();
                producer.beginTransaction();
            }
            for (int i = 0; i < values.size(); i++) {
                var _ = producer.send(new ProducerRecord<>(topic, Integer.toString(i), values.get(i)), (_, failure) -> {
                    if (failure != null) {
                        errors.add(failure.getClass().getSimpleName());
                    }
                });
            }
            if (transactional) {
                producer.commitTransaction();
            }
        } catch (KafkaException e) {
            errors.add(e.getClass().getSimpleName());
        }
        return errors;
    }

    /** Reads until it has at least {@code count} records, or gets no more. A group starts at the beginning. */
    RecordDigest consume(Map<TopicPartition, Long> from, int count, Map<String, String> settings) {
        var digest = new RecordDigest();
        try (var consumer = consumer(settings)) {
            if (settings.containsKey("group.id")) {
                consumer.subscribe(from.keySet().stream()
                        .map(TopicPartition::topic)
                        .distinct()
                        .toList());
            } else {
                consumer.assign(from.keySet());
                from.forEach(consumer::seek);
            }
            while (digest.count() < count) {
                var records = consumer.poll(POLL_TIMEOUT);
                if (records.nextOffsets().isEmpty()) {
                    break;
                }
                records.forEach(record -> digest.add(record.partition(), record.key(), record.value()));
            }
            // At Apache Kafka, a close would wait for the last fetch, and that time would hide a slower read here.
            consumer.close(CloseOptions.timeout(Duration.ZERO));
        }
        return digest;
    }

    Map<TopicPartition, Long> endOffsets(String topic) {
        try (var consumer = consumer(Map.of())) {
            return consumer.endOffsets(consumer.partitionsFor(topic).stream()
                    .map(it -> new TopicPartition(topic, it.partition()))
                    .toList());
        }
    }

    private KafkaConsumer<String, String> consumer(Map<String, String> settings) {
        Map<String, Object> config = config(settings);
        config.put("auto.offset.reset", "earliest");
        return new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
    }

    private Map<String, Object> config(Map<String, String> settings) {
        Map<String, Object> config = new HashMap<>(settings);
        config.put("bootstrap.servers", bootstrap);
        return config;
    }
}
