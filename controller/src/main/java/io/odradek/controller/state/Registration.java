package io.odradek.controller.state;

import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ImageRecords;
import io.odradek.controller.image.MetadataHistory;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.metadata.MetadataRecord;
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
 * A broker presents itself, for the first time, after a restart, or to a new leader.
 *
 * @param patience how long it may be silent; a session of 0 for the controllers' default
 * @param previousBrokerEpoch of this incarnation, when it re-attaches; -1 when new
 * @param logDirs those that work
 * @param uncleanShutdown its logs may lack records it had acknowledged
 * @param uncleanLogDirs the directories of which that is true; none for all
 * @param served as of which metadata offset each of {@code logDirs} has last served, as it
 *     remembers; 0 where it remembers nothing; none at all from a broker that does not ask them
 * @param stream the stream it speaks on
 */
public record Registration(
        String clusterId,
        int brokerId,
        UUID incarnationId,
        List<BrokerImage.Endpoint> endpoints,
        String rack,
        List<UUID> logDirs,
        Patience patience,
        long previousBrokerEpoch,
        boolean uncleanShutdown,
        List<UUID> uncleanLogDirs,
        Map<UUID, Long> served,
        long stream) {

    /** A broker whose directories tell nothing. */
    public Registration(
            String clusterId,
            int brokerId,
            UUID incarnationId,
            List<BrokerImage.Endpoint> endpoints,
            String rack,
            List<UUID> logDirs,
            Patience patience,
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
                patience,
                previousBrokerEpoch,
                uncleanShutdown,
                List.of(),
                Map.of(),
                stream);
    }

    /**
     * @param unfenceAtOffset the broker is unfenced once it has replayed to here
     * @param warnings what an operator should know of its directories, in sentences
     */
    public record Reply(ApiError error, long brokerEpoch, long unfenceAtOffset, List<String> warnings) {}

    /**
     * Refuses a broker whose partitions belong to another metadata history: it would take them all for strays. A directory that this
     * metadata knows belongs here, whatever its history file says; so a damaged or missing file stops no broker.
     *
     * @param histories those of its partitions
     */
    Decision<Reply> decide(View view, List<String> histories) {
        String own = MetadataHistory.of(view.image());
        @Nullable BrokerImage known = view.image().brokers().get(brokerId);
        boolean knownDirectory = known != null
                && logDirs.stream()
                        .anyMatch(id ->
                                known.logDirs().contains(id) || known.served().containsKey(id));
        if (histories.isEmpty()
                || histories.contains(own)
                || knownDirectory
                || !clusterId.equals(view.image().clusterId())) {
            return decide(view);
        }
        ApiError error = new ApiError(
                ErrorCode.INCONSISTENT_CLUSTER_ID,
                ("Broker %d has partitions of metadata history %s, but the controllers have history %s: a majority of them started without"
                                + " their metadata log. The partitions are left untouched. %s")
                        .formatted(brokerId, String.join(", ", histories), own, MetadataHistory.RECOVERY));
        return Decision.reply(new Reply(error, -1, -1, List.of()));
    }

    private Decision<Reply> decide(View view) {
        try {
            validate(view);
        } catch (Refusal refusal) {
            return Decision.reply(new Reply(refusal.error(), -1, -1, List.of()));
        }
        @Nullable BrokerImage known = view.image().brokers().get(brokerId);
        if (known != null && known.incarnationId().equals(incarnationId) && same(known)) {
            return attached(view, List.of(), known.epoch(), List.of());
        }
        if (known != null
                && !known.fenced()
                && !CorrelatedFailures.doubtfulSuccessors(view, Set.of(brokerId))
                        .isEmpty()) {
            // An error that brokers of every release retry.
            ApiError later = new ApiError(
                    ErrorCode.REQUEST_TIMED_OUT,
                    "Broker %d registers once it is known which other brokers failed with it.".formatted(brokerId));
            return Decision.reply(new Reply(later, -1, -1, List.of())).andThen(sessions -> sessions.lose(brokerId));
        }
        Return back = new Return(this, known);
        return BrokerLife.withdraw(
                view,
                Set.of(brokerId),
                back,
                new Reply(ApiError.NONE, -1, -1, List.of()),
                (last, withdrawn) -> register(last, withdrawn, back));
    }

    private Decision<Reply> register(View view, List<MetadataRecord> withdrawn, Return back) {
        // A batch's offset is larger than any before it, so it serves as the epoch.
        long epoch = view.nextOffset();
        SortedMap<UUID, Integer> away = back.away(view);
        List<MetadataRecord> records = new ArrayList<>(withdrawn);
        // An offset from the future is corrupt. Kept, it would make the directory look older at its next start.
        Map<UUID, Long> servedOffsets = new HashMap<>(back.served(away));
        servedOffsets.replaceAll((_, offset) -> Math.min(offset, epoch));
        records.add(ImageRecords.broker(
                new BrokerImage(brokerId, epoch, incarnationId, endpoints, rack, true, false, logDirs, servedOffsets)));
        return attached(view, records, epoch, back.warnings(away));
    }

    private Decision<Reply> attached(View view, List<MetadataRecord> records, long epoch, List<String> warnings) {
        Patience told = patience.sessionMs() > 0 ? patience : view.settings().patience();
        return Decision.of(records, new Reply(ApiError.NONE, epoch, epoch, warnings))
                .andThen(s -> s.attach(brokerId, epoch, stream, told, view.nowMs()));
    }

    private void validate(View view) throws Refusal {
        String expected = view.settings().clusterId();
        if (!clusterId.equals(expected)) {
            throw new Refusal(
                    ErrorCode.INCONSISTENT_CLUSTER_ID,
                    "Broker %d belongs to cluster %s, this is cluster %s: check its controller.quorum.voters and its formatted directories."
                            .formatted(brokerId, clusterId, expected));
        }
        Set<String> listeners = new HashSet<>();
        if (brokerId < 0 || endpoints.isEmpty()) {
            throw new Refusal(
                    ErrorCode.INVALID_REGISTRATION,
                    "Broker %d registers without an id or without a listener.".formatted(brokerId));
        }
        for (BrokerImage.Endpoint endpoint : endpoints) {
            if (!listeners.add(endpoint.listener())) {
                throw new Refusal(
                        ErrorCode.INVALID_REGISTRATION,
                        "Broker %d names listener %s twice in advertised.listeners."
                                .formatted(brokerId, endpoint.listener()));
            }
        }
        @Nullable BrokerImage known = view.image().brokers().get(brokerId);
        if (known != null && known.isAwaitedFromImport() && Collections.disjoint(known.logDirs(), logDirs)) {
            throw new Refusal(
                    ErrorCode.INVALID_REGISTRATION,
                    "Broker %d was not imported from the same inventories as the controllers: kafka-storage.sh import must print the same fingerprint on all nodes. If its disks were lost since, run kafka-cluster.sh unregister --id %d."
                            .formatted(brokerId, brokerId));
        }
        if (known != null
                && !known.incarnationId().equals(incarnationId)
                && view.sessions().attached(brokerId)) {
            throw new Refusal(
                    ErrorCode.DUPLICATE_BROKER_REGISTRATION,
                    "Another process is running as broker %d; give one of them another node.id.".formatted(brokerId));
        }
    }

    private boolean same(BrokerImage known) {
        return known.endpoints().equals(endpoints)
                && known.rack().equals(rack)
                && known.logDirs().containsAll(logDirs)
                && (previousBrokerEpoch < 0 || previousBrokerEpoch == known.epoch());
    }
}
