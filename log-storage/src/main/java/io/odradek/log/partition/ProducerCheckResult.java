package io.odradek.log.partition;

import io.odradek.log.batch.RejectReason;

/** The result of checking a batch's epoch and sequence numbers against its producer's state. */
sealed interface ProducerCheckResult {

    enum Accepted implements ProducerCheckResult {
        ACCEPTED
    }

    /**
     * @param firstOffset -1 if no longer known; the batch is then at or before {@code lastOffset}
     */
    record Duplicate(long firstOffset, long lastOffset, long timestamp) implements ProducerCheckResult {}

    record Rejected(RejectReason reason, String message) implements ProducerCheckResult {}
}
