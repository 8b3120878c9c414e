package io.odradek.controller.state.replica;

import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ImageRecords;
import io.odradek.controller.image.MetadataHistory;
import io.odradek.controller.image.event.Cause;
import io.odradek.controller.image.event.CauseCode;
import io.odradek.controller.state.config.ClusterLevelRules;
import io.odradek.controller.state.config.TieringFeature;
import io.odradek.controller.state.context.ApiError;
import io.odradek.controller.state.context.BrokerSessionTimeouts;
import io.odradek.controller.state.context.CommandContext;
import io.odradek.controller.state.context.Decision;
import io.odradek.controller.state.context.ItemRejectedException;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.upgrade.ReleaseLevels;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The controller command that registers a broker: for the first time, after a restart, or with a new active controller.
 *
 * @param sessionTimeouts its session timeouts; a session timeout of 0 selects the controller's defaults
 * @param previousBrokerEpoch the epoch of this incarnation if it is re-attaching; otherwise -1
 * @param logDirs its online log directories
 * @param uncleanShutdown its logs may lack records that it had acknowledged
 * @param uncleanLogDirs the directories that this applies to; empty for all
 * @param servedOffsets the served offset that each of {@code logDirs} has persisted, 0 if none; empty from a
 *     broker that does not report them
 * @param stream the session stream that it arrived on
 */
public record BrokerRegistration(
        String clusterId,
        int brokerId,
        UUID incarnationId,
        List<BrokerImage.Endpoint> endpoints,
        String rack,
        List<UUID> logDirs,
        BrokerSessionTimeouts sessionTimeouts,
        long previousBrokerEpoch,
        boolean uncleanShutdown,
        List<UUID> uncleanLogDirs,
        Map<UUID, Long> servedOffsets,
        List<String> features,
        long stream) {

    /** A registration of this release, without served offsets. */
    public BrokerRegistration(
            String clusterId,
            int brokerId,
            UUID incarnationId,
            List<BrokerImage.Endpoint> endpoints,
            String rack,
            List<UUID> logDirs,
            BrokerSessionTimeouts sessionTimeouts,
            long previousBrokerEpoch,
            boolean uncleanShutdown,
            long stream) {
        this(
                clusterId,
                brokerId,
                incarnationId,
                endpoints,
                rack,
                logDirs,
                sessionTimeouts,
                previousBrokerEpoch,
                uncleanShutdown,
                List.of(),
                Map.of(),
                ReleaseLevels.OF_BROKER,
                stream);
    }

    /**
     * The outcome of a registration.
     *
     * @param unfenceAtOffset the broker is unfenced once it has replayed to this offset
     * @param warnings messages for the operator about its log directories
     */
    public record Reply(ApiError error, long brokerEpoch, long unfenceAtOffset, List<String> warnings) {}

    /**
     * Rejects a broker whose partitions belong to another metadata history, because it would treat them all as strays.
     * A directory that this metadata knows is accepted regardless of its history file, so a corrupt or missing file
     * blocks no broker.
     *
     * @param histories the history ids of its partitions
     * @param hasStore whether it has an object store
     * @param rackRules those in its {@code server.properties}
     */
    public Decision<Reply> decide(
            CommandContext context, List<String> histories, boolean hasStore, Map<String, String> rackRules) {
        String historyId = MetadataHistory.of(context.image());
        @Nullable BrokerImage known = context.image().brokers().get(brokerId);
        boolean knownDirectory = known != null
                && logDirs.stream()
                        .anyMatch(id -> known.logDirs().contains(id)
                                || known.servedOffsets().containsKey(id));
        if (histories.isEmpty()
                || histories.contains(historyId)
                || knownDirectory
                || !clusterId.equals(context.image().clusterId())) {
            return StaticRackRules.refusal(context, this, rackRules)
                    .map(error -> Decision.reply(new Reply(error, -1, -1, List.of())))
                    .orElseGet(() -> decide(context, hasStore));
        }
        ApiError error = new ApiError(
                ErrorCode.INCONSISTENT_CLUSTER_ID,
                "Broker %d has partitions of metadata history %s, but the controllers have history %s. The partitions are left untouched. %s"
                        .formatted(
                                brokerId,
                                String.join(", ", histories),
                                historyId,
                                MetadataHistory.explainRejection(histories.getFirst(), historyId)));
        return Decision.reply(new Reply(error, -1, -1, List.of()));
    }

    private Decision<Reply> decide(CommandContext context, boolean hasStore) {
        try {
            validate(context);
            TieringFeature.validateRegistration(context.image(), brokerId, hasStore);
            ClusterLevelRules.validateRegistration(context.image(), image(-1, Map.of()));
        } catch (ItemRejectedException rejection) {
            return Decision.reply(new Reply(rejection.error(), -1, -1, List.of()));
        }
        @Nullable BrokerImage known = context.image().brokers().get(brokerId);
        if (known != null && known.incarnationId().equals(incarnationId) && matches(known)) {
            return attached(
                    context,
                    TieringFeature.onRegistration(context.image(), brokerId, known.epoch(), hasStore),
                    known.epoch(),
                    List.of());
        }
        if (known != null
                && !known.fenced()
                && !CorrelatedFailures.possiblyFailedSuccessors(context, Set.of(brokerId))
                        .isEmpty()) {
            ApiError retryLater = new ApiError(
                    ErrorCode.REQUEST_TIMED_OUT,
                    ("The registration of broker %d is deferred until it is known which other brokers"
                                    + " failed with it.")
                            .formatted(brokerId));
            return Decision.reply(new Reply(retryLater, -1, -1, List.of()))
                    .andThen(sessions -> sessions.markLost(brokerId, cause(known)));
        }
        LogDirReconciliation reconciliation = new LogDirReconciliation(this, known);
        return BrokerStateChanges.removeFromIsrs(
                        context,
                        Set.of(brokerId),
                        reconciliation,
                        new Reply(ApiError.NONE, -1, -1, List.of()),
                        (last, partitionChanges) -> register(last, partitionChanges, reconciliation, hasStore))
                .becauseOf(brokerId, cause(known));
    }

    private Cause cause(@Nullable BrokerImage known) {
        if (known != null && known.incarnationId().equals(incarnationId)) {
            return CauseCode.BROKER_REQUEST.because(
                    "broker " + brokerId + " registered again because its registration was outdated");
        }
        String afterCrash = uncleanShutdown && known != null ? ", after an unclean shutdown" : "";
        return known == null || known.fenced()
                ? CauseCode.BROKER_STARTED.because("broker " + brokerId + " started" + afterCrash)
                : CauseCode.BROKER_RESTARTED.because(
                        "broker " + brokerId + " restarted before it was fenced" + afterCrash);
    }

    private Decision<Reply> register(
            CommandContext context,
            List<MetadataRecord> partitionChanges,
            LogDirReconciliation reconciliation,
            boolean hasStore) {
        // A batch's offset is larger than any before it, so it serves as the epoch.
        long epoch = context.nextOffset();
        SortedMap<UUID, Integer> missingDirs = reconciliation.missingDirs(context);
        List<MetadataRecord> records = new ArrayList<>(partitionChanges);
        records.addAll(DeletedTopicReports.onRegistration(context, this, reconciliation));
        // An offset from the future is corrupt. If stored, it would make the directory look stale at its next start.
        Map<UUID, Long> clampedOffsets = new HashMap<>(reconciliation.servedOffsets(missingDirs));
        clampedOffsets.replaceAll((_, offset) -> Math.min(offset, epoch));
        records.add(ImageRecords.broker(image(epoch, clampedOffsets)));
        records.addAll(TieringFeature.onRegistration(context.image(), brokerId, epoch, hasStore));
        return attached(
                        context,
                        records,
                        epoch,
                        reconciliation.warnings(missingDirs, context.image().tiering()))
                .andThen(sessions -> sessions.reported().onRegistered(brokerId, context.nowMs()));
    }

    private BrokerImage image(long epoch, Map<UUID, Long> served) {
        return new BrokerImage(brokerId, epoch, incarnationId, endpoints, rack, true, false, logDirs, served, features);
    }

    private Decision<Reply> attached(
            CommandContext context, List<MetadataRecord> records, long epoch, List<String> warnings) {
        BrokerSessionTimeouts timeouts = sessionTimeouts.sessionMs() > 0
                ? sessionTimeouts
                : context.settings().sessionTimeouts();
        return Decision.of(records, new Reply(ApiError.NONE, epoch, epoch, warnings))
                .andThen(s -> s.attach(brokerId, epoch, stream, timeouts, context.nowMs()));
    }

    private void validate(CommandContext context) throws ItemRejectedException {
        String expected = context.settings().clusterId();
        if (!clusterId.equals(expected)) {
            throw new ItemRejectedException(
                    ErrorCode.INCONSISTENT_CLUSTER_ID,
                    "Broker %d belongs to cluster %s, this is cluster %s: check its controller.quorum.voters and its formatted directories."
                            .formatted(brokerId, clusterId, expected));
        }
        Set<String> listeners = new HashSet<>();
        if (brokerId < 0 || endpoints.isEmpty()) {
            throw new ItemRejectedException(
                    ErrorCode.INVALID_REGISTRATION,
                    "The registration of broker %d has an invalid id or no listener.".formatted(brokerId));
        }
        for (BrokerImage.Endpoint endpoint : endpoints) {
            if (!listeners.add(endpoint.listener())) {
                throw new ItemRejectedException(
                        ErrorCode.INVALID_REGISTRATION,
                        "Broker %d lists listener %s twice in advertised.listeners."
                                .formatted(brokerId, endpoint.listener()));
            }
        }
        @Nullable BrokerImage known = context.image().brokers().get(brokerId);
        if (known != null && known.isAwaitedFromImport() && Collections.disjoint(known.logDirs(), logDirs)) {
            throw new ItemRejectedException(
                    ErrorCode.INVALID_REGISTRATION,
                    "Broker %d was not imported from the same inventories as the controllers: kafka-storage.sh import, recover or restore must print the same fingerprint on all nodes. If its disks were lost since, run kafka-cluster.sh unregister --id %d."
                            .formatted(brokerId, brokerId));
        }
        if (known != null
                && !known.incarnationId().equals(incarnationId)
                && context.sessions().attached(brokerId)) {
            throw new ItemRejectedException(
                    ErrorCode.DUPLICATE_BROKER_REGISTRATION,
                    "Another process is running as broker %d; give one of them another node.id.".formatted(brokerId));
        }
    }

    private boolean matches(BrokerImage known) {
        return known.endpoints().equals(endpoints)
                && known.rack().equals(rack)
                && known.logDirs().containsAll(logDirs)
                && (previousBrokerEpoch < 0 || previousBrokerEpoch == known.epoch());
    }
}
