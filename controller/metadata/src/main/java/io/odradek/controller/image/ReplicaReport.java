package io.odradek.controller.image;

import io.odradek.log.partition.LogCondition;
import java.util.Collections;
import java.util.List;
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
        boolean leaderLacksCommitted) {
    private static final List<LogCondition> CONDITIONS = List.of(LogCondition.values());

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
        int code = report.getCondition();
        return new ReplicaReport(
                Uuids.fromProto(report.getTopicId()),
                report.getPartition(),
                report.getLeaderEpoch(),
                code >= 0 && code < CONDITIONS.size() ? CONDITIONS.get(code) : LogCondition.UNREADABLE,
                report.getLogEndOffset(),
                report.getCommittedOffset(),
                report.getMissingOffsets(),
                Map.copyOf(report.getEpochEndOffsetsMap()),
                report.getLeaderLacksCommitted());
    }

    public io.odradek.wire.control.ReplicaReport toProto() {
        return io.odradek.wire.control.ReplicaReport.newBuilder()
                .setTopicId(Uuids.toProto(topicId))
                .setPartition(partition)
                .setLeaderEpoch(leaderEpoch)
                .setCondition(CONDITIONS.indexOf(condition))
                .setLogEndOffset(logEndOffset)
                .setCommittedOffset(committedOffset)
                .setMissingOffsets(missingOffsets)
                .putAllEpochEndOffsets(epochEndOffsets)
                .setLeaderLacksCommitted(leaderLacksCommitted)
                .build();
    }
}
