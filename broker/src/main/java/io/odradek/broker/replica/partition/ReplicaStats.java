package io.odradek.broker.replica.partition;

import io.odradek.broker.replica.rules.PartitionKey;
import java.util.OptionalLong;

/**
 * One replica at one moment.
 *
 * @param directory of its log
 * @param isrSize the size of the ISR where it leads, else 0
 * @param lastStableOffsetLag committed records from the first of an open transaction on
 * @param lag where it follows: the records that it lacks up to the watermark that its leader told last
 * @param uncleanable whether compaction has given up on it
 */
public record ReplicaStats(
        String topic,
        PartitionKey key,
        String directory,
        int leader,
        int isrSize,
        long logStartOffset,
        long logEndOffset,
        int segments,
        int producers,
        long lastStableOffsetLag,
        OptionalLong lag,
        boolean uncleanable) {}
