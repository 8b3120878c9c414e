package io.odradek.log.partition;

import io.odradek.log.batch.RejectReason;

/** Whether the next batch of a producer fits what it sent before. */
sealed interface ProducerCheckResult {

    enum Accepted implements ProducerCheckResult {
        ACCEPTED
    }

    /**
     * @param firstOffset -1 when it is not remembered; the batch lies at or before {@code
     *     lastOffset} then
     */
    record Duplicate(long firstOffset, long lastOffset, long timestamp) implements ProducerCheckResult {}

    record Rejected(RejectReason reason, String message) implements ProducerCheckResult {}
}
