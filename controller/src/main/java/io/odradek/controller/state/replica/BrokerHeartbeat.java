package io.odradek.controller.state.replica;

import io.odradek.common.id.KafkaUuid;
import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.ReplicaReport;
import io.odradek.controller.image.event.Cause;
import io.odradek.controller.image.event.CauseCode;
import io.odradek.controller.record.MetadataRecords;
import io.odradek.controller.state.context.ApiError;
import io.odradek.controller.state.context.BrokerEpochs;
import io.odradek.controller.state.context.CommandContext;
import io.odradek.controller.state.context.Decision;
import io.odradek.controller.state.context.TopicPartition;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The controller command for a broker heartbeat, which reports liveness and the broker's metadata offset, and requests
 * fencing, unfencing or controlled shutdown.
 *
 * @param stream the session stream that it arrived on
 * @param offlineLogDirs the failed log directories
 * @param servedOffset the metadata offset that all online directories have persisted as their served offset; 0 if
 *     unchanged
 * @param cordonedLogDirs the log directories that accept no new replicas
 * @param openingLogs the broker is still opening the logs that it found at startup
 */
public record BrokerHeartbeat(
        int brokerId,
        long stream,
        long brokerEpoch,
        long metadataOffset,
        boolean wantFence,
        boolean wantShutdown,
        List<UUID> offlineLogDirs,
        long servedOffset,
        Set<UUID> cordonedLogDirs,
        List<ReplicaReport> replicaReports,
        boolean openingLogs) {

    private static final Cause SERVED_OFFSET = CauseCode.BROKER_REQUEST.because("a served offset has advanced");

    /** A heartbeat of a broker whose logs are open. */
    public BrokerHeartbeat(
            int brokerId,
            long stream,
            long brokerEpoch,
            long metadataOffset,
            boolean wantFence,
            boolean wantShutdown,
            List<UUID> offlineLogDirs,
            long servedOffset,
            Set<UUID> cordonedLogDirs,
            List<ReplicaReport> replicaReports) {
        this(
                brokerId,
                stream,
                brokerEpoch,
                metadataOffset,
                wantFence,
                wantShutdown,
                offlineLogDirs,
                servedOffset,
                cordonedLogDirs,
                replicaReports,
                false);
    }

    /** A heartbeat without a new served offset, cordoned directories or reports. */
    public BrokerHeartbeat(
            int brokerId,
            long stream,
            long brokerEpoch,
            long metadataOffset,
            boolean wantFence,
            boolean wantShutdown,
            List<UUID> offlineLogDirs) {
        this(
                brokerId,
                stream,
                brokerEpoch,
                metadataOffset,
                wantFence,
                wantShutdown,
                offlineLogDirs,
                0,
                Set.of(),
                List.of());
    }

    public record Reply(ApiError error, boolean fenced, boolean shouldShutDown) {
        private static final Reply UNFENCED = new Reply(ApiError.NONE, false, false);
        private static final Reply FENCED = new Reply(ApiError.NONE, true, false);
        private static final Reply FENCED_AND_MAY_SHUT_DOWN = new Reply(ApiError.NONE, true, true);
    }

    public Decision<Reply> decide(CommandContext context) {
        @Nullable BrokerImage broker = context.image().brokers().get(brokerId);
        if (broker == null || broker.epoch() != brokerEpoch) {
            return Decision.reply(new Reply(BrokerEpochs.stale(brokerId, brokerEpoch, broker), true, false));
        }
        if (!context.sessions()
                .onHeartbeat(brokerId, stream, metadataOffset, context.image().offset(), context.nowMs())) {
            // The broker then registers again with its current epoch.
            ApiError sessionExpired = new ApiError(
                    ErrorCode.REQUEST_TIMED_OUT,
                    "The session of broker %d has ended; it must register again.".formatted(brokerId));
            return Decision.reply(new Reply(sessionExpired, true, false));
        }
        context.sessions().cordon(brokerId, cordonedLogDirs);
        context.sessions().reported().receive(brokerId, brokerEpoch, replicaReports, context.nowMs());
        context.sessions().reported().setOpeningLogs(brokerId, openingLogs, context.nowMs());
        boolean allDirsOffline = !broker.logDirs().isEmpty() && offlineLogDirs.containsAll(broker.logDirs());
        Set<UUID> lost = new HashSet<>(offlineLogDirs);
        lost.retainAll(broker.logDirs());
        if (!lost.isEmpty() && !allDirsOffline) {
            // The next heartbeat handles any other request.
            return BrokerStateChanges.failDirectories(
                            context, broker, lost, broker.fenced() ? Reply.FENCED : Reply.UNFENCED)
                    .becauseOf(brokerId, logDirFailure(lost));
        }
        if (broker.fenced()) {
            return whileFenced(context, broker, allDirsOffline);
        }
        if (wantFence || allDirsOffline) {
            return BrokerStateChanges.fence(
                            context,
                            new TreeSet<>(List.of(brokerId)),
                            wantShutdown ? Reply.FENCED_AND_MAY_SHUT_DOWN : Reply.FENCED,
                            _ -> {})
                    .becauseOf(brokerId, fencingCause(lost));
        }
        if (broker.inControlledShutdown()) {
            return Decision.reply(new Reply(ApiError.NONE, false, mayShutDown(context)));
        }
        if (wantShutdown) {
            return BrokerStateChanges.beginControlledShutdown(context, broker, Reply.UNFENCED)
                    .becauseOf(brokerId, shutdownCause());
        }
        return Decision.of(servedOffsetRecords(broker), Reply.UNFENCED).because(SERVED_OFFSET);
    }

    private Cause fencingCause(Set<UUID> failedDirs) {
        if (!failedDirs.isEmpty()) {
            return logDirFailure(failedDirs);
        }
        return wantShutdown
                ? shutdownCause()
                : CauseCode.FENCE_REQUESTED.because("broker " + brokerId + " requested to be fenced");
    }

    private Cause shutdownCause() {
        return CauseCode.CONTROLLED_SHUTDOWN.because("broker " + brokerId + " is shutting down");
    }

    private Cause logDirFailure(Set<UUID> failedDirs) {
        return CauseCode.LOG_DIR_FAILURE.because("the log directories %s of broker %d failed"
                .formatted(failedDirs.stream().map(KafkaUuid::print).sorted().toList(), brokerId));
    }

    /** The record for a served offset that has advanced, if any. */
    private List<MetadataRecord> servedOffsetRecords(BrokerImage broker) {
        boolean changed =
                broker.logDirs().stream().anyMatch(id -> broker.servedOffsets().getOrDefault(id, 0L) < servedOffset);
        return changed ? List.of(MetadataRecords.served(brokerId, brokerEpoch, servedOffset)) : List.of();
    }

    private Decision<Reply> whileFenced(CommandContext context, BrokerImage broker, boolean allDirsOffline) {
        if (wantShutdown) {
            return Decision.reply(Reply.FENCED_AND_MAY_SHUT_DOWN);
        }
        // The epoch is the offset of the registration: until the broker has replayed that far, it does not know its
        // replicas.
        if (wantFence || allDirsOffline || metadataOffset < broker.epoch()) {
            return Decision.reply(Reply.FENCED);
        }
        return BrokerStateChanges.unfence(context, broker, servedOffsetRecords(broker), Reply.UNFENCED)
                .because(CauseCode.BROKER_RETURNED.because(
                        "broker " + brokerId + " sends heartbeats and has current metadata"));
    }

    /**
     * Whether the broker leads nothing and all other brokers know that, so that no client or fetch is directed to it
     * any more.
     */
    private boolean mayShutDown(CommandContext context) {
        long offset = context.sessions().shutdownOffset(brokerId);
        if (!context.sessions().allBrokersReached(context.image(), offset, brokerId)) {
            return false;
        }
        for (TopicPartition tp : context.index().of(brokerId)) {
            PartitionImage partition = BrokerStateChanges.partition(context, tp);
            if (partition.leader() == brokerId) {
                return false;
            }
        }
        return true;
    }
}
