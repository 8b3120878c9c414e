package io.odradek.broker.replica.partition;

import io.odradek.broker.replica.rules.PartitionKey;
import java.util.OptionalLong;

/**
 * One replica at one moment.
 *
 * @param folder of its log
 * @param inSync the size of the ISR where it leads, else 0
 * @param undecided committed records from the first of an open transaction on
 * @param lag where it follows: the records that it lacks up to the watermark that its leader told last
 * @param uncleanable whether compaction has given up on it
 */
public record ReplicaFigures(
        String topic,
        PartitionKey key,
        String folder,
        int leader,
        int inSync,
        long start,
        long end,
        int segments,
        int producers,
        long undecided,
        OptionalLong lag,
        boolean uncleanable) {}
