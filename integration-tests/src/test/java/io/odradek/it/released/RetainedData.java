package io.odradek.it.released;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import io.odradek.it.ToolCall;
import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.oracle.TopicReader;
import io.odradek.tools.explain.ExplainCommand;
import io.odradek.tools.topics.TopicsCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** What a cluster retains beside its live logs: tiered records, backups, deleted topics and the event history. */
final class RetainedData {
    /** The directory beside those of the nodes. */
    static final String BUCKET = "bucket";

    static final String TIERED = "tiered";
    static final String DELETED = "deleted";

    /** Has committed the offset {@link #COMMITTED} of {@link #DELETED}. */
    static final String GROUP = "classic-readers";

    static final long COMMITTED = 7;

    private static final Duration SOON = Duration.ofSeconds(60);
    private static final List<String> EVENT_FIELDS =
            List.of("timeMs", "kind", "type", "name", "partition", "old", "new", "cause", "node");

    private RetainedData() {}

    /** Nothing expires, so that tests still find the data years later, and on a nearly full disk. */
    static ClusterSpec enable(ClusterSpec spec) {
        return spec.with("remote.log.storage.system.enable", "true")
                .with("remote.log.storage.url", "{dir}/../" + BUCKET)
                .with("remote.log.backup.secret", "the secret of the stored test data")
                .with("deleted.topic.retention.ms", "" + Duration.ofDays(36_500).toMillis())
                .with("deleted.topic.min.free.bytes", "0")
                .with("history.retention.ms", "-1");
    }

    static ClusterSpec withShortIntervals(ClusterSpec spec) {
        return spec.with("remote.log.manager.task.interval.ms", "200")
                .with("remote.log.backup.interval.ms", "1000")
                .with("remote.log.delete.grace.ms", "0")
                .with("log.remote.copy.max.age.ms", "200")
                .with("log.initial.task.delay.ms", "0")
                .with("log.retention.check.interval.ms", "200");
    }

    /** Waits for the second new backup, because the first may have begun earlier. */
    static void awaitBackup(ProcessCluster cluster) {
        Set<Path> before = Await.value("the backups", SOON, () -> Optional.of(backups(cluster)));
        Set<Path> seen = new HashSet<>(before);
        Await.until("two backups are published", SOON, () -> {
            seen.addAll(backups(cluster));
            return seen.size() >= before.size() + 2;
        });
    }

    private static Set<Path> backups(ProcessCluster cluster) throws IOException {
        try (Stream<Path> files = Files.walk(StoredData.home(cluster).resolve(BUCKET))) {
            return files.filter(file -> file.endsWith("complete")).collect(Collectors.toSet());
        }
    }

    static long offset(ProcessCluster cluster, TopicPartition partition, OffsetSpec spec) throws Exception {
        return cluster.admin()
                .listOffsets(Map.of(partition, spec))
                .partitionResult(partition)
                .get()
                .offset();
    }

    /** Shows that the inventory has read them from the bucket. */
    static void assertOldRecordsAreOnlyInTheBucket(ProcessCluster cluster) throws Exception {
        assertEquals(
                OneOfEverything.RECORDS, offset(cluster, new TopicPartition(TIERED, 0), OffsetSpec.earliestLocal()));
    }

    static void assertDeletedTopicIsRestored(ProcessCluster cluster) throws Exception {
        new ToolCall(new TopicsCommand(), cluster, "--restore", "--topic", DELETED)
                .result()
                .ok();
        cluster.awaitInSync(DELETED, 3, SOON);
        assertEquals(
                IntStream.range(0, OneOfEverything.RECORDS)
                        .mapToObj(i -> "none-" + i)
                        .toList(),
                TopicReader.readAll(cluster.client(Map.of()), DELETED, 1).getFirst().stream()
                        .map(record -> new String(record.value(), UTF_8))
                        .toList());
        Await.until("the group has its offset again", SOON, () -> {
            OffsetAndMetadata offset = cluster.admin()
                    .listConsumerGroupOffsets(GROUP)
                    .partitionsToOffsetAndMetadata()
                    .get()
                    .get(new TopicPartition(DELETED, 0));
            return offset != null && offset.offset() == COMMITTED;
        });
    }

    /** Every event that the running nodes have recorded, one per line. */
    static List<String> history(ProcessCluster cluster) throws Exception {
        String json = new ToolCall(new ExplainCommand(), cluster, "--history", "--json", "--from", "2020-01-01")
                .result()
                .ok();
        List<String> events = JsonParser.parseString(json).getAsJsonObject().getAsJsonArray("events").asList().stream()
                .map(JsonElement::getAsJsonObject)
                .map(event -> StoredSchemas.fields(event, EVENT_FIELDS))
                .toList();
        assertFalse(events.isEmpty(), json);
        return events;
    }
}
