package io.odradek.wire.upgrade;

import io.odradek.wire.api.ClusterLevel;
import io.odradek.wire.control.metadata.FeatureRecord;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The feature levels on which 0.5.0 makes its behaviour depend. This release only maintains them, until {@link ClusterLevel} 1 removes them. */
public final class RetiredFeatures {
    static final String SECURITY = "security.version";
    static final String STORAGE = "storage.version";
    static final String MIRROR = "mirror.version";

    /** For the report of a command that uses {@link #finalized}. */
    public static final String FINALIZED =
            "the upgrade is finalized, so every node must run this version: 0.5.0 no longer starts on this cluster";

    private record Retired(String name, int level, Predicate<MetadataRecord> isNeededBy) {}

    private static final List<Retired> ALL = List.of(
            new Retired(SECURITY, 1, MetadataRecord::hasCluster),
            new Retired(STORAGE, 1, MetadataRecord::hasCluster),
            new Retired(MIRROR, 2, MetadataRecord::hasMirror),
            new Retired("iceberg.version", 1, record -> record.hasTable() || sets(record, "iceberg.")),
            new Retired(
                    "rack.rules.version",
                    1,
                    record -> sets(record, "min.insync.racks") || sets(record, "leaders.preference")),
            new Retired("schema.validation.version", 1, record -> sets(record, "schema.validation")));

    private RetiredFeatures() {}

    private static boolean sets(MetadataRecord record, String keyPart) {
        return record.getConfig().hasValue() && record.getConfig().getKey().contains(keyPart);
    }

    /**
     * The records to commit with {@code batch}.
     *
     * @param before the feature levels before it
     */
    public static List<MetadataRecord> onBatch(Map<String, Integer> before, List<MetadataRecord> batch) {
        if (batch.isEmpty() || before.getOrDefault(ClusterLevel.FEATURE, 0) > 0) {
            return List.of();
        }
        boolean finalizes = ClusterLevel.of(batch) > 0;
        Map<String, Integer> changes = new TreeMap<>();
        for (Retired feature : ALL) {
            int level = before.getOrDefault(feature.name, 0);
            if (finalizes ? level > 0 : level < feature.level && batch.stream().anyMatch(feature.isNeededBy)) {
                changes.put(feature.name, finalizes ? 0 : feature.level);
            }
        }
        return changes.entrySet().stream()
                .map(change -> feature(change.getKey(), change.getValue()))
                .toList();
    }

    /** The feature records of stored metadata as they are once its upgrade is finalized. */
    public static List<MetadataRecord> finalized(List<MetadataRecord> stored) {
        return Stream.concat(
                        stored.stream()
                                .filter(record -> record.hasFeature()
                                        && !contains(record.getFeature().getName())),
                        Stream.of(feature(ClusterLevel.FEATURE, ClusterLevel.LATEST)))
                .toList();
    }

    public static boolean contains(String name) {
        return ALL.stream().anyMatch(feature -> feature.name.equals(name));
    }

    private static MetadataRecord feature(String name, int level) {
        return MetadataRecord.newBuilder()
                .setFeature(FeatureRecord.newBuilder().setName(name).setLevel(level))
                .build();
    }
}
