package io.odradek.controller.image;

import io.odradek.wire.control.metadata.ConfigRecord;
import io.odradek.wire.control.metadata.MetadataRecord;
import java.util.List;
import java.util.UUID;

/**
 * The history id: a random id that the first leader writes to a metadata log. Blank controllers that are formatted with
 * an existing cluster's id generate a different one, which distinguishes their empty metadata from the original.
 *
 * <p>It is stored as a config of a nonexistent broker, because releases 1 and 2 preserve those in their snapshots.
 */
public final class MetadataHistory {
    /** The id of every log that release 1 or 2 created. */
    public static final String LEGACY = "legacy";

    /** Recovery instructions for the operator when history ids conflict. */
    public static final String RECOVERY =
            "To recover, stop all nodes and delete __cluster_metadata-0 on the controllers that started blank."
                    + " Start a controller that has the original metadata log, then the others one at a time. See 'Blank controllers' in docs/operations.md.";

    private static final ConfigResource RESOURCE = new ConfigResource(ConfigResource.Type.BROKER, "metadata-history");
    private static final String KEY = "id";

    private MetadataHistory() {}

    /** Empty before the cluster's first batch. */
    public static String of(ClusterImage image) {
        return image.clusterId().isEmpty() ? "" : image.configsOf(RESOURCE).getOrDefault(KEY, LEGACY);
    }

    /** Empty unless {@code records} are the cluster's first batch, or a snapshot that includes it. */
    public static String of(List<MetadataRecord> records) {
        List<MetadataRecord> relevant = records.stream()
                .filter(record -> record.hasCluster() || isIn(record))
                .toList();
        return of(ClusterImage.EMPTY.apply(0, 0, relevant));
    }

    public static MetadataRecord record(UUID id) {
        return ImageRecords.config(RESOURCE, KEY, id.toString());
    }

    public static boolean isIn(MetadataRecord record) {
        ConfigRecord config = record.getConfig();
        return config.getResourceName().equals(RESOURCE.name())
                && config.getKey().equals(KEY);
    }
}
