package io.odradek.controller.runtime;

import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ControllerLevel;
import io.odradek.controller.image.GatedFeature;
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
 * Keeps controllers of earlier releases out of a cluster with a {@link GatedFeature}. As the active
 * controller, one would admit brokers that lack these features, and delete topics without their objects. Thread-safe,
 * except for the methods about snapshots and images, which are confined to the controller's event loop.
 */
public final class TieringLevelGuard {

    private static final Logger LOG = LoggerFactory.getLogger(TieringLevelGuard.class);

    private static final int PEERS_MAX = 1024;

    /** The {@link ControllerLevel} that each peer last advertised. */
    private final Map<Integer, Integer> levels = new ConcurrentHashMap<>();

    private volatile @Nullable GatedFeature required;

    private volatile boolean reported;
    private FeatureRecord requiredBySnapshot = FeatureRecord.getDefaultInstance();

    /** Notes the level in a peer's Raft message, and returns whether the message may be passed to Raft. */
    public boolean admits(int peer, int level) {
        @Nullable Integer known = levels.get(peer);
        if (known == null ? levels.size() < PEERS_MAX : known != level) {
            levels.put(peer, level);
            reported = false;
        }
        @Nullable GatedFeature feature = required;
        if (feature == null || level >= feature.controllerLevel()) {
            return true;
        }
        if (!reported) {
            reported = true;
            LOG.error(
                    "Ignoring controller {}: its release has no {}, and the cluster is at {}={}. Upgrade it.",
                    peer,
                    feature.description(),
                    feature.feature(),
                    feature.level());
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
        required = GatedFeature.required(image).orElse(null);
    }

    /** Empty if there is none. */
    private FeatureRecord requiredRecord() {
        @Nullable GatedFeature feature = required;
        return feature == null
                ? FeatureRecord.getDefaultInstance()
                : FeatureRecord.newBuilder()
                        .setName(feature.feature())
                        .setLevel(feature.level())
                        .build();
    }

    void restored(List<MetadataRecord> snapshot) {
        requiredBySnapshot = snapshot.stream()
                .filter(MetadataRecord::hasRequiredFeature)
                .map(MetadataRecord::getRequiredFeature)
                .findFirst()
                .orElse(FeatureRecord.getDefaultInstance());
    }

    /** Whether the level has changed since the last snapshot, which decides whether an earlier release starts on this log. */
    boolean needsSnapshot() {
        return !requiredRecord().equals(requiredBySnapshot);
    }

    /** The records to add to the snapshot that is being taken: while the feature is on, one that stops earlier releases. */
    List<MetadataRecord> onSnapshot() {
        requiredBySnapshot = requiredRecord();
        return !requiredBySnapshot.getName().isEmpty()
                ? List.of(MetadataRecord.newBuilder()
                        .setRequiredFeature(requiredBySnapshot)
                        .build())
                : List.of();
    }
}
