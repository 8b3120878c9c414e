package io.odradek.it.explain;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.cluster.Await;
import io.odradek.tools.cli.Launcher;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Kafka producers and consumers that run until the current scenario ends. */
record ScenarioClients(ExplainFixture fixture) {
    private static final Duration POLL = Duration.ofMillis(100);

    interface Step {
        void run() throws Exception;
    }

    /** What an application does with the result of one poll. */
    interface Application {
        void process(KafkaConsumer<String, String> consumer, ConsumerRecords<String, String> records) throws Exception;
    }

    KafkaProducer<String, String> producer(Map<String, ?> settings) {
        var producer =
                new KafkaProducer<>(fixture.cluster().client(settings), new StringSerializer(), new StringSerializer());
        fixture.onScenarioEnd(() -> producer.close(Duration.ZERO));
        return producer;
    }

    /** Produces 1 KiB records with timestamps ten minutes in the past. */
    void backlog(String topic, int partition, int records) throws Exception {
        var producer = producer(Map.of());
        long timestamp = System.currentTimeMillis() - 600_000;
        for (var sent : IntStream.range(0, records)
                .mapToObj(n -> producer.send(
                        new ProducerRecord<>(topic, partition, timestamp, "key", "record %-1017d".formatted(n))))
                .toList()) {
            sent.get();
        }
    }

    /** Keeps producing to partition 0, one record at a time; returns once the first send has succeeded or failed. */
    Set<String> keepProducing(String topic, int bytes, Map<String, ?> settings) {
        var producer = producer(settings);
        Set<String> outcomes = ConcurrentHashMap.newKeySet();
        repeat(
                () -> {
                    try {
                        producer.send(new ProducerRecord<>(topic, 0, "key", "x".repeat(bytes)))
                                .get();
                        outcomes.add("written");
                    } catch (ExecutionException e) {
                        outcomes.add(Launcher.cause(e).getClass().getSimpleName());
                    }
                    Thread.sleep(30);
                },
                () -> {});
        Await.until("the first produce response", ExplainFixture.TIMEOUT, () -> !outcomes.isEmpty());
        return outcomes;
    }

    /** Starts a group member; closing the result stops it early. */
    AutoCloseable member(String group, String topic, Map<String, ?> more, Application application) {
        Map<String, Object> settings = fixture.cluster()
                .client(Map.of(
                        "group.id",
                        group,
                        "client.id",
                        "worker",
                        "auto.offset.reset",
                        "earliest",
                        "enable.auto.commit",
                        "false"));
        settings.putAll(more);
        var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of(topic));
        return repeat(
                () -> application.process(consumer, consumer.poll(POLL)),
                () -> consumer.close(CloseOptions.timeout(Duration.ofSeconds(5))));
    }

    void commit(String group, String topic, int partition, long offset) throws Exception {
        fixture.admin()
                .alterConsumerGroupOffsets(
                        group, Map.of(new TopicPartition(topic, partition), new OffsetAndMetadata(offset)))
                .all()
                .get();
    }

    void awaitCommit(String group, String topic, int partition, long offset) {
        Await.until(group + " commits " + offset, ExplainFixture.TIMEOUT, () -> {
            var committed = fixture.admin()
                    .listConsumerGroupOffsets(group)
                    .partitionsToOffsetAndMetadata()
                    .get()
                    .get(new TopicPartition(topic, partition));
            return committed != null && committed.offset() >= offset;
        });
    }

    void awaitState(String group, GroupState state, int members) {
        Await.until(
                group + " is " + state,
                ExplainFixture.TIMEOUT,
                () -> fixture.admin().describeConsumerGroups(List.of(group)).all().get().values().stream()
                        .anyMatch(one ->
                                one.groupState() == state && one.members().size() == members));
    }

    private AutoCloseable repeat(Step step, Runnable last) {
        Thread thread = Thread.ofPlatform().daemon().start(() -> {
            try {
                while (!Thread.interrupted()) {
                    step.run();
                }
            } catch (InterruptedException | InterruptException e) {
                var _ = Thread.interrupted();
            } catch (Exception e) {
                throw new IllegalStateException(e);
            } finally {
                last.run();
            }
        });
        AutoCloseable end = () -> {
            thread.interrupt();
            assertTrue(thread.join(ExplainFixture.TIMEOUT), "a client thread did not stop");
        };
        fixture.onScenarioEnd(end);
        return end;
    }
}
