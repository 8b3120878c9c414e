package io.odradek.broker.mirror.fetch;

import io.odradek.wire.api.MirrorState;

/**
 * What only its leader knows about a mirror partition.
 *
 * @param message why it has failed or waits; may be empty
 * @param sourceOffset the source's high watermark when it was last seen; -1 if unknown, like the next two
 * @param offset this cluster's high watermark
 * @param lagMs since the partition last had everything that the source had
 * @param recoveryOffset a failover would keep at least the records below it; -1 if unknown
 * @param recoveryMs the age of the oldest record that a failover might lose
 * @param quietMs for how long the source has had no new record; -1 if unknown
 */
public record PartitionProgress(
        String mirror,
        String topic,
        int partition,
        MirrorState state,
        String message,
        long sourceOffset,
        long offset,
        long lagMs,
        long recoveryOffset,
        long recoveryMs,
        long quietMs) {
    /** For a partition without a cut. */
    public PartitionProgress(
            String mirror,
            String topic,
            int partition,
            MirrorState state,
            String message,
            long sourceOffset,
            long offset,
            long lagMs) {
        this(mirror, topic, partition, state, message, sourceOffset, offset, lagMs, offset, lagMs, -1);
    }

    /** In offsets; 0 if unknown. */
    public long lag() {
        return offset < 0 ? 0 : Math.max(0, sourceOffset - offset);
    }
}
