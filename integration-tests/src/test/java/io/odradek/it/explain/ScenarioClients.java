package io.odradek.it.explain;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.RawConnection;
import io.odradek.tools.cli.Launcher;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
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
                () -> {
                    try {
                        application.process(consumer, consumer.poll(POLL));
                    } catch (KafkaException e) {
                        // An application that logs a corrupt batch and polls again.
                        if (!String.valueOf(e.getCause()).contains("corrupt")) {
                            throw e;
                        }
                        Thread.sleep(POLL);
                    }
                },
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

    /** Starts a share consumer that gives every record the same acknowledgement. */
    void shareMember(String group, String topic, AcknowledgeType acknowledgement) throws Exception {
        fixture.alter(ConfigResource.Type.GROUP, group, "share.auto.offset.reset", "earliest");
        var consumer = new KafkaShareConsumer<>(
                fixture.cluster().client(Map.of("group.id", group, "share.acknowledgement.mode", "explicit")),
                new StringDeserializer(),
                new StringDeserializer());
        consumer.subscribe(List.of(topic));
        repeat(
                () -> consumer.poll(POLL).forEach(record -> consumer.acknowledge(record, acknowledgement)),
                () -> consumer.close(Duration.ofSeconds(1)));
    }

    void awaitShareStart(String group, String topic, long offset) {
        Await.until(group + " reaches " + offset, ExplainFixture.TIMEOUT, () -> {
            var start = fixture.admin()
                    .listShareGroupOffsets(Map.of(group, new ListShareGroupOffsetsSpec()))
                    .partitionsToOffsetInfo(group)
                    .get()
                    .get(new TopicPartition(topic, 0));
            return start != null && start.startOffset() >= offset;
        });
    }

    /** Starts a member of a streams group that only sends heartbeats. */
    void streamsMember(String group, String source) {
        var request = new StreamsGroupHeartbeatRequestData()
                .setGroupId(group)
                .setMemberId("streamer")
                .setProcessId("process")
                .setRebalanceTimeoutMs(60_000)
                .setTopology(new StreamsGroupHeartbeatRequestData.Topology()
                        .setSubtopologies(List.of(new StreamsGroupHeartbeatRequestData.Subtopology()
                                .setSubtopologyId("0")
                                .setSourceTopics(List.of(source)))))
                .setActiveTasks(List.of())
                .setStandbyTasks(List.of())
                .setWarmupTasks(List.of());
        repeat(
                () -> {
                    heartbeat(request);
                    Thread.sleep(500);
                },
                () -> heartbeat(request.setMemberEpoch(-1)));
    }

    /** Only the coordinator accepts it. */
    private void heartbeat(StreamsGroupHeartbeatRequestData request) {
        for (NodeProcess node : fixture.cluster().nodes()) {
            try (var connection = new RawConnection(node.config().kafkaPort())) {
                var response = connection.call((short) 0, request, new StreamsGroupHeartbeatResponseData());
                if (response.errorCode() == 0) {
                    request.setMemberEpoch(response.memberEpoch()).setTopology(null);
                    if (response.activeTasks() != null) {
                        request.setActiveTasks(response.activeTasks().stream()
                                .map(tasks -> new StreamsGroupHeartbeatRequestData.TaskIds()
                                        .setSubtopologyId(tasks.subtopologyId())
                                        .setPartitions(tasks.partitions()))
                                .toList());
                    }
                    return;
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    AutoCloseable repeat(Step step, Runnable last) {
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
