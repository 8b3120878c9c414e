package io.odradek.broker.replica.partition;

import io.odradek.broker.metadata.UsageTracker;
import io.odradek.broker.remote.PartitionTier;
import io.odradek.broker.remote.TierMode;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.broker.replica.rules.PartitionReplica;
import io.odradek.controller.image.mirror.MirrorImage;
import io.odradek.log.partition.PartitionLog;
import org.jspecify.annotations.Nullable;

/** A replica's state and its log. Use it only on the replica's event loop, and do not retain it. */
public final class PartitionAccess {

    private final PartitionKey key;
    private final String topic;
    private final PartitionReplica replica;
    private final PartitionLog log;
    private @Nullable PartitionTier tier;
    private int usagePeriod;
    private long settledOffset = Long.MAX_VALUE;

    public PartitionAccess(PartitionKey key, String topic, PartitionReplica replica, PartitionLog log) {
        this.key = key;
        this.topic = topic;
        this.replica = replica;
        this.log = log;
    }

    public PartitionKey key() {
        return key;
    }

    public String topic() {
        return topic;
    }

    public PartitionReplica replica() {
        return replica;
    }

    /** The local log, whose own start offset ignores tiered storage. */
    public PartitionLog log() {
        return log;
    }

    /** The partition name, such as {@code orders-3}. */
    public String name() {
        return topic + "-" + key.partition();
    }

    /** Null unless the topic is tiered, or the partition still has a remote log. */
    public @Nullable PartitionTier tier() {
        return tier;
    }

    void setTier(@Nullable PartitionTier newTier) {
        tier = newTier;
    }

    /** Compaction and uploads stay below this offset; see {@link MirrorImage#settledOffset}. */
    public long settledOffset() {
        return settledOffset;
    }

    void setSettledOffset(long offset) {
        settledOffset = offset;
    }

    /** Call after an append, as leader or follower. */
    void markWritten(UsageTracker usage) {
        usagePeriod = usage.onAppend(key.topicId(), key.partition(), usagePeriod);
    }

    public TierMode tierMode() {
        return tier == null ? TierMode.UNTIERED : tier.mode();
    }

    /** The start offset of the whole log, as clients see it. */
    public long logStartOffset() {
        return tier == null ? log.logStartOffset() : tier.logStartOffset();
    }

    /** The first offset that may be served from the local log. */
    public long localReadableStart() {
        return tier == null ? log.logStartOffset() : tier.localReadableStart();
    }

    @Override
    public String toString() {
        return name();
    }
}
