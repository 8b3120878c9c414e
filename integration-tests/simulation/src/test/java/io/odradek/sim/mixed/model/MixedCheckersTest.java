package io.odradek.sim.mixed.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.controller.image.AccessImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.TopicImage;
import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.batch.LogRecord;
import io.odradek.sim.check.ClusterChecker.Violation;
import io.odradek.sim.client.SimPartition;
import io.odradek.sim.mixed.model.AccessChecker.Access;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.pcollections.HashTreePMap;
import org.pcollections.TreePVector;

/** Shows each checker of the mixed workload a history that it must refuse. */
final class MixedCheckersTest {
    private static final SimPartition ADDRESS = new SimPartition("mixed0", 0);
    private static final PartitionKey KEY = new PartitionKey(new UUID(7, 1), 0);

    private final MixedCheckers checkers = MixedCheckers.create(0);
    private long endOffset;

    @Test
    void onlyReadUncommittedMayReturnAnUncommittedRecord() {
        createTopic(KEY, 0, Map.of());
        var fetched = new FetchedRecords(0, 1, List.of(append(false, new SentTransaction())));
        checkers.visibility().fetched(KEY, fetched, false, at(20));
        assertRefused("read_committed", () -> checkers.visibility().fetched(KEY, fetched, true, at(20)));
    }

    @Test
    void aValueIsReplacedOnlyByOneThatIsDue() {
        createTopic(KEY, 0, Map.of("cleanup.policy", "compact", "delivery.delay.ms", "500"));
        append(false, SentTransaction.none());
        append(false, SentTransaction.none());
        checkers.visibility().fetched(KEY, new FetchedRecords(0, 1, List.of()), true, at(600));
        checkers.finish();
        checkers.visibility().fetched(KEY, new FetchedRecords(0, 1, List.of()), false, at(400));
        assertRefused("did not receive", checkers::finish);
    }

    @Test
    void aDeletedKeyMustNotReappear() {
        createTopic(KEY, 0, Map.of("cleanup.policy", "compact", "delete.retention.ms", "0"));
        LogRecord value = append(false, SentTransaction.none());
        append(true, SentTransaction.none());
        checkers.visibility().scanned(KEY, new FetchedRecords(0, 2, List.of()), true, at(20));
        assertRefused(
                "stale value",
                () -> checkers.visibility().scanned(KEY, new FetchedRecords(0, 2, List.of(value)), true, at(20)));
    }

    @Test
    void retentionCountsFromTheDueTime() {
        createTopic(KEY, 0, Map.of("retention.ms", "100", "delivery.delay.ms", "500"));
        append(false, SentTransaction.none());
        checkers.logStarts().startsAtOrAfter(KEY, 1, 550);
        assertRefused("was deleted", checkers::finish);
    }

    @Test
    void aShareGroupMustReceiveAnAddedPartitionFromItsStart() {
        createTopic(KEY, 0, Map.of());
        checkers.shares().assigned(KEY);
        var added = new PartitionKey(KEY.topicId(), 1);
        SentRecord record = checkers.model()
                .send(id -> new SentRecord(
                        id, new SimPartition(ADDRESS.topic(), 1), null, 1, false, 10, 0, SentTransaction.none()));
        checkers.model().acknowledged(added, 0, List.of(record), 11);
        append(false, SentTransaction.none());
        assertTrue(checkers.shares().undelivered(added, 20).isPresent());
        assertEquals(Optional.empty(), checkers.shares().undelivered(KEY, 20));
    }

    @Test
    void anOffsetLastsExactlyAsLongAsItsTopic() {
        createTopic(KEY, 0, Map.of());
        var commit = checkers.offsets().committing("g", KEY, 5, SentTransaction.none());
        checkers.offsets().acknowledged(commit, at(10));
        assertRefused("no offset", () -> checkers.offsets().fetched("g", KEY, -1, "", at(20)));
        var recreated = new PartitionKey(new UUID(7, 2), 0);
        createTopic(recreated, 30, Map.of());
        assertRefused("comes from", () -> checkers.offsets().fetched("g", recreated, 5, commit.id(), at(40)));
    }

    @Test
    void denialsAndThrottlingNeedACause() {
        createTopic(KEY, 0, Map.of());
        assertRefused("without an ACL", () -> checkers.access().denied(KEY, Access.READ, at(10)));
        assertRefused("throttled", () -> checkers.access().transferred(KEY, Access.READ, 100, 5, at(10)));
    }

    @Test
    void featuresMeetOnlyOnOnePartitionAndCloseInTime() {
        createTopic(KEY, 0, Map.of());
        ClusterModel model = checkers.model();
        model.observe(KEY, Feature.COMPACTION, 0);
        model.observe(new PartitionKey(KEY.topicId(), 1), Feature.DELAY, 0);
        model.observe(KEY, Feature.DELAY, 4_000);
        assertTrue(model.coverage().missing().contains("compaction + delay"));
        model.observe(KEY, Feature.COMPACTION, 5_000);
        assertFalse(model.coverage().missing().contains("compaction + delay"));
    }

    private void createTopic(PartitionKey key, long nowMs, Map<String, String> configs) {
        var partition = new PartitionImage(
                0, List.of(1), List.of(1), List.of(), List.of(), List.of(), List.of(), 1, 0, 0, false);
        var topic = new TopicImage(key.topicId(), ADDRESS.topic(), TreePVector.singleton(partition));
        var image = new ClusterImage(
                nowMs,
                1,
                "cluster",
                HashTreePMap.empty(),
                HashTreePMap.singleton(topic.id(), topic),
                HashTreePMap.singleton(topic.name(), topic.id()),
                HashTreePMap.singleton(ConfigResource.topic(topic.name()), HashTreePMap.from(configs)),
                HashTreePMap.empty(),
                0,
                AccessImage.EMPTY);
        checkers.model().metadataApplied(1, image, nowMs);
    }

    /** All records have one key and are sent at 10 ms. */
    private LogRecord append(boolean tombstone, SentTransaction transaction) {
        SentRecord record = checkers.model()
                .send(id -> new SentRecord(id, ADDRESS, KEY.topicId(), 1, tombstone, 10, 0, transaction));
        BatchBuilder batch = new BatchBuilder().baseOffset(endOffset);
        record.appendTo(batch);
        checkers.model().acknowledged(KEY, endOffset++, List.of(record), 11);
        return FetchedRecords.decodeBatches(batch.build(), 0, List.of())
                .records()
                .getFirst();
    }

    private static RoundTrip at(long ms) {
        return new RoundTrip("client", 1, ms, ms);
    }

    private static void assertRefused(String reason, Executable step) {
        String message = String.valueOf(assertThrows(Violation.class, step).getMessage());
        assertTrue(message.contains(reason), message);
    }
}
