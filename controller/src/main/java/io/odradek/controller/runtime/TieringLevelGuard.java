package io.odradek.controller.runtime;

import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ControllerLevel;
import io.odradek.controller.image.FeatureLevels;
import io.odradek.controller.image.SchemaValidationLevel;
import io.odradek.controller.image.TieringImage;
import io.odradek.raft.RaftStatus;
import io.odradek.wire.control.metadata.FeatureRecord;
import io.odradek.wire.control.metadata.MetadataRecord;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps controllers of earlier releases out of a cluster with tiered storage or schema validation. As the active
 * controller, one would admit brokers that lack these features, and delete topics without their objects. Thread-safe,
 * except for the methods about snapshots and images, which are confined to the controller's event loop.
 */
public final class TieringLevelGuard {

    private static final Logger LOG = LoggerFactory.getLogger(TieringLevelGuard.class);

    private static final int PEERS_MAX = 1024;

    /** The {@link ControllerLevel} that each peer last advertised. */
    private final Map<Integer, Integer> levels = new ConcurrentHashMap<>();

    /** A feature at level 1 that earlier releases lack; empty if there is none. */
    private volatile String required = "";

    private volatile boolean reported;
    private String requiredBySnapshot = "";

    /** Notes the level in a peer's Raft message, and returns whether the message may be passed to Raft. */
    public boolean admits(int peer, int level) {
        @Nullable Integer known = levels.get(peer);
        if (known == null ? levels.size() < PEERS_MAX : known != level) {
            levels.put(peer, level);
            reported = false;
        }
        String feature = required;
        boolean tiering = feature.equals(TieringImage.FEATURE);
        if (feature.isEmpty()
                || level >= (tiering ? ControllerLevel.TIERED_STORAGE : ControllerLevel.SCHEMA_VALIDATION)) {
            return true;
        }
        if (!reported) {
            reported = true;
            LOG.error(
                    "Ignoring controller {}: its release has no {}, and the cluster is at {}=1. Upgrade it.",
                    peer,
                    tiering ? "tiered storage" : "schema validation",
                    feature);
        }
        return false;
    }

    /** Empty for a voter that this process has not heard from. */
    Map<Integer, OptionalInt> levelsOf(List<RaftStatus.Voter> voters, int self) {
        Map<Integer, OptionalInt> result = new TreeMap<>();
        for (RaftStatus.Voter voter : voters) {
            @Nullable
            Integer level = voter.id() == self ? Integer.valueOf(ControllerLevel.CURRENT) : levels.get(voter.id());
            result.put(voter.id(), level == null ? OptionalInt.empty() : OptionalInt.of(level));
        }
        return result;
    }

    void applied(ClusterImage image) {
        // The newer feature comes first: a node that has it also has the older one.
        required = SchemaValidationLevel.isEnabled(image)
                ? SchemaValidationLevel.FEATURE
                : FeatureLevels.hasTieredStorage(image) ? TieringImage.FEATURE : "";
    }

    void restored(List<MetadataRecord> snapshot) {
        requiredBySnapshot = snapshot.stream()
                .filter(MetadataRecord::hasRequiredFeature)
                .map(record -> record.getRequiredFeature().getName())
                .findFirst()
                .orElse("");
    }

    /** Whether the level has changed since the last snapshot, which decides whether an earlier release starts on this log. */
    boolean needsSnapshot() {
        return !required.equals(requiredBySnapshot);
    }

    /** The records to add to the snapshot that is being taken: while the feature is on, one that stops earlier releases. */
    List<MetadataRecord> onSnapshot() {
        requiredBySnapshot = required;
        return !requiredBySnapshot.isEmpty()
                ? List.of(MetadataRecord.newBuilder()
                        .setRequiredFeature(FeatureRecord.newBuilder()
                                .setName(requiredBySnapshot)
                                .setLevel(1))
                        .build())
                : List.of();
    }
}
