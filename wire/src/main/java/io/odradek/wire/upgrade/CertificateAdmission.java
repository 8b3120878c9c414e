package io.odradek.wire.upgrade;

import io.odradek.wire.api.ClusterLevel;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Finds out from a controller's stored metadata whether its cluster has so far admitted only the certificates of its own principal and of super
 * users as nodes. This release admits more, which an upgrade alone must not bring about. Not thread-safe.
 */
public final class CertificateAdmission {
    /** Why a controller that would admit more does not start; takes the listener's name. */
    public static final String REFUSAL =
            "This cluster was created by 0.1.0 or 0.2.0, and the upgrade would let further certificates act as nodes on the listener %s. Set node.principal to the nodes' principal, such as User:CN=node-{id}.";

    private enum State {
        UNKNOWN,
        NARROW,
        CURRENT
    }

    private State state = State.UNKNOWN;

    /** Takes the snapshot, or the next batch of the log; returns whether a later batch could change the result. */
    public boolean inspect(List<MetadataRecord> records) {
        if (state == State.CURRENT || endsNarrowAdmission(records)) {
            state = State.CURRENT;
        } else if (records.stream().anyMatch(MetadataRecord::hasCluster)) {
            state = State.NARROW;
        }
        return state != State.CURRENT;
    }

    public boolean wasNarrow() {
        return state == State.NARROW;
    }

    /**
     * Why a restore or recovery must not write a controller's log. It finalizes the upgrade, after which that controller could not tell.
     *
     * @param stored the whole metadata
     * @param settings the values in the controller's {@code server.properties}; empty for a key that is not set
     */
    public static Optional<String> offlineRefusal(
            List<MetadataRecord> stored, String listener, UnaryOperator<String> settings) {
        String protocols =
                "," + settings.apply("listener.security.protocol.map").replaceAll("\\s", "") + ",";
        boolean byCertificate = listener.equalsIgnoreCase("SSL")
                || protocols.toUpperCase(Locale.ROOT).contains("," + listener.toUpperCase(Locale.ROOT) + ":SSL,");
        return byCertificate && settings.apply("node.principal").isBlank() && !endsNarrowAdmission(stored)
                ? Optional.of(REFUSAL.formatted(listener))
                : Optional.empty();
    }

    private static boolean endsNarrowAdmission(List<MetadataRecord> records) {
        return ClusterLevel.of(records) > 0
                || records.stream()
                        .map(MetadataRecord::getFeature)
                        .anyMatch(feature ->
                                feature.getName().equals(RetiredFeatures.SECURITY) && feature.getLevel() > 0);
    }
}
