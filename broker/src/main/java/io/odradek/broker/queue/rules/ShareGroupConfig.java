package io.odradek.broker.queue.rules;

import io.odradek.controller.image.config.ShareAutoOffsetReset;

/**
 * What holds for one share group.
 *
 * @param maxLocks how many records of a partition may be held, or wait for their dead letters
 * @param deliveryLimit how often a record is delivered at most
 * @param deadLetterTopic empty for none
 * @param copyRecords whether a dead letter has its record
 */
public record ShareGroupConfig(
        int lockMs,
        int maxLocks,
        int deliveryLimit,
        ShareAutoOffsetReset start,
        boolean readsCommitted,
        boolean renewEnabled,
        String deadLetterTopic,
        boolean copyRecords) {}
