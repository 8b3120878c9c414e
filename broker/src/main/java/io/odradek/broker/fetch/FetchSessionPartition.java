package io.odradek.broker.fetch;

import io.odradek.broker.replica.partition.FetchWatch;
import io.odradek.broker.replica.partition.PartitionReadResult;
import io.odradek.wire.api.ErrorCode;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** One partition of a fetch session. Confined to the session's shard. */
final class FetchSessionPartition {
    /** As the client names it; both are known once the metadata knows either. */
    private final String topic;

    private final UUID topicId;
    private final int partition;

    /** Null while no metadata explains the name. */
    private final @Nullable FetchWatch watch;

    private final int shard;
    private final ErrorCode unresolved;

    private FetchWatch.ReadRequest.Kind kind = FetchWatch.ReadRequest.Kind.CONSUMER;
    private long position;
    private int leaderEpoch;
    private int lastFetchedEpoch;
    private long flushed;
    private int bytesMax;

    private @Nullable PartitionReadResult readAhead;
    private int offsetsEpoch = -1;
    private long highWatermark = -1;
    private long logStartOffset = -1;
    private long lastStableOffset = -1;
    private long sentHighWatermark = Long.MIN_VALUE;
    private long sentLogStartOffset = Long.MIN_VALUE;

    /** Whether it is among {@link ReadyPartitionQueue}. */
    boolean ready;

    /** Whether it is in the session's list of those whose offsets changed. */
    boolean changed;

    /** No longer in the session; may still stand in its lists. */
    boolean removed;

    FetchSessionPartition(
            String topic, UUID topicId, int partition, @Nullable FetchWatch watch, int shard, ErrorCode unresolved) {
        this.topic = topic;
        this.topicId = topicId;
        this.partition = partition;
        this.watch = watch;
        this.shard = shard;
        this.unresolved = unresolved;
    }

    String topic() {
        return topic;
    }

    UUID topicId() {
        return topicId;
    }

    int partition() {
        return partition;
    }

    @Nullable
    FetchWatch watch() {
        return watch;
    }

    int shard() {
        return shard;
    }

    ErrorCode unresolved() {
        return unresolved;
    }

    boolean resolved() {
        return watch != null;
    }

    long position() {
        return position;
    }

    int leaderEpoch() {
        return leaderEpoch;
    }

    int bytesMax() {
        return bytesMax;
    }

    long highWatermark() {
        return highWatermark;
    }

    /** Below it every transaction is decided; for a follower, how far all replicas have compacted. */
    long lastStableOffset() {
        return lastStableOffset;
    }

    void setLastStableOffset(long offset) {
        lastStableOffset = offset;
    }

    /** For a follower. The offset only rises within a leader epoch. */
    void updateCompactedOffset(int epoch, long offset) {
        if (epoch == offsetsEpoch && offset > lastStableOffset) {
            lastStableOffset = offset;
            sentHighWatermark = Long.MIN_VALUE;
        }
    }

    long logStartOffset() {
        return logStartOffset;
    }

    /** The client names its position. */
    void start(
            FetchWatch.ReadRequest.Kind newKind,
            long offset,
            int newLeaderEpoch,
            int newLastFetchedEpoch,
            long newFlushed,
            int newBytesMax) {
        kind = newKind;
        position = offset;
        leaderEpoch = newLeaderEpoch;
        lastFetchedEpoch = newLastFetchedEpoch;
        flushed = newFlushed;
        bytesMax = newBytesMax;
        if (newKind == FetchWatch.ReadRequest.Kind.FOLLOWER_START) {
            // What it was told before may have come when it could not take it.
            sentHighWatermark = Long.MIN_VALUE;
            sentLogStartOffset = Long.MIN_VALUE;
        }
        dropReadAhead();
    }

    FetchWatch.ReadRequest readRequest(FetchWatch fetchWatch, boolean keepWatching) {
        FetchWatch.ReadRequest.Kind currentKind = kind;
        if (kind == FetchWatch.ReadRequest.Kind.FOLLOWER_START) {
            kind = FetchWatch.ReadRequest.Kind.FOLLOWER_STREAM;
        }
        return new FetchWatch.ReadRequest(
                fetchWatch, currentKind, position, leaderEpoch, lastFetchedEpoch, flushed, bytesMax, false, keepWatching);
    }

    /**
     * What was read for it on its shard, unasked. News without a read outdates the one before, too: that one says that there is
     * no more, and nobody would tell otherwise again.
     */
    void setReadAhead(@Nullable PartitionReadResult read) {
        dropReadAhead();
        readAhead = read;
    }

    /** Takes what was brought, if it is what would be read now. */
    @Nullable
    PartitionReadResult takeReadAhead(int budget) {
        PartitionReadResult read = readAhead;
        readAhead = null;
        if (read == null) {
            return null;
        }
        boolean fits = kind != FetchWatch.ReadRequest.Kind.FOLLOWER_START
                && read.sizeInBytes() <= budget
                && (read.slice() == null || read.slice().firstOffset() == position);
        if (!fits) {
            LogSlices.close(read);
            return null;
        }
        return read;
    }

    private void dropReadAhead() {
        if (readAhead != null) {
            LogSlices.close(readAhead);
            readAhead = null;
        }
    }

    void sent(PartitionReadResult read) {
        if (kind != FetchWatch.ReadRequest.Kind.CONSUMER && read.slice() != null) {
            position = read.nextOffset();
        }
    }

    /** Both only rise in one leader epoch: what says less was overtaken on its way. */
    void updateOffsets(int epoch, long newWatermark, long newLogStart) {
        if (epoch > offsetsEpoch) {
            offsetsEpoch = epoch;
            lastStableOffset = -1;
            highWatermark = newWatermark;
            logStartOffset = newLogStart;
        } else if (epoch == offsetsEpoch) {
            highWatermark = Math.max(highWatermark, newWatermark);
            logStartOffset = Math.max(logStartOffset, newLogStart);
        }
    }

    /** Whether it was sent records that were not committed by then, for all that is known here. */
    boolean isAboveHighWatermark() {
        return position > highWatermark;
    }

    /** Whether the client does not know yet what is known here. */
    boolean hasUnsentOffsets() {
        return highWatermark != sentHighWatermark || logStartOffset != sentLogStartOffset;
    }

    void markOffsetsSent() {
        sentHighWatermark = highWatermark;
        sentLogStartOffset = logStartOffset;
    }

    void remove() {
        removed = true;
        dropReadAhead();
    }

    /** Another one for the same partition at the same place, after the name got a meaning. */
    void copyPositionFrom(FetchSessionPartition other) {
        start(other.kind, other.position, other.leaderEpoch, other.lastFetchedEpoch, other.flushed, other.bytesMax);
    }
}
