package io.odradek.broker.replica.follow;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.wire.message.FetchRequest.FetchPartition;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class SessionUpdateTest {
    private static final PartitionKey KEY = new PartitionKey(new UUID(1, 1), 0);
    private static final FetchPartition START = FetchPartition.builder()
            .fetchOffset(10)
            .lastFetchedEpoch(3)
            .partitionMaxBytes(1000)
            .flushedOffset(8)
            .build();
    private static final FetchPartition PROGRESS =
            FetchPartition.builder().fetchOffset(9).flushedOffset(10).build();

    private final SessionUpdate update = new SessionUpdate();

    private List<FetchPartition> listed() {
        return update.topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .toList();
    }

    @Test
    void aStartThatWasNotSentSurvivesAProgressReport() {
        update.list(KEY, START);
        update.list(KEY, PROGRESS);
        assertEquals(List.of(START.toBuilder().flushedOffset(10).build()), listed());
    }

    @Test
    void theLaterOfAStartAndARemovalCounts() {
        update.list(KEY, START);
        update.forget(KEY);
        assertEquals(List.of(), listed());
        assertEquals(List.of(0), update.forgottenTopics().getFirst().partitions());

        var later = new SessionUpdate();
        later.list(KEY, START);
        update.addLater(later);
        assertEquals(List.of(START), listed());
        assertEquals(List.of(), update.forgottenTopics());
    }
}
