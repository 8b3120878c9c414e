package io.odradek.wire.upgrade;

import io.odradek.wire.api.ClusterLevel;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import java.util.List;

/**
 * Finds out from a controller's stored metadata whether its cluster has so far admitted only the certificates of its own principal and of super
 * users as nodes. This release admits more, which an upgrade alone must not bring about. Not thread-safe.
 */
public final class CertificateAdmission {
    /** Why a controller that would admit more does not start; takes the listener's name. */
    public static final String REFUSAL =
            "This cluster was created by 0.1.0 or 0.2.0, and the upgrade would let further certificates act as nodes on the listener %s. Set node.principal to the nodes' principal, such as User:CN=node-{id}, or first raise security.version to 1 with 0.5.0.";

    private enum State {
        UNKNOWN,
        NARROW,
        CURRENT
    }

    private State state = State.UNKNOWN;

    /** Takes the snapshot, or the next batch of the log; returns whether a later batch could change the result. */
    public boolean inspect(List<MetadataRecord> records) {
        if (state == State.CURRENT
                || ClusterLevel.of(records) > 0
                || records.stream()
                        .map(MetadataRecord::getFeature)
                        .anyMatch(feature ->
                                feature.getName().equals(RetiredFeatures.SECURITY) && feature.getLevel() > 0)) {
            state = State.CURRENT;
        } else if (records.stream().anyMatch(MetadataRecord::hasCluster)) {
            state = State.NARROW;
        }
        return state != State.CURRENT;
    }

    public boolean wasNarrow() {
        return state == State.NARROW;
    }
}
