package io.odradek.controller.state.mirror;

import io.odradek.controller.image.MirrorRecords;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.Uuids;
import io.odradek.controller.image.mirror.MirrorTopic;
import io.odradek.controller.image.tiering.RemoteLogHead;
import io.odradek.controller.state.replica.MirrorEdits;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.control.mirror.LogBound;
import io.odradek.wire.control.mirror.MirrorFailure;
import io.odradek.wire.control.mirror.MirrorPartitionRecord;
import io.odradek.wire.control.mirror.MirrorPhase;
import io.odradek.wire.control.mirror.PartitionReport;
import io.odradek.wire.control.mirror.PartitionReports;
import io.odradek.wire.control.mirror.Rewind;
import io.odradek.wire.control.mirror.TopicRef;
import java.util.LinkedHashSet;
import java.util.Optional;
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
            long settled = state.getRejoin().getStableOffset();
            boolean uploaded = isUploadedBeyond(report, settled);
            boolean rewound = !uploaded && rewind(report, partition, state);
            if (rewound) {
                state.clearRejoin();
            }
            if (uploaded || (rewound && report.getRewind().getCopyAgain())) {
                state.setFailure(cannotRewind(settled));
            }
        }
    }

    private static MirrorFailure cannotRewind(long offset) {
        return MirrorFailure.newBuilder()
                .setCopyAgain(true)
                .setDiverged(true)
                .setMessage(
                        "Its records from offset %d on differ from the source's, and are already compacted or in the object store. The mirror is replacing the topic by a new copy."
                                .formatted(offset))
                .build();
    }

    private void whileSealing(PartitionReport report, PartitionImage partition, MirrorPartitionRecord.Builder state) {
        if (state.hasParting()) {
            if (report.hasSealed()) {
                state.getPartingBuilder().setSealed(true);
            }
        } else if (report.hasParting()) {
            MirrorTopic topic = draft.topic(report.getTopic()).orElseThrow();
            state.setParting(report.getParting())
                    .setBound(bound(report.getParting().getOffset(), partition.leaderEpoch()));
            new OwnerRules(draft).raise(topic.id(), partition, topic.record().getMoveLeaderEpoch());
        } else if (report.hasRewind()) {
            long settled = draft.image()
                    .mirrors()
                    .settledOffset(Uuids.fromProto(report.getTopic().getTopicId()), report.getPartition());
            // If an upload got in between, the leader sees it, and ends the copy without a rewind.
            var _ = !isUploadedBeyond(report, settled) && rewind(report, partition, state);
        }
    }

    private boolean isUploadedBeyond(PartitionReport report, long offset) {
        @Nullable
        RemoteLogHead head =
                draft.image().tiering().head(Uuids.fromProto(report.getTopic().getTopicId()), report.getPartition());
        return head != null && head.nextUploadOffset() > offset;
    }

    /** Returns false if another leader will have to ask again. */
    private boolean rewind(PartitionReport report, PartitionImage partition, MirrorPartitionRecord.Builder state) {
        Optional<MetadataRecord> change = MirrorEdits.rewind(
                draft.context(),
                draft.hosted(draft.topic(report.getTopic()).orElseThrow()),
                partition,
                report.getRewind().getOffset());
        if (change.isEmpty()) {
            return false;
        }
        draft.add(change.get());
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
