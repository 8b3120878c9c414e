package io.odradek.broker.replica.producer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.batch.BatchFormat;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class UnknownProducerGuardTest {
    private static final long PRODUCER = 7;

    private long now;
    private final UnknownProducerGuard guard = new UnknownProducerGuard(() -> now);
    private final PartitionKey key = new PartitionKey(new UUID(1, 2), 0);
    private int lastSequence = -1;

    private static ByteBuffer batch(int sequence) {
        return new BatchBuilder()
                .producer(PRODUCER, (short) 0, sequence)
                .add(1, null, ByteBuffer.wrap(new byte[] {1}))
                .build();
    }

    private boolean mustRetry(int sequence) {
        return guard.mustRetry(key, batch(sequence), _ -> lastSequence, 0);
    }

    @Test
    void sequenceZeroIsAcceptedImmediately() {
        assertFalse(mustRetry(0));
    }

    @Test
    void knownProducerIsAcceptedImmediately() {
        lastSequence = 4;
        assertFalse(mustRetry(5));
    }

    @Test
    void aSecondBatchWaitsForTheFirst() {
        assertTrue(mustRetry(3));
        assertFalse(mustRetry(0));
        lastSequence = 2;
        assertFalse(mustRetry(3));
    }

    @Test
    void secondBatchWaitsHoweverOftenTheFirstIsRejected() {
        for (int i = 0; i < 10; i++) {
            guard.onRejected(key, batch(0), _ -> lastSequence);
            assertTrue(mustRetry(3), "attempt " + i);
        }
    }

    @Test
    void repeatedNonZeroSequenceIsEventuallyAccepted() {
        for (int i = 0; i < UnknownProducerGuard.ATTEMPTS; i++) {
            assertTrue(mustRetry(40), "attempt " + i);
            assertTrue(mustRetry(45), "later batch, attempt " + i);
        }
        assertFalse(mustRetry(40));
    }

    @Test
    void producersAndPartitionsAreTrackedSeparately() {
        PartitionKey other = new PartitionKey(new UUID(1, 2), 1);
        for (int i = 0; i < UnknownProducerGuard.ATTEMPTS; i++) {
            assertTrue(mustRetry(40));
        }
        assertTrue(guard.mustRetry(other, batch(40), _ -> -1, 0));
    }

    @Test
    void tenTimesAsManyAsAreTrackedAllGetThrough() {
        List<PartitionKey> retrying = partitions(10 * UnknownProducerGuard.MAX_TRACKED);
        ByteBuffer resumed = batch(40);

        for (int round = 0; round < 10 * (UnknownProducerGuard.ATTEMPTS + 1); round++) {
            retrying.removeIf(partition -> !guard.mustRetry(partition, resumed, _ -> -1, 0));
            now += 1_000_000_000;
        }

        assertEquals(0, retrying.size());
    }

    @Test
    void anEstablishedLeaderDelaysOnlyAProducerThatItHasRejected() {
        now = UnknownProducerGuard.RETRY_WINDOW_NANOS;
        assertFalse(mustRetry(40));

        guard.onRejected(key, batch(39), _ -> -1);
        assertTrue(mustRetry(40));
    }

    @Test
    void aBatchThatIsTooLargeDelaysTheNextOnlyBriefly() {
        now = UnknownProducerGuard.RETRY_WINDOW_NANOS;
        guard.onTooLarge(key, batch(0).putInt(BatchFormat.RECORD_COUNT, 2), _ -> -1);

        assertEquals(UnknownProducerGuard.ATTEMPTS, rejectionsOf(2));
    }

    @Test
    void aRejectionThatFoundNoRoomStillCountsAndAbandonedOnesGiveWay() {
        now = UnknownProducerGuard.RETRY_WINDOW_NANOS;
        ByteBuffer first = batch(0);
        partitions(UnknownProducerGuard.MAX_TRACKED).forEach(partition -> guard.onRejected(partition, first, _ -> -1));
        guard.onRejected(key, first, _ -> -1);
        assertTrue(mustRetry(40));

        now += 20_000_000_000L;
        assertEquals(UnknownProducerGuard.ATTEMPTS, rejectionsOf(40));
    }

    @Test
    void aBatchThatIsNeverRetriedDoesNotBlockItsProducerForEver() {
        guard.onRejected(key, batch(0), _ -> -1);

        now = UnknownProducerGuard.RETRY_WINDOW_NANOS;
        assertEquals(UnknownProducerGuard.ATTEMPTS, rejectionsOf(40));
    }

    private long rejectionsOf(int sequence) {
        return IntStream.range(0, 100).takeWhile(_ -> mustRetry(sequence)).count();
    }

    private static List<PartitionKey> partitions(int count) {
        return IntStream.range(0, count)
                .mapToObj(index -> new PartitionKey(new UUID(3, 4), index))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    @Test
    void recordsWithoutAProducerIdAreIgnored() {
        ByteBuffer plain =
                new BatchBuilder().add(1, null, ByteBuffer.wrap(new byte[] {1})).build();
        assertFalse(guard.mustRetry(key, plain, _ -> -1, 0));
    }
}
