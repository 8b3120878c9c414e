package io.odradek.controller.image;

import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.control.metadatalog.TextEntry;
import io.odradek.wire.offline.RecoveryGeneration;
import java.util.List;
import java.util.UUID;

/**
 * The history id: a random id that the first leader writes to a metadata log. Blank controllers that are formatted with
 * an existing cluster's id generate a different one, which distinguishes their empty metadata from the original.
 */
public final class MetadataHistory {
    /** The id of every log that release 1 or 2 created. */
    public static final String LEGACY = "legacy";

    /** Recovery instructions for the operator when history ids conflict. */
    public static final String RECOVERY =
            "To recover, stop all nodes and run kafka-storage.sh recover; see docs/operate/recovery.md.";

    /** Instructions for controllers that still have the metadata log from before a recovery. */
    public static final String REPLACED =
            "Stop the controllers that did not take part in the recovery; see 'A node that returns later' in docs/operate/recovery.md.";

    private MetadataHistory() {}

    /** Empty before the cluster's first batch. */
    public static String of(ClusterImage image) {
        if (image.clusterId().isEmpty()) {
            return "";
        }
        return image.historyId().isEmpty() ? LEGACY : image.historyId();
    }

    /** Empty unless {@code records} are the cluster's first batch, or a snapshot that includes it. */
    public static String of(List<MetadataRecord> records) {
        List<MetadataRecord> relevant = records.stream()
                .filter(record -> record.hasCluster() || record.hasHistoryId())
                .toList();
        return of(ClusterImage.EMPTY.apply(0, 0, relevant));
    }

    public static MetadataRecord record(UUID id) {
        return record(id.toString());
    }

    public static MetadataRecord record(String id) {
        return MetadataRecord.newBuilder()
                .setHistoryId(TextEntry.newBuilder().setValue(id))
                .build();
    }

    /** Explains why two controllers have different history ids, and what to do. */
    public static String explainConflict(String one, String other) {
        int generation = RecoveryGeneration.ofHistory(one);
        if (generation != RecoveryGeneration.ofHistory(other)) {
            return "A quorum recovery has replaced the earlier of the two. " + REPLACED;
        }
        return generation > 0
                ? "They were recovered with different inventories or options. " + RECOVERY
                : "A majority of the controllers started without their metadata log. " + RECOVERY;
    }

    /** Explains why a broker's partitions belong to another history than the controllers', and what to do. */
    public static String explainRejection(String broker, String controllers) {
        return RecoveryGeneration.ofHistory(broker) < RecoveryGeneration.ofHistory(controllers)
                ? "The quorum was recovered without this broker's directories; see 'A node that returns later' in docs/operate/recovery.md."
                : explainConflict(broker, controllers);
    }
}
