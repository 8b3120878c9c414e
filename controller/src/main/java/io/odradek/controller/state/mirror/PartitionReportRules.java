package io.odradek.controller.state.mirror;

import io.odradek.controller.image.MirrorRecords;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.Uuids;
import io.odradek.controller.image.mirror.MirrorTopic;
import io.odradek.controller.image.tiering.RemoteLogHead;
import io.odradek.controller.record.MetadataRecords;
import io.odradek.wire.control.metadata.PartitionChangeRecord;
import io.odradek.wire.control.metadata.Uuid;
import io.odradek.wire.control.mirror.LogBound;
import io.odradek.wire.control.mirror.MirrorFailure;
import io.odradek.wire.control.mirror.MirrorPartitionRecord;
import io.odradek.wire.control.mirror.MirrorPhase;
import io.odradek.wire.control.mirror.PartitionReport;
import io.odradek.wire.control.mirror.PartitionReports;
import io.odradek.wire.control.mirror.Rejoin;
import io.odradek.wire.control.mirror.Rewind;
import io.odradek.wire.control.mirror.TopicRef;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Applies what the leaders of mirror partitions report. A report that is out of date is ignored; its leader sees why. */
record PartitionReportRules(MirrorDraft draft, int brokerId) {
    void apply(PartitionReports request) {
        Set<TopicRef> sealing = new LinkedHashSet<>();
        for (PartitionReport report : request.getReportsList()) {
            @Nullable MirrorTopic topic = draft.topic(report.getTopic()).orElse(null);
            @Nullable
            PartitionImage partition =
                    topic == null ? null : draft.hosted(topic).partition(report.getPartition());
            if (topic == null
                    || partition == null
                    || partition.leader() != brokerId
                    || partition.leaderEpoch() != report.getLeaderEpoch()) {
                continue;
            }
            MirrorPartitionRecord old = topic.partition(report.getPartition());
            MirrorPartitionRecord.Builder next = old.toBuilder();
            if (topic.isRunning()) {
                whileRunning(report, partition, next);
            } else if (topic.phase() == MirrorPhase.SEALING) {
                whileSealing(report, partition, next);
                sealing.add(report.getTopic());
            }
            if (!next.build().equals(old)) {
                draft.add(MirrorRecords.partition(topic.id(), report.getPartition(), next.build()));
            }
        }
        sealing.forEach(new MirrorPhases(draft)::stopIfSealed);
    }

    private void whileRunning(PartitionReport report, PartitionImage partition, MirrorPartitionRecord.Builder state) {
        if (report.hasFailure()) {
            state.setFailure(report.getFailure());
        } else if (report.hasJoinedAt() && state.hasRejoin()) {
            state.clearRejoin().setBound(bound(report.getJoinedAt(), partition.leaderEpoch()));
        } else if (report.hasRewind() && state.hasRejoin()) {
            @Nullable
            MirrorFailure refusal = rewind(report, partition, state.getRejoin().getStableOffset(), state)
                    ? null
                    : uploaded(state.getRejoin());
            if (refusal == null) {
                state.clearRejoin();
            } else {
                state.setFailure(refusal);
            }
        }
    }

    private static MirrorFailure uploaded(Rejoin rejoin) {
        return MirrorFailure.newBuilder()
                .setMessage(
                        "Its records from offset %d on differ from the source's, and are already in the object store. Stop the topic with --force, save those records, delete it, and start it again."
                                .formatted(rejoin.getStableOffset()))
                .build();
    }

    private void whileSealing(PartitionReport report, PartitionImage partition, MirrorPartitionRecord.Builder state) {
        if (state.hasParting()) {
            if (report.hasSealed()) {
                state.getPartingBuilder().setSealed(true);
            }
        } else if (report.hasParting()) {
            state.setParting(report.getParting())
                    .setBound(bound(report.getParting().getOffset(), partition.leaderEpoch()));
        } else if (report.hasRewind()) {
            long settled = draft.image()
                    .mirrors()
                    .settledOffset(Uuids.fromProto(report.getTopic().getTopicId()), report.getPartition());
            // If an upload got in between, the leader sees it, and ends the copy without a rewind.
            var _ = rewind(report, partition, settled, state);
        }
    }

    /**
     * Gives up committed records, so it is an unclean election of the same leader: the other replicas quarantine and
     * truncate those records before they are in sync again. Returns false if the remote log has passed {@code settled}.
     */
    private boolean rewind(
            PartitionReport report, PartitionImage partition, long settled, MirrorPartitionRecord.Builder state) {
        Uuid topicId = report.getTopic().getTopicId();
        @Nullable RemoteLogHead head = draft.image().tiering().head(Uuids.fromProto(topicId), partition.partition());
        if (head != null && head.nextUploadOffset() > settled) {
            return false;
        }
        draft.add(MetadataRecords.partitionChange(PartitionChangeRecord.newBuilder()
                .setTopicId(topicId)
                .setPartition(partition.partition())
                .setIsr(MetadataRecords.ints(List.of(partition.leader())))
                .setEligibleLeaderReplicas(MetadataRecords.ints(List.of()))
                .setLeaderEpochBump(true)
                .setLeaderRecoveryState(1)
                .build()));
        Rewind rewind = report.getRewind();
        state.setBound(bound(rewind.getOffset(), partition.leaderEpoch() + 1))
                .setRewindEpoch(partition.leaderEpoch() + 1)
                .setDiscardedFrom(rewind.getOffset())
                .setDiscardedTo(rewind.getLogEndOffset());
        return true;
    }

    private static LogBound bound(long offset, int leaderEpoch) {
        return LogBound.newBuilder()
                .setOffset(offset)
                .setLeaderEpoch(leaderEpoch)
                .build();
    }
}
