package io.odradek.controller.runtime;

import io.odradek.common.history.EventKind;
import io.odradek.common.history.HistorySink;
import io.odradek.common.history.HistorySubject;
import io.odradek.common.id.KafkaUuid;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.event.Cause;
import io.odradek.controller.image.event.CauseCode;
import io.odradek.controller.image.event.MetadataEvents;
import io.odradek.log.shard.Shard;
import io.odradek.raft.RaftStatus;
import io.odradek.wire.control.metadatalog.MetadataBatch;
import io.odradek.wire.offline.RecoveryGeneration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reports a controller's state changes: every committed batch, and on the active controller also the changes that are
 * not metadata records, which are its election, the voters and demotions. Confined to the controller's event loop.
 */
public final class ControllerEvents {
    private static final Cause OWN_VOTER_CHANGE =
            CauseCode.BROKER_REQUEST.because("a controller joined, or reported its address or directory");

    private final Shard shard;
    private HistorySink sink = HistorySink.NONE;
    private Map<Integer, Cause> demoted = Map.of();
    private @Nullable Cause voterRequest;

    ControllerEvents(Shard shard) {
        this.shard = shard;
    }

    /** Call before Raft starts. */
    public void reportTo(HistorySink newSink) {
        sink = newSink;
    }

    void committed(ClusterImage before, ClusterImage after, MetadataBatch batch) {
        sink.recordMetadata(
                MetadataEvents.change(before, after, batch.getRecordsList(), batch.getCause(), batch.getTimestampMs()));
    }

    void restored(long offset) {
        sink.recordMetadataSnapshot(offset);
    }

    /**
     * @param formerId -1 if this node has known no other leader
     * @param offset of the last metadata batch
     */
    void elected(int formerId, int id, int term, long offset) {
        demoted = Map.of();
        int recoveries = RecoveryGeneration.ofOffset(offset);
        Cause cause = recoveries > 0 && offset == RecoveryGeneration.firstOffset(recoveries)
                ? CauseCode.QUORUM_RECOVERY.because("term " + term + ", the first after recovery " + recoveries)
                : CauseCode.CONTROLLER_ELECTION.because("term " + term);
        sink.record(cause.event(shard.wallClockMs(), EventKind.CONTROLLER_ELECTED, HistorySubject.CLUSTER)
                .change(formerId < 0 ? "none" : Integer.toString(formerId), Integer.toString(id))
                .brokers(formerId < 0 || formerId == id ? List.of(id) : List.of(formerId, id))
                .build());
    }

    /**
     * Attributes voter changes to {@code request} until the returned action runs. Raft makes one change at a time, so a
     * request that arrives meanwhile is rejected, and does not replace the first.
     */
    public Runnable attributeVoterChanges(Cause request) {
        if (voterRequest != null) {
            return () -> {};
        }
        voterRequest = request;
        return () -> voterRequest = null;
    }

    void votersChanged(List<RaftStatus.Voter> before, List<RaftStatus.Voter> after) {
        if (!before.equals(after)) {
            sink.record((voterRequest == null ? OWN_VOTER_CHANGE : voterRequest)
                    .event(shard.wallClockMs(), EventKind.VOTERS_CHANGED, HistorySubject.CLUSTER)
                    .change(describe(before), describe(after))
                    .build());
        }
    }

    private static String describe(List<RaftStatus.Voter> voters) {
        return voters.stream()
                .map(voter -> voter.id() + "@" + voter.host() + ":" + voter.port() + ":"
                        + KafkaUuid.print(voter.directoryId()))
                .toList()
                .toString();
    }

    /** @param now why each demoted broker is demoted */
    void demotionsReviewed(Map<Integer, Cause> now) {
        now.forEach((id, cause) -> {
            if (!cause.equals(demoted.get(id))) {
                demotion(
                        EventKind.BROKER_DEMOTED,
                        id,
                        cause,
                        demoted.containsKey(id) ? "demoted" : "healthy",
                        "demoted");
            }
        });
        for (int id : demoted.keySet()) {
            if (!now.containsKey(id)) {
                Cause cause = CauseCode.HEALTH_RESTORED.because("broker " + id + " no longer shows the fault");
                demotion(EventKind.BROKER_RESTORED, id, cause, "demoted", "healthy");
            }
        }
        demoted = now;
    }

    private void demotion(EventKind kind, int brokerId, Cause cause, String from, String to) {
        sink.record(cause.event(shard.wallClockMs(), kind, HistorySubject.broker(brokerId))
                .change(from, to)
                .build());
    }
}
