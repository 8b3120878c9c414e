package io.odradek.broker.share;

import io.odradek.broker.replica.rules.PartitionKey;

/**
 * The delivery state of one share partition that this broker leads.
 *
 * @param acknowledged the records acknowledged since it was opened
 * @param locked the records that members have acquired
 * @param maxLocks {@code share.partition.max.record.locks}
 * @param delayed the entries of records that wait for their {@code delivery.time}
 * @param delayedLimitReached whether it has stopped reading ahead at {@code group.share.max.delayed.records}
 * @param deadLetterFailure why its dead-letter records cannot be written; empty if they can
 */
public record SharePartitionStatus(
        String group,
        PartitionKey partition,
        long acknowledged,
        long locked,
        int maxLocks,
        long delayed,
        boolean delayedLimitReached,
        long pendingDeadLetters,
        String deadLetterTopic,
        String deadLetterFailure) {}
