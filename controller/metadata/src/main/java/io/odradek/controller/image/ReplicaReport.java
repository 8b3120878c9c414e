package io.odradek.controller.image;

import io.odradek.controller.image.tiering.RemoteLogHead;
import io.odradek.log.partition.LogCondition;
import java.util.Collections;
import java.util.Map;
import java.util.UUID;

/**
 * What a broker reports about a replica whose partition has no leader, or that cannot follow its leader.
 *
 * @param leaderEpoch the report is valid only during this leader epoch
 * @param committedOffset the highest offset that the replica knows to be committed, even beyond its log end
 * @param missingOffsets how many offsets below the log end are in holes
 * @param epochEndOffsets where the last few leader epochs end in this log; empty if it has no record
 * @param leaderLacksCommitted following the leader would truncate committed records
 * @param logStartOffset -1 if unknown, or if the records below it may have been copied back from the bucket since
 */
public record ReplicaReport(
        UUID topicId,
        int partition,
        int leaderEpoch,
        LogCondition condition,
        long logEndOffset,
        long committedOffset,
        long missingOffsets,
        Map<Integer, Long> epochEndOffsets,
        boolean leaderLacksCommitted,
        long logStartOffset) {

    /** The leader epoch of the last record, or -1. */
    public int lastEpoch() {
        return epochEndOffsets.isEmpty() ? -1 : Collections.max(epochEndOffsets.keySet());
    }

    /** Whether this log has all records of {@code other}, and more. */
    public boolean extendsLog(ReplicaReport other) {
        if (logEndOffset <= other.logEndOffset) {
            return false;
        }
        return other.lastEpoch() < 0
                || epochEndOffsets.getOrDefault(other.lastEpoch(), -1L) >= other.logEndOffset
                || (lastEpoch() > other.lastEpoch() && committedOffset > other.logEndOffset);
    }

    /** Whether both logs have the same records, provided that neither is damaged. */
    public boolean isSameLog(ReplicaReport other) {
        return logStartOffset >= 0
                && logStartOffset == other.logStartOffset
                && logEndOffset == other.logEndOffset
                && epochEndOffsets.equals(other.epochEndOffsets)
                // An emptied log has no epoch to show which records it had, and whose producers it remembers.
                && (lastEpoch() >= 0 || logEndOffset == 0);
    }

    /** Whether this log continues the remote log, so that it has every record that was uploaded, or starts after them. */
    public boolean reaches(RemoteLogHead head) {
        if (logEndOffset < head.endOffset()) {
            return false;
        }
        int epoch = epochEndOffsets.keySet().stream()
                .filter(e -> e <= head.endEpoch())
                .max(Integer::compare)
                .orElse(-1);
        return epoch < 0 || (epoch == head.endEpoch() && epochEndOffsets.getOrDefault(epoch, -1L) >= head.endOffset());
    }

    public static ReplicaReport fromProto(io.odradek.wire.control.ReplicaReport report) {
        return new ReplicaReport(
                Uuids.fromProto(report.getTopicId()),
                report.getPartition(),
                report.getLeaderEpoch(),
                LogCondition.ofCode(report.getCondition()),
                report.getLogEndOffset(),
                report.getCommittedOffset(),
                report.getMissingOffsets(),
                Map.copyOf(report.getEpochEndOffsetsMap()),
                report.getLeaderLacksCommitted(),
                report.hasLogStartOffset() ? report.getLogStartOffset() : -1);
    }

    public io.odradek.wire.control.ReplicaReport toProto() {
        return io.odradek.wire.control.ReplicaReport.newBuilder()
                .setTopicId(Uuids.toProto(topicId))
                .setPartition(partition)
                .setLeaderEpoch(leaderEpoch)
                .setCondition(condition.code())
                .setLogEndOffset(logEndOffset)
                .setCommittedOffset(committedOffset)
                .setMissingOffsets(missingOffsets)
                .putAllEpochEndOffsets(epochEndOffsets)
                .setLeaderLacksCommitted(leaderLacksCommitted)
                .setLogStartOffset(logStartOffset)
                .build();
    }
}
