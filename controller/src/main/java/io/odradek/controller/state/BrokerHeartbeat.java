package io.odradek.controller.state;

import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.ReplicaReport;
import io.odradek.controller.record.MetadataRecords;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.metadata.MetadataRecord;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A broker says that it lives, how far it has replayed metadata, and what it wants.
 *
 * @param stream the stream it speaks on
 * @param offlineLogDirs those that failed
 * @param servedOffset all others durably remember to have served as of this metadata offset; 0 when
 *     there is nothing new
 * @param cordonedLogDirs those that take no new replicas
 * @param replicaReports null from a release that sends none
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
        @Nullable List<ReplicaReport> replicaReports) {

    /** A broker whose directories remember nothing new and are open to all. */
    public BrokerHeartbeat(
            int brokerId,
            long stream,
            long brokerEpoch,
            long metadataOffset,
            boolean wantFence,
            boolean wantShutdown,
            List<UUID> offlineLogDirs) {
        this(brokerId, stream, brokerEpoch, metadataOffset, wantFence, wantShutdown, offlineLogDirs, 0, Set.of(), null);
    }

    public record Reply(ApiError error, boolean fenced, boolean shouldShutDown) {
        private static final Reply UNFENCED = new Reply(ApiError.NONE, false, false);
        private static final Reply FENCED = new Reply(ApiError.NONE, true, false);
        private static final Reply FENCED_AND_MAY_SHUT_DOWN = new Reply(ApiError.NONE, true, true);
    }

    Decision<Reply> decide(CommandContext context) {
        @Nullable BrokerImage broker = context.image().brokers().get(brokerId);
        if (broker == null || broker.epoch() != brokerEpoch) {
            return Decision.reply(new Reply(BrokerEpochs.stale(brokerId, brokerEpoch, broker), true, false));
        }
        if (!context.sessions().onHeartbeat(brokerId, stream, metadataOffset, context.nowMs())) {
            // An error after which brokers of every version register again with the epoch they have.
            ApiError sessionExpired = new ApiError(
                    ErrorCode.REQUEST_TIMED_OUT,
                    "The session of broker %d is over; it must register again.".formatted(brokerId));
            return Decision.reply(new Reply(sessionExpired, true, false));
        }
        context.sessions().cordon(brokerId, cordonedLogDirs);
        if (replicaReports != null) {
            context.sessions().reported().receive(brokerId, brokerEpoch, replicaReports, context.nowMs());
        } else if (context.sessions().reported().markWithoutReports(brokerId) && !broker.fenced()) {
            context.sessions().electionsDue(true);
        }
        boolean allDirsOffline = !broker.logDirs().isEmpty() && offlineLogDirs.containsAll(broker.logDirs());
        Set<UUID> lost = new HashSet<>(offlineLogDirs);
        lost.retainAll(broker.logDirs());
        if (!lost.isEmpty() && !allDirsOffline) {
            // The next heartbeat sees to what it wants besides.
            return BrokerStateChanges.failDirectories(context, broker, lost, broker.fenced() ? Reply.FENCED : Reply.UNFENCED);
        }
        if (broker.fenced()) {
            return whileFenced(context, broker, allDirsOffline);
        }
        if (wantFence || allDirsOffline) {
            return BrokerStateChanges.fence(
                    context,
                    new TreeSet<>(List.of(brokerId)),
                    wantShutdown ? Reply.FENCED_AND_MAY_SHUT_DOWN : Reply.FENCED,
                    _ -> {});
        }
        if (broker.inControlledShutdown()) {
            return Decision.reply(new Reply(ApiError.NONE, false, mayShutDown(context)));
        }
        if (wantShutdown) {
            return BrokerStateChanges.beginControlledShutdown(context, broker, Reply.UNFENCED);
        }
        return Decision.of(servedOffsetRecords(broker), Reply.UNFENCED);
    }

    /** What its directories remember, if that is news. */
    private List<MetadataRecord> servedOffsetRecords(BrokerImage broker) {
        boolean changed = broker.logDirs().stream().anyMatch(id -> broker.servedOffsets().getOrDefault(id, 0L) < servedOffset);
        return changed ? List.of(MetadataRecords.served(brokerId, brokerEpoch, servedOffset)) : List.of();
    }

    private Decision<Reply> whileFenced(CommandContext context, BrokerImage broker, boolean allDirsOffline) {
        if (wantShutdown) {
            return Decision.reply(Reply.FENCED_AND_MAY_SHUT_DOWN);
        }
        // The epoch is the offset of the registration: until it has replayed that far, the broker
        // does not know what it hosts.
        if (wantFence || allDirsOffline || metadataOffset < broker.epoch()) {
            return Decision.reply(Reply.FENCED);
        }
        return BrokerStateChanges.unfence(context, broker, servedOffsetRecords(broker), Reply.UNFENCED);
    }

    /**
     * Nothing is left on the broker, and every other one knows: nobody will send its clients or
     * fetches there any more.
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
