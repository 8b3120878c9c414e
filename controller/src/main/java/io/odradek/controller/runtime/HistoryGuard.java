package io.odradek.controller.runtime;

import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.MetadataHistory;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.control.raft.RaftEnvelope;
import io.odradek.wire.offline.RecoveryGeneration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Drops Raft messages from controllers with a different {@link MetadataHistory metadata history id}. Raft compares logs
 * by index and term alone, so the leader of a quorum that started blank would truncate or extend an intact log.
 * Thread-safe: one writer, and volatile state.
 */
public final class HistoryGuard {
    private static final Logger LOG = LoggerFactory.getLogger(HistoryGuard.class);

    /**
     * A history id that is known to be committed.
     *
     * @param index every leader of this history has the same log as this node up to here
     */
    private record Committed(String id, long index) {}

    private volatile Committed committed = new Committed("", 0);
    private volatile String reported = "";

    /** A recovered quorum exists, so this node must not form another with the controllers of its own history. */
    private volatile boolean replaced;

    private Committed onDisk = committed;

    /** Empty while this node does not know that the cluster's first batch is committed. */
    public String id() {
        return committed.id();
    }

    void applied(ClusterImage image) {
        if (id().isEmpty()) {
            committed = new Committed(MetadataHistory.of(image), image.offset());
        }
    }

    /** Processes the next batch on disk at startup; returns whether the history id is still unknown. */
    boolean inspect(long index, List<MetadataRecord> records, boolean snapshot) {
        if (onDisk.id().isEmpty()) {
            onDisk = new Committed(MetadataHistory.of(records), index);
        }
        // A broker is unfenced only after its registration, and so every earlier batch, was committed.
        if (snapshot || records.stream().anyMatch(HistoryGuard::unfences)) {
            committed = onDisk;
        }
        return id().isEmpty();
    }

    private static boolean unfences(MetadataRecord record) {
        return record.getBrokerChange().hasFenced() && !record.getBrokerChange().getFenced();
    }

    /** Whether the message may be passed to Raft. */
    public boolean admits(RaftEnvelope envelope) {
        if (replaced) {
            return false;
        }
        Committed own = committed;
        String other = envelope.getHistoryId();
        if (own.id().isEmpty() || own.id().equals(other)) {
            return true;
        }
        if (other.isEmpty()) {
            // A leader that was just elected by blank controllers has no history yet.
            return !envelope.hasAppendRequest() || envelope.getAppendRequest().getPreviousIndex() >= own.index();
        }
        if (RecoveryGeneration.ofHistory(other) > RecoveryGeneration.ofHistory(own.id())) {
            replaced = true;
        }
        if (!other.equals(reported)) {
            reported = other;
            LOG.error(
                    "Ignoring controller {}: it has metadata history {}, and this one has {}. {}",
                    envelope.getFrom(),
                    other,
                    own.id(),
                    MetadataHistory.explainConflict(own.id(), other));
        }
        return false;
    }
}
