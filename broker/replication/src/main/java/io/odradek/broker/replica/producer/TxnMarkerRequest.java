package io.odradek.broker.replica.producer;

import io.odradek.log.partition.ProducerState;

/**
 * A transaction marker that a coordinator asks a partition's leader to write.
 *
 * @param version the transaction version of the producer: from 2 on, a marker's epoch is higher than that of
 *     every record in its transaction
 * @param startedMs when the transaction began; -1 if the sender does not provide it
 * @param leaderEpoch the partition's leader epoch as the sender knows it; -1 if it does not provide it
 */
public record TxnMarkerRequest(
        long producerId,
        short producerEpoch,
        boolean commit,
        int coordinatorEpoch,
        int version,
        long startedMs,
        int leaderEpoch) {

    private static final int EPOCH_BUMP_VERSION = 2;

    /**
     * Whether this is a duplicate marker of an earlier transaction than the one that is open now.
     *
     * @param openSinceMs when the open transaction began; -1 if unknown
     */
    public boolean isLate(ProducerState producer, long openSinceMs) {
        if (!producer.isInTransaction()) {
            return false;
        }
        return version >= EPOCH_BUMP_VERSION
                ? producerEpoch <= producer.epoch()
                : startedMs >= 0 && startedMs < openSinceMs;
    }
}
