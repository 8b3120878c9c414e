package io.odradek.it.oracle;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * The effect of one node's loss and return on the producers.
 *
 * @param what the event's name in reports
 * @param led the partitions that the node led when it was lost
 * @param followed the partitions that it only followed
 * @param lostNanos when the node was lost
 * @param backNanos when it was restarted
 * @param inSyncNanos when every replica was in sync again
 */
public record Outage(
        String what, Set<Integer> led, Set<Integer> followed, long lostNanos, long backNanos, long inSyncNanos) {
    public Outage {
        led = new TreeSet<>(led);
        followed = new TreeSet<>(followed);
    }

    /** The longest gap between acknowledgements on any of the partitions, from the loss until the restart. */
    public long lossGapMs(List<ProduceResults> results, Set<Integer> partitions) {
        return gapMs(results, partitions, lostNanos, backNanos);
    }

    /** The longest gap between acknowledgements while the node rejoined. */
    public long returnGapMs(List<ProduceResults> results, Set<Integer> partitions) {
        return gapMs(results, partitions, backNanos, inSyncNanos);
    }

    private static long gapMs(List<ProduceResults> results, Set<Integer> partitions, long from, long to) {
        return IntStream.range(0, results.size())
                        .filter(partitions::contains)
                        .mapToLong(p -> results.get(p).longestGapNanos(from, to))
                        .max()
                        .orElse(0)
                / 1_000_000;
    }
}
