package io.odradek.broker.mirror.fetch;

import io.odradek.broker.remote.PartitionTier;
import io.odradek.controller.image.mirror.MirrorTopic;
import io.odradek.controller.image.tiering.RemoteLogHead;
import io.odradek.log.partition.ProducerState;
import io.odradek.wire.control.mirror.MirrorFailure;
import io.odradek.wire.control.mirror.MirrorPartitionRecord;
import io.odradek.wire.control.mirror.Parting;
import io.odradek.wire.control.mirror.PartitionReport;
import io.odradek.wire.control.mirror.Rejoin;
import io.odradek.wire.control.mirror.Rewind;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Decides what a partition's leader reports when an existing log becomes a mirror's, and when a copy ends. The controller
 * records each step before the log changes, so that another leader can take over at any point. An empty result means that
 * the leader has to wait. Confined to its event loop.
 */
final class Handover {
    private static final int ABORTED_MAX = 100;

    private final MirrorLog log;
    private boolean sealed;

    Handover(MirrorLog log) {
        this.log = log;
    }

    Optional<PartitionReport.Builder> join(Rejoin rejoin) {
        PartitionReport.Builder report = PartitionReport.newBuilder();
        if (log.end() <= rejoin.getOffset()) {
            return Optional.of(report.setJoinedAt(log.end()));
        }
        if (!rejoin.getMayDiscard()) {
            return failure(
                    "It has records from offset %d on that the source lacks. Stop the topic with --force; starting it with --force then moves them to quarantine, if it was mirrored before."
                            .formatted(rejoin.getOffset()));
        }
        if (log.hosted().isCompacting()) {
            return Optional.empty();
        }
        boolean clean = canRewind(rejoin.getStableOffset());
        return Optional.of(
                report.setRewind(rewind(rejoin.getOffset()).toBuilder().setCopyAgain(!clean)));
    }

    private static Optional<PartitionReport.Builder> failure(String message) {
        return Optional.of(PartitionReport.newBuilder()
                .setFailure(MirrorFailure.newBuilder().setMessage(message)));
    }

    private boolean canRewind(long settled) {
        return uploadedEnd() <= settled && !log.hosted().log().isCompactedBeyond(settled);
    }

    private long uploadedEnd() {
        @Nullable PartitionTier tier = log.hosted().access().tier();
        @Nullable RemoteLogHead head = tier == null ? null : tier.head();
        return head == null ? 0 : head.nextUploadOffset();
    }

    private Rewind rewind(long offset) {
        return Rewind.newBuilder().setOffset(offset).setLogEndOffset(log.end()).build();
    }

    CompletableFuture<Optional<PartitionReport.Builder>> end(MirrorTopic topic, SourceProgress source) {
        int partition = log.hosted().key().partition();
        MirrorPartitionRecord state = topic.partition(partition);
        if (state.hasParting() && !sealed) {
            log.abortOpenTransactions();
            log.leaveUnused(
                    state.getParting().getOffset() + topic.record().getStop().getSkipOffsets());
            sealed = true;
        }
        if (!log.isCommitted()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        if (state.hasParting()) {
            return CompletableFuture.completedFuture(
                    Optional.of(PartitionReport.newBuilder().setSealed(true)));
        }
        if (!topic.record().getEndsAtCheckpoint() || state.hasRejoin()) {
            return CompletableFuture.completedFuture(parting(state, source, false));
        }
        long cut = MirrorTopic.at(topic.checkpoint().getEndOffsetsList(), partition);
        long settled = MirrorTopic.at(topic.checkpoint().getStableOffsetsList(), partition);
        // What follows the cut may stay, up to the first commit: other records belong to no transaction, or are
        // aborted.
        return log.firstCommit(cut).thenApply(commit -> {
            if (commit >= log.end()) {
                return parting(state, source, log.hosted().access().localReadableStart() > Math.max(cut, log.start()));
            }
            if (log.hosted().isCompacting()) {
                return Optional.empty();
            }
            return canRewind(settled)
                    ? Optional.of(PartitionReport.newBuilder().setRewind(rewind(commit)))
                    : parting(state, source, true);
        });
    }

    private Optional<PartitionReport.Builder> parting(
            MirrorPartitionRecord state, SourceProgress source, boolean beyondCheckpoint) {
        List<ProducerState> open = log.openTransactions();
        long shared = state.getFailure().getDiverged()
                ? 0
                : Math.min(log.end(), state.hasRejoin() ? state.getRejoin().getOffset() : Long.MAX_VALUE);
        long stable = Math.min(
                open.isEmpty() ? shared : Math.min(shared, open.getFirst().transactionStart()),
                state.hasRejoin() ? state.getRejoin().getStableOffset() : Long.MAX_VALUE);
        Parting.Builder parting = Parting.newBuilder()
                .setOffset(log.end())
                .setShared(Rejoin.newBuilder().setOffset(shared).setStableOffset(stable))
                .setSourceEndOffset(source.end())
                .setSourceSeenMs(source.seenMs())
                .setAbortedTotal(open.size())
                .setBeyondCheckpoint(beyondCheckpoint);
        open.stream()
                .limit(ABORTED_MAX)
                .forEach(producer -> parting.addAbortedBuilder()
                        .setProducerId(producer.producerId())
                        .setProducerEpoch(producer.epoch())
                        .setFirstOffset(producer.transactionStart()));
        return Optional.of(PartitionReport.newBuilder().setParting(parting));
    }
}
