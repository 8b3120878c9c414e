package io.odradek.broker.fetch;

import io.odradek.broker.replica.request.FetchWatch;
import io.odradek.broker.replica.request.PartitionReadResult;
import io.odradek.wire.api.ErrorCode;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The state of one partition in a fetch session. Confined to the session's event loop. */
final class FetchSessionPartition {
    private final FetchSessionPartitions.ClientKey name;

    /** Null while the metadata has no such partition. */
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
    private long compactedOffset = -1;
    private long sentHighWatermark = Long.MIN_VALUE;
    private long sentLogStartOffset = Long.MIN_VALUE;

    /** Whether it is queued in {@link ReadyPartitionQueue}. */
    boolean ready;

    /** Whether it is in the session's list of partitions whose offsets changed. */
    boolean changed;

    /** Whether it has records that did not fit into the last response for which it was read. */
    boolean hasBacklog;

    /** Removed from the session; it may still be in the session's lists. */
    boolean removed;

    FetchSessionPartition(
            FetchSessionPartitions.ClientKey name, @Nullable FetchWatch watch, int shard, ErrorCode unresolved) {
        this.name = name;
        this.watch = watch;
        this.shard = shard;
        this.unresolved = unresolved;
    }

    String topic() {
        return name.topic();
    }

    UUID topicId() {
        return name.topicId();
    }

    int partition() {
        return name.partition();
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

    boolean isUnknown() {
        return unresolved == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION || unresolved == ErrorCode.UNKNOWN_TOPIC_ID;
    }

    long position() {
        return position;
    }

    int bytesMax() {
        return bytesMax;
    }

    long highWatermark() {
        return highWatermark;
    }

    /** -1 for a follower. */
    long lastStableOffset() {
        return lastStableOffset;
    }

    /** The offset up to which all replicas have compacted; -1 for a consumer. */
    long compactedOffset() {
        return compactedOffset;
    }

    void setLastStableOffset(long offset) {
        lastStableOffset = offset;
    }

    /** For a follower. The offset only rises within a leader epoch. */
    void updateCompactedOffset(int epoch, long offset) {
        if (epoch == offsetsEpoch && offset > compactedOffset) {
            compactedOffset = offset;
            sentHighWatermark = Long.MIN_VALUE;
        }
    }

    long logStartOffset() {
        return logStartOffset;
    }

    /** Sets the fetch position from the client's request. */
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
        hasBacklog = false;
        if (newKind == FetchWatch.ReadRequest.Kind.FOLLOWER_START) {
            // The follower may have ignored offsets that were sent before this restart.
            sentHighWatermark = Long.MIN_VALUE;
            sentLogStartOffset = Long.MIN_VALUE;
        }
        dropReadAhead();
    }

    /**
     * Starts waiting for records without a read, if the consumer continues after the last ones and nothing has changed
     * since they were read. A last fetched epoch needs the read, which checks it.
     */
    boolean tryWaitAtEnd() {
        return watch != null
                && readAhead == null
                && lastFetchedEpoch < 0
                && position <= highWatermark
                && watch.acceptOffer(position, leaderEpoch, bytesMax);
    }

    FetchWatch.ReadRequest readRequest(FetchWatch fetchWatch, boolean keepWatching) {
        FetchWatch.ReadRequest.Kind currentKind = kind;
        if (kind == FetchWatch.ReadRequest.Kind.FOLLOWER_START) {
            kind = FetchWatch.ReadRequest.Kind.FOLLOWER_STREAM;
        }
        return new FetchWatch.ReadRequest(
                fetchWatch,
                currentKind,
                position,
                leaderEpoch,
                lastFetchedEpoch,
                flushed,
                bytesMax,
                false,
                keepWatching);
    }

    /**
     * Stores a read that the partition's event loop made ahead of a request. A notification without a read also
     * discards the previous one, which would wrongly report that there is no more data, with no later notification to
     * correct it.
     */
    void setReadAhead(@Nullable PartitionReadResult read) {
        dropReadAhead();
        readAhead = read;
    }

    int readAheadBytes() {
        return readAhead == null ? 0 : readAhead.sizeInBytes();
    }

    /** For a follower that was sent the last records: whether the next ones will be notified, without another read. */
    boolean tryFollowEnd() {
        return watch != null && watch.acceptOffer(position, leaderEpoch, bytesMax);
    }

    /** Takes the read-ahead result, if it matches what a read would return now. */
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

    /** Both offsets only increase within a leader epoch, so a lower value is a stale update. */
    void updateOffsets(int epoch, long newWatermark, long newLogStart) {
        if (epoch > offsetsEpoch) {
            offsetsEpoch = epoch;
            lastStableOffset = -1;
            compactedOffset = -1;
            highWatermark = newWatermark;
            logStartOffset = newLogStart;
        } else if (epoch == offsetsEpoch) {
            highWatermark = Math.max(highWatermark, newWatermark);
            logStartOffset = Math.max(logStartOffset, newLogStart);
        }
    }

    /** Whether it was sent records beyond the last known high watermark. */
    boolean isAboveHighWatermark() {
        return position > highWatermark;
    }

    /**
     * Whether the high watermark or log start offset changed since they were last sent. A follower gets neither until a
     * read has checked its position, because it would apply them to records that may diverge.
     */
    boolean hasUnsentOffsets() {
        return kind != FetchWatch.ReadRequest.Kind.FOLLOWER_START
                && (highWatermark != sentHighWatermark || logStartOffset != sentLogStartOffset);
    }

    void markOffsetsSent() {
        sentHighWatermark = highWatermark;
        sentLogStartOffset = logStartOffset;
    }

    void remove() {
        removed = true;
        dropReadAhead();
    }

    /** Takes over the position of the entry that this one replaces after the partition was resolved again. */
    void copyPositionFrom(FetchSessionPartition other) {
        start(other.kind, other.position, other.leaderEpoch, other.lastFetchedEpoch, other.flushed, other.bytesMax);
    }
}
