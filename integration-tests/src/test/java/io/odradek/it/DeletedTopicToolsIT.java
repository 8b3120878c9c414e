package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Command.Result;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.tools.explain.ExplainCommand;
import io.odradek.tools.topics.TopicsCommand;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/** What {@code kafka-topics.sh} and {@code kafka-explain.sh} report about deleted topics. */
@ExtendWith(LogTails.class)
@SideBySide
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class DeletedTopicToolsIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final ProcessCluster cluster = ProcessCluster.start(ClusterSpec.combined("deleted-topic-tools", 1)
            .withFastCoordinators()
            .with("auto.create.topics.enable", "true")
            .with("offsets.topic.replication.factor", "1")
            .with("share.coordinator.state.topic.replication.factor", "1")
            .with("share.coordinator.state.topic.min.isr", "1"));
    private final Admin admin = cluster.admin();

    @AfterAll
    void stopCluster() {
        cluster.close();
    }

    @Test
    void aDeletionThatAutoCreationHidesIsExplainedAndRestored() throws Exception {
        var orders = new TopicPartition("orders", 0);
        cluster.createTopic("orders", 1, 1, Map.of());
        produce("orders");
        admin.alterConsumerGroupOffsets("billing", Map.of(orders, new OffsetAndMetadata(1)))
                .all()
                .get();
        admin.alterShareGroupOffsets("workers", Map.of(orders, 1L)).all().get();
        admin.deleteTopics(List.of("orders")).all().get();
        produce("orders");

        awaitHistory("--topic orders", "topic-created.*\\[auto-creation] Metadata request from .*, client id till");
        awaitHistory("--group billing", "offsets-deleted: orders \\{0=1}  \\[topic-deleted]");
        awaitHistory("--group workers", "offsets-deleted: orders  \\[topic-deleted]");
        String restore = "";
        for (String question : List.of("", "--topic orders", "--group billing", "--group workers")) {
            String json = explain("--json --sample-ms 100 " + question);
            var finding = Pattern.compile("\"warning\",\"cause\":\"topic-recreated\",\"text\":\"Topic orders was"
                            + " deleted .* auto-created .*client id till.* (--restore [^\"]*)")
                    .matcher(json);
            assertTrue(finding.find() && !json.contains("never-committed"), json);
            restore = finding.group(1);
        }

        topics(restore).ok();
        assertEquals(
                Map.of(new TopicPartition("orders-restored", 0), new OffsetAndMetadata(1)),
                admin.listConsumerGroupOffsets("billing")
                        .partitionsToOffsetAndMetadata()
                        .get());
        String after = explain("--json --sample-ms 100 --topic orders");
        assertTrue(after.contains("\"ok\",\"cause\":\"topic-recreated\""), after);
    }

    @Test
    void aPatternDeletesRestoresAndPurgesAndNamesEachTopic() throws Exception {
        for (String topic : List.of("cdc.a", "cdc.b", "cdc.c", "cdc-a")) {
            cluster.createTopic(topic, 1, 1, Map.of());
        }
        assertEquals("", topics("--delete --topic cdc-a").err());
        Result deleted = topics("--delete --topic cdc.*");
        assertEquals("", deleted.ok());
        assertEquals("Deleted topic cdc.a.\nDeleted topic cdc.b.\nDeleted topic cdc.c.\n", deleted.err());

        Result renamed = topics("--restore --topic cdc.* --restore-as one");
        assertTrue(renamed.status() == 1 && renamed.out().contains("matches 4"), renamed::toString);
        // A legal name is not a pattern, which would match cdc-a too.
        assertEquals(1, topics("--purge --topic cdc.a").ok().lines().count());

        cluster.createTopic("cdc.b", 1, 1, Map.of());
        Result restored = topics("--restore --topic cdc.*");
        assertAll(
                () -> assertEquals(1, restored.status()),
                () -> assertEquals(
                        List.of(
                                "Restored topic cdc-a.",
                                "Restored topic cdc.c.",
                                "Error while executing topic command : Failed to restore 1 of 3 topics."),
                        restored.out().lines().toList()),
                () -> assertTrue(restored.err().contains("Topic 'cdc.b' already exists"), restored::toString));
        assertTrue(topics("--purge --topic cdc.*").ok().startsWith("Purged topic cdc.b with id "));
    }

    private void produce(String topic) throws Exception {
        try (var producer = new KafkaProducer<>(
                cluster.client(Map.of("client.id", "till")), new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>(topic, "record")).get();
        }
    }

    private void awaitHistory(String subject, String event) {
        Await.until(
                "the history of " + subject + " has " + event,
                TIMEOUT,
                () -> Pattern.compile(event)
                        .matcher(explain("--history " + subject))
                        .find());
    }

    private String explain(String arguments) throws Exception {
        return new ToolCall(new ExplainCommand(), cluster, arguments.split(" "))
                .result()
                .out();
    }

    private Result topics(String arguments) throws Exception {
        return new ToolCall(new TopicsCommand(), cluster, arguments.split(" ")).result();
    }
}
