package io.odradek.log.partition;

/**
 * The state of one idempotent producer in a log.
 *
 * @param lastSequence -1 if it has written nothing in this epoch
 * @param coordinatorEpoch that of the last marker, or -1 if there was none
 * @param transactionStart the first offset of its open transaction, or -1
 */
public record ProducerState(
        long producerId, short epoch, int lastSequence, long lastSeenMs, int coordinatorEpoch, long transactionStart) {

    static ProducerState of(ProducerEntry entry) {
        return new ProducerState(
                entry.producerId(),
                entry.epoch(),
                entry.lastSequence(),
                entry.lastSeenMs(),
                entry.coordinatorEpoch(),
                entry.transactionStart());
    }

    public boolean isInTransaction() {
        return transactionStart >= 0;
    }
}
