package io.odradek.controller.state;

import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.ReplicaReport;
import io.odradek.controller.record.Records;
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
public record Heartbeat(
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
    public Heartbeat(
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
        private static final Reply IN_SERVICE = new Reply(ApiError.NONE, false, false);
        private static final Reply FENCED = new Reply(ApiError.NONE, true, false);
        private static final Reply FENCED_AND_MAY_STOP = new Reply(ApiError.NONE, true, true);
    }

    Decision<Reply> decide(View view) {
        @Nullable BrokerImage broker = view.image().brokers().get(brokerId);
        if (broker == null || broker.epoch() != brokerEpoch) {
            return Decision.reply(new Reply(BrokerEpochs.stale(brokerId, brokerEpoch, broker), true, false));
        }
        if (!view.sessions().heard(brokerId, stream, metadataOffset, view.nowMs())) {
            // An error after which brokers of every version register again with the epoch they have.
            ApiError over = new ApiError(
                    ErrorCode.REQUEST_TIMED_OUT,
                    "The session of broker %d is over; it must register again.".formatted(brokerId));
            return Decision.reply(new Reply(over, true, false));
        }
        view.sessions().cordon(brokerId, cordonedLogDirs);
        if (replicaReports != null) {
            view.sessions().reported().receive(brokerId, brokerEpoch, replicaReports, view.nowMs());
        } else if (view.sessions().reported().markWithoutReports(brokerId) && !broker.fenced()) {
            view.sessions().electionsDue(true);
        }
        boolean noDisk = !broker.logDirs().isEmpty() && offlineLogDirs.containsAll(broker.logDirs());
        Set<UUID> lost = new HashSet<>(offlineLogDirs);
        lost.retainAll(broker.logDirs());
        if (!lost.isEmpty() && !noDisk) {
            // The next heartbeat sees to what it wants besides.
            return BrokerLife.loseDirectories(view, broker, lost, broker.fenced() ? Reply.FENCED : Reply.IN_SERVICE);
        }
        if (broker.fenced()) {
            return whileFenced(view, broker, noDisk);
        }
        if (wantFence || noDisk) {
            return BrokerLife.fence(
                    view,
                    new TreeSet<>(List.of(brokerId)),
                    wantShutdown ? Reply.FENCED_AND_MAY_STOP : Reply.FENCED,
                    _ -> {});
        }
        if (broker.inControlledShutdown()) {
            return Decision.reply(new Reply(ApiError.NONE, false, mayStop(view)));
        }
        if (wantShutdown) {
            return BrokerLife.beginControlledShutdown(view, broker, Reply.IN_SERVICE);
        }
        return Decision.of(served(broker), Reply.IN_SERVICE);
    }

    /** What its directories remember, if that is news. */
    private List<MetadataRecord> served(BrokerImage broker) {
        boolean news = broker.logDirs().stream().anyMatch(id -> broker.served().getOrDefault(id, 0L) < servedOffset);
        return news ? List.of(Records.served(brokerId, brokerEpoch, servedOffset)) : List.of();
    }

    private Decision<Reply> whileFenced(View view, BrokerImage broker, boolean noDisk) {
        if (wantShutdown) {
            return Decision.reply(Reply.FENCED_AND_MAY_STOP);
        }
        // The epoch is the offset of the registration: until it has replayed that far, the broker
        // does not know what it hosts.
        if (wantFence || noDisk || metadataOffset < broker.epoch()) {
            return Decision.reply(Reply.FENCED);
        }
        return BrokerLife.unfence(view, broker, served(broker), Reply.IN_SERVICE);
    }

    /**
     * Nothing is left on the broker, and every other one knows: nobody will send its clients or
     * fetches there any more.
     */
    private boolean mayStop(View view) {
        long offset = view.sessions().shutdownOffset(brokerId);
        if (!view.sessions().allKnow(view.image(), offset, brokerId)) {
            return false;
        }
        for (TopicPartition tp : view.index().of(brokerId)) {
            PartitionImage partition = BrokerLife.partition(view, tp);
            if (partition.leader() == brokerId) {
                return false;
            }
        }
        return true;
    }
}
