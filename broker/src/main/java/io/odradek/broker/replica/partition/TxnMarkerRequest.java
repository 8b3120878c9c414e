package io.odradek.broker.replica.partition;

import io.odradek.log.partition.ProducerState;

/**
 * What a coordinator has a partition's leader write to end a transaction there.
 *
 * @param version of the protocol that the transaction's client speaks: from 2 on a marker's epoch is
 *     higher than that of every record it ends
 * @param startedMs when the transaction began, -1 if the sender does not say
 * @param leaderEpoch in which the sender saw the partition led, -1 if it does not say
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
     * Whether it belongs to an earlier transaction than the one that is open: that has its marker
     * already, and this is the same one once more.
     *
     * @param openSinceMs when the open one began, -1 if that is not known
     */
    boolean isLate(ProducerState producer, long openSinceMs) {
        if (!producer.isInTransaction()) {
            return false;
        }
        return version >= EPOCH_BUMP_VERSION ? producerEpoch <= producer.epoch() : startedMs >= 0 && startedMs < openSinceMs;
    }
}
