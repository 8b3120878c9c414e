package io.odradek.broker.coordinator.share;

import java.util.List;

/**
 * How far a share partition is, or what has changed in that.
 *
 * @param stateEpoch grows when an operator lets the group begin anew there
 * @param leaderEpoch of the partition's leader that delivers
 * @param startOffset all below it is finished; -1 before the group has begun
 * @param records those from there on that were delivered, in order
 */
public record ShareState(int stateEpoch, int leaderEpoch, long startOffset, List<OffsetSpan<DeliveryStatus>> records) {
    public static final long UNINITIALIZED = -1;

    /** Of a share partition that nobody has heard of. */
    public static final ShareState NONE = new ShareState(0, 0, UNINITIALIZED, List.of());

    /** With only some of its spans. */
    public ShareState part(int from, int to) {
        return new ShareState(stateEpoch, leaderEpoch, startOffset, records.subList(from, to));
    }

    /** How many records from the start offset on are finished (KIP-1226); -1 before the group has begun. */
    public int done() {
        long done = records.stream()
                .filter(span -> span.value().equals(DeliveryStatus.DONE))
                .mapToLong(OffsetSpan::size)
                .sum();
        return startOffset == UNINITIALIZED ? -1 : Math.clamp(done, 0, Integer.MAX_VALUE);
    }
}
