package io.odradek.broker.replica.follow;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.broker.replica.follow.PartitionFetchState.ReplicaFetchBackoff;
import io.odradek.wire.api.ErrorCode;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ReplicaFetchBackoffTest {
    @Test
    void unknownLeaderEpochIsRetriedQuickly() {
        assertEquals(List.of(2L, 4L, 8L, 16L, 32L, 64L, 100L, 100L), backoffsMs(ErrorCode.UNKNOWN_LEADER_EPOCH, 8));
    }

    @Test
    void otherErrorsUseTheFullBackoff() {
        assertEquals(List.of(100L, 100L), backoffsMs(ErrorCode.KAFKA_STORAGE_ERROR, 2));
    }

    @Test
    void theConfiguredBackoffApplies() {
        assertEquals(7_000, new ReplicaFetchBackoff().nanosAfter(ErrorCode.KAFKA_STORAGE_ERROR, 7_000));
    }

    private static List<Long> backoffsMs(ErrorCode error, int times) {
        ReplicaFetchBackoff backoff = new ReplicaFetchBackoff();
        return Stream.generate(() -> TimeUnit.NANOSECONDS.toMillis(backoff.nanosAfter(error, 100_000_000)))
                .limit(times)
                .toList();
    }
}
