package io.odradek.broker.replica.partition;

import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.log.batch.BatchFormat;
import io.odradek.log.batch.RecordBatchView;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongToIntFunction;

/**
 * Producers that a leader knows nothing of and that begin in the middle of their numbers. Either
 * the log forgot them, by retention or because its topic was made anew: then they go on. Or what
 * comes first was refused a moment ago, say by a broker that did not lead yet, and will be sent
 * again: then whoever took the second batch would shut out the first for ever. Apache Kafka takes
 * it. Here it is told to come back, which costs a producer that is right nothing but some retries.
 * Confined to its shard.
 */
public final class UnknownProducerGuard {
    /** So often a producer insists on a batch before it is believed to be its first. */
    static final int ATTEMPTS = 3;

    private static final int MAX_TRACKED = 1000;

    private record Attempts(int lowestSequence, int attempts) {}

    private record ProducerKey(PartitionKey partition, long producerId) {}

    private final Map<ProducerKey, Attempts> attemptsByProducer = new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<ProducerKey, Attempts> eldest) {
            return size() > MAX_TRACKED;
        }
    };

    private final RecordBatchView view = new RecordBatchView();

    /**
     * @param lastSequence what the log knows of a producer, -1 for nothing
     * @return whether {@code records} must come back, behind what belongs before them
     */
    boolean mustRetry(PartitionKey partition, ByteBuffer records, LongToIntFunction lastSequence) {
        if (!isUnknownProducer(records, lastSequence)) {
            return false;
        }
        ProducerKey producerKey = new ProducerKey(partition, view.producerId());
        int sequence = view.baseSequence();
        if (sequence == 0) {
            attemptsByProducer.remove(producerKey);
            return false;
        }
        Attempts updated = recordAttempt(producerKey, sequence);
        if (updated.lowestSequence == sequence && updated.attempts > ATTEMPTS) {
            attemptsByProducer.remove(producerKey);
            return false;
        }
        return true;
    }

    /** {@code records} were refused for another reason, and will come back. */
    void onRejected(PartitionKey partition, ByteBuffer records, LongToIntFunction lastSequence) {
        if (isUnknownProducer(records, lastSequence)) {
            recordAttempt(new ProducerKey(partition, view.producerId()), view.baseSequence());
        }
    }

    private Attempts recordAttempt(ProducerKey producerKey, int sequence) {
        Attempts before = attemptsByProducer.get(producerKey);
        Attempts updated;
        if (before == null || sequence < before.lowestSequence) {
            updated = new Attempts(sequence, 1);
        } else if (sequence == before.lowestSequence) {
            updated = new Attempts(sequence, before.attempts + 1);
        } else {
            return before;
        }
        attemptsByProducer.put(producerKey, updated);
        return updated;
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
