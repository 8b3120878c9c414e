package io.odradek.broker.share.rules;

import io.odradek.config.ShareAutoOffsetReset;

/**
 * The delivery settings in effect for one share group.
 *
 * @param maxLocks how many records of a partition may be acquired or wait for their dead-letter records
 * @param deliveryLimit the delivery count limit
 * @param deadLetterTopic empty for none
 * @param copyRecords whether a dead-letter record contains the original key, value and headers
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
