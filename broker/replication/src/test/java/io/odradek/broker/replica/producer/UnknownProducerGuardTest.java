package io.odradek.broker.replica.producer;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.log.batch.BatchBuilder;
import java.nio.ByteBuffer;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class UnknownProducerGuardTest {
    private static final long PRODUCER = 7;

    private final UnknownProducerGuard guard = new UnknownProducerGuard();
    private final PartitionKey key = new PartitionKey(new UUID(1, 2), 0);
    private int lastSequence = -1;

    private static ByteBuffer batch(int sequence) {
        return new BatchBuilder()
                .producer(PRODUCER, (short) 0, sequence)
                .add(1, null, ByteBuffer.wrap(new byte[] {1}))
                .build();
    }

    private boolean mustRetry(int sequence) {
        return guard.mustRetry(key, batch(sequence), _ -> lastSequence);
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
        assertTrue(guard.mustRetry(other, batch(40), _ -> -1));
    }

    @Test
    void recordsWithoutAProducerIdAreIgnored() {
        ByteBuffer plain =
                new BatchBuilder().add(1, null, ByteBuffer.wrap(new byte[] {1})).build();
        assertFalse(guard.mustRetry(key, plain, _ -> -1));
    }
}
