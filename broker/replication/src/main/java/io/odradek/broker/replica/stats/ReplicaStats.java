package io.odradek.broker.replica.stats;

import io.odradek.broker.replica.rules.PartitionKey;
import java.util.OptionalLong;

/**
 * A snapshot of one replica's statistics, for metrics.
 *
 * @param directory the directory of its log
 * @param isrSize the size of the ISR on a leader; otherwise 0
 * @param lastStableOffsetLag the high watermark minus the last stable offset
 * @param lag on a follower, the records that it lacks up to the leader's last reported high watermark
 * @param uncleanable whether compaction has failed permanently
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
