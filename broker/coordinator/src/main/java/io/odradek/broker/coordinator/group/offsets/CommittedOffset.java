package io.odradek.broker.coordinator.group.offsets;

import io.odradek.common.id.KafkaUuid;
import io.odradek.wire.codec.Limits;
import io.odradek.wire.coordinator.CoordinatorRecord;
import io.odradek.wire.coordinator.OffsetCommitKey;
import io.odradek.wire.coordinator.OffsetCommitValue;
import java.util.UUID;

/**
 * The offset that a group has committed for a partition.
 *
 * @param leaderEpoch of the last consumed record; -1 if the client did not send it
 * @param commitTimestampMs epoch milliseconds
 * @param expireTimestampMs epoch milliseconds; -1 if the broker's retention applies
 * @param topicId all zeroes if the broker did not know it at commit time
 * @param mirroredAt if a cluster mirror stored it, the metadata offset at which that chose the value; otherwise -1
 */
public record CommittedOffset(
        long offset,
        int leaderEpoch,
        String metadata,
        long commitTimestampMs,
        long expireTimestampMs,
        UUID topicId,
        long mirroredAt) {
    /** For a client's commit. */
    public CommittedOffset(
            long offset,
            int leaderEpoch,
            String metadata,
            long commitTimestampMs,
            long expireTimestampMs,
            UUID topicId) {
        this(offset, leaderEpoch, metadata, commitTimestampMs, expireTimestampMs, topicId, -1);
    }

    private static final String HIDDEN_PREFIX = "__deleted_";

    private static final int WITH_EXPIRY = 1;
    private static final int WITH_LEADER_EPOCH = 3;
    private static final int WITH_TOPIC_ID = 4;

    static CommittedOffset of(OffsetCommitValue value) {
        return new CommittedOffset(
                value.offset(),
                value.leaderEpoch(),
                value.metadata(),
                value.commitTimestamp(),
                value.expireTimestamp(),
                value.topicId(),
                value.mirroredAt());
    }

    /** Whether it is stored under {@code name} only because its topic is deleted, so that clients must not see it. */
    public boolean isHiddenUnder(String name) {
        // No real topic has its own id in its name.
        return name.startsWith(HIDDEN_PREFIX) && name.equals(hiddenName(topicId));
    }

    /** The name under which the offsets of a deleted topic are stored; see {@link OffsetPlacement}. */
    static String hiddenName(UUID topicId) {
        return HIDDEN_PREFIX + KafkaUuid.print(topicId);
    }

    /** Whether it was committed for an earlier or later topic with the same name. */
    public boolean isForOtherTopicId(UUID topicId) {
        return !this.topicId.equals(Limits.ZERO_UUID)
                && !topicId.equals(Limits.ZERO_UUID)
                && !this.topicId.equals(topicId);
    }

    CoordinatorRecord record(OffsetCommitKey key) {
        int version = version();
        OffsetCommitValue.Builder value =
                OffsetCommitValue.builder().offset(offset).metadata(metadata).commitTimestamp(commitTimestampMs);
        if (version == WITH_EXPIRY) {
            value.expireTimestamp(expireTimestampMs);
        } else {
            value.leaderEpoch(leaderEpoch);
        }
        if (version == WITH_TOPIC_ID) {
            value.topicId(topicId).mirroredAt(mirroredAt);
        }
        return CoordinatorRecord.of(key, value.build(), version);
    }

    private int version() {
        if (expireTimestampMs >= 0) {
            return WITH_EXPIRY;
        }
        return topicId.equals(Limits.ZERO_UUID) ? WITH_LEADER_EPOCH : WITH_TOPIC_ID;
    }
}
