package io.odradek.tools.explain.facts;

import org.apache.kafka.common.TopicPartition;

/**
 * The leader of a tiered partition, or a follower that is recalling it.
 *
 * @param start the start offset of the whole log
 * @param localStart the first offset that is read from the local log
 * @param remoteEnd the next offset to upload
 * @param pendingBytes the size of the records from there on
 * @param copyLag whether the topic's configs delay its uploads on purpose
 * @param recalled during a recall, the offset up to which this replica has copied the log; -1 if it has not begun
 */
public record TieredReplica(
        int broker,
        TopicPartition partition,
        boolean leader,
        Mode mode,
        long start,
        long localStart,
        long remoteEnd,
        long remoteBytes,
        long pendingBytes,
        boolean copyLag,
        long recalled) {

    /** The partition's state with respect to tiered storage. */
    public enum Mode {
        ACTIVATING,
        TIERED,
        COPY_DISABLED,
        RECALLING,
        REMOVING,
        UNRECOGNIZED
    }

    /** The size of the whole log, with the records that are in both tiers counted once. */
    public long totalBytes() {
        return remoteBytes + pendingBytes;
    }

    /** Whether reading this offset needs the object store. */
    public boolean isRemote(long offset) {
        return offset >= start && offset < localStart;
    }

    /** The share of the remote offsets that a recall has copied, from 0 to 1. */
    public double recalledShare() {
        return remoteEnd <= start ? 1 : Math.clamp((recalled - start) / (double) (remoteEnd - start), 0, 1);
    }
}
