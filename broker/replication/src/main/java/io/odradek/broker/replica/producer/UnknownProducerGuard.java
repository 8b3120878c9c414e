package io.odradek.broker.replica.producer;

import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.log.batch.BatchFormat;
import io.odradek.log.batch.RecordBatchView;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.function.LongSupplier;
import java.util.function.LongToIntFunction;

/**
 * Handles a batch with a non-zero sequence number from an unknown producer id. Either the producer's state is gone,
 * through retention or because the topic was re-created, and it should continue. Or an earlier batch was just rejected,
 * for example by a broker that was not the leader yet, and will be retried; accepting the later batch, as Apache Kafka
 * does, would make that retry permanently out of order. The leader therefore first returns a retriable error, which
 * costs a producer of the first kind only a few retries. An established leader does so only if it has rejected a batch of that
 * producer itself.
 *
 * <p>Producers that are retrying keep their entries, so if there are too many, they get through in turns. Confined to its event loop.
 */
public final class UnknownProducerGuard {
    /** How many times a batch is rejected before it is accepted as the producer's first. */
    static final int ATTEMPTS = 3;

    static final int MAX_TRACKED = 20_000;

    /** A client's backoff is far shorter, so an entry that was unused for this long may make room. */
    private static final long ABANDONED_NANOS = 15_000_000_000L;

    /** How long a batch may go to a former leader and be retried: the default {@code metadata.max.age.ms} and {@code delivery.timeout.ms}. */
    static final long RETRY_WINDOW_NANOS = 420_000_000_000L;

    private record Attempts(int lowestSequence, int attempts, long lastNanos) {}

    private record ProducerKey(PartitionKey partition, long producerId) {}

    /** The least recently attempted first. */
    private final SequencedMap<ProducerKey, Attempts> attemptsByProducer = new LinkedHashMap<>();

    private final LongSupplier clock;
    private final RecordBatchView view = new RecordBatchView();

    /** When an attempt was last forgotten for lack of room. */
    private long overflowNanos;

    public UnknownProducerGuard(LongSupplier nanoClock) {
        this.clock = nanoClock;
        this.overflowNanos = nanoClock.getAsLong() - RETRY_WINDOW_NANOS;
    }

    /**
     * @param lastSequence a producer's last sequence number in the log; -1 if unknown
     * @param leaderSinceNanos when this replica became the leader
     * @return whether {@code records} must be retried, so that earlier batches can arrive first
     */
    public boolean mustRetry(
            PartitionKey partition, ByteBuffer records, LongToIntFunction lastSequence, long leaderSinceNanos) {
        if (!isUnknownProducer(records, lastSequence)) {
            return false;
        }
        ProducerKey producerKey = new ProducerKey(partition, view.producerId());
        int sequence = view.baseSequence();
        if (sequence == 0) {
            attemptsByProducer.remove(producerKey);
            return false;
        }
        long now = clock.getAsLong();
        if (Math.min(now - leaderSinceNanos, now - overflowNanos) >= RETRY_WINDOW_NANOS
                && !attemptsByProducer.containsKey(producerKey)) {
            return false;
        }
        Attempts updated = recordAttempt(producerKey, sequence);
        if (updated.lowestSequence == sequence && updated.attempts > ATTEMPTS) {
            attemptsByProducer.remove(producerKey);
            return false;
        }
        return true;
    }

    /** Notes that {@code records} were rejected for another reason and will be retried. */
    public void onRejected(PartitionKey partition, ByteBuffer records, LongToIntFunction lastSequence) {
        if (isUnknownProducer(records, lastSequence)) {
            recordAttempt(new ProducerKey(partition, view.producerId()), view.baseSequence());
        }
    }

    /** Notes that {@code records} were too large. Only some clients split and resend them, so no later batch waits for that for long. */
    public void onTooLarge(PartitionKey partition, ByteBuffer records, LongToIntFunction lastSequence) {
        if (isUnknownProducer(records, lastSequence) && view.recordCount() > 1) {
            // Whichever batch comes next has a lower sequence number, and gets the usual attempts.
            recordAttempt(new ProducerKey(partition, view.producerId()), Integer.MAX_VALUE);
        }
    }

    private Attempts recordAttempt(ProducerKey producerKey, int sequence) {
        Attempts before = attemptsByProducer.get(producerKey);
        Attempts updated;
        if (before == null
                || sequence < before.lowestSequence
                || clock.getAsLong() - before.lastNanos >= RETRY_WINDOW_NANOS) {
            updated = new Attempts(sequence, 1, clock.getAsLong());
        } else if (sequence == before.lowestSequence) {
            updated = new Attempts(sequence, before.attempts + 1, clock.getAsLong());
        } else {
            return before;
        }
        if (before != null || makeRoom(updated.lastNanos)) {
            attemptsByProducer.putLast(producerKey, updated);
        }
        return updated;
    }

    private boolean makeRoom(long now) {
        if (attemptsByProducer.size() < MAX_TRACKED) {
            return true;
        }
        long unusedNanos = now - attemptsByProducer.firstEntry().getValue().lastNanos;
        if (unusedNanos < RETRY_WINDOW_NANOS) {
            overflowNanos = now;
        }
        return unusedNanos >= ABANDONED_NANOS && attemptsByProducer.pollFirstEntry() != null;
    }

    private boolean isUnknownProducer(ByteBuffer records, LongToIntFunction lastSequence) {
        if (records.remaining() < BatchFormat.RECORDS) {
            return false;
        }
        view.wrap(records, records.position());
        return view.magic() == BatchFormat.CURRENT_MAGIC
                && view.hasProducerId()
                && !view.isControl()
                && lastSequence.applyAsInt(view.producerId()) == BatchFormat.NO_SEQUENCE;
    }
}
