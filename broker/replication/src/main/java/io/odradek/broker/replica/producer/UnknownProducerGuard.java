package io.odradek.broker.replica.producer;

import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.log.batch.BatchFormat;
import io.odradek.log.batch.RecordBatchView;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongToIntFunction;

/**
 * Handles a batch with a non-zero sequence number from an unknown producer id. Either the producer's state is gone,
 * through retention or because the topic was re-created, and it should continue. Or an earlier batch was just rejected,
 * for example by a broker that was not the leader yet, and will be retried; accepting the later batch, as Apache Kafka
 * does, would make that retry permanently out of order. The leader therefore first returns a retriable error, which
 * costs a producer of the first kind only a few retries. Confined to its event loop.
 */
public final class UnknownProducerGuard {
    /** How many times a batch is rejected before it is accepted as the producer's first. */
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
     * @param lastSequence a producer's last sequence number in the log; -1 if unknown
     * @return whether {@code records} must be retried, so that earlier batches can arrive first
     */
    public boolean mustRetry(PartitionKey partition, ByteBuffer records, LongToIntFunction lastSequence) {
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

    /** Notes that {@code records} were rejected for another reason and will be retried. */
    public void onRejected(PartitionKey partition, ByteBuffer records, LongToIntFunction lastSequence) {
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
