package io.odradek.broker.coordinator.share;

import java.util.List;

/**
 * The delivery state of a share partition, or a change to it.
 *
 * @param stateEpoch incremented when an admin resets the group's offset
 * @param leaderEpoch of the partition leader that delivers the records
 * @param startOffset all records below it are finished; -1 if uninitialized
 * @param records the delivered records from the start offset on, in order
 */
public record ShareState(int stateEpoch, int leaderEpoch, long startOffset, List<OffsetSpan<DeliveryStatus>> records) {
    public static final long UNINITIALIZED = -1;

    /** The state of an unknown share partition. */
    public static final ShareState NONE = new ShareState(0, 0, UNINITIALIZED, List.of());

    /** With only some of its spans. */
    public ShareState part(int from, int to) {
        return new ShareState(stateEpoch, leaderEpoch, startOffset, records.subList(from, to));
    }

    /** The number of finished records from the start offset on (KIP-1226); -1 if uninitialized. */
    public int done() {
        long done = records.stream()
                .filter(span -> span.value().equals(DeliveryStatus.DONE))
                .mapToLong(OffsetSpan::size)
                .sum();
        return startOffset == UNINITIALIZED ? -1 : Math.clamp(done, 0, Integer.MAX_VALUE);
    }
}
