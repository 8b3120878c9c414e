package io.odradek.tools.recovery.plan;

import io.odradek.common.objectstore.BackupAdvice;
import io.odradek.tools.transfer.plan.MetadataRecordFactory;
import io.odradek.tools.transfer.plan.TransferFindings;
import io.odradek.wire.control.metadata.ConfigRecord;
import io.odradek.wire.control.metadata.Uuid;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.control.metadatalog.TieringEntry;
import io.odradek.wire.control.tiering.RemoteLogHeadRecord;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Carries the metadata of tiered storage into a recovered cluster.
 * The metadata offsets and broker epochs in it stay as they are, because the recovered ones are higher.
 */
final class RecoveredRemoteLogs {

    static final String SYSTEM_ENABLE = "remote.log.storage.system.enable";

    private static final String ENABLE = "remote.storage.enable";

    /** In the place of the log end offset at the activation. */
    private static final long RECOVERED = -2;

    private final Map<Uuid, Integer> partitionCounts;
    private final RetainedTopics retained;
    private final TransferFindings findings;
    private final Map<Uuid, Set<Integer>> withHeads = new HashMap<>();

    /** @param partitionCounts of the recovered topics */
    RecoveredRemoteLogs(Map<Uuid, Integer> partitionCounts, RetainedTopics retained, TransferFindings findings) {
        this.partitionCounts = partitionCounts;
        this.retained = retained;
        this.findings = findings;
    }

    /**
     * The record as the recovered cluster needs it; empty if it must be left out. The remote log of a partition that is
     * not recovered gets no purge task, because the recovery only infers that its topic was deleted.
     */
    Optional<MetadataRecord> recover(MetadataRecord record) {
        TieringEntry entry = record.getTiering();
        if (!entry.hasHead()) {
            return isOutdated(entry) ? Optional.empty() : Optional.of(record);
        }
        Uuid topic = entry.getHead().getTopicId();
        int partition = entry.getHead().getPartition();
        RemoteLogHeadRecord head = entry.getHead().getValue();
        @Nullable Integer count = partitionCounts.get(topic);
        if (count == null ? !retained.isRestorable(topic) : partition >= count) {
            findings.skipped()
                    .add("the objects in %s: their partition is not recovered, and they stay in the bucket"
                            .formatted(head.getDirectory()));
            return Optional.empty();
        }
        withHeads.computeIfAbsent(topic, _ -> new HashSet<>()).add(partition);
        // The head may be outdated, so its leader must look for a later manifest before it uploads or deletes.
        TieringEntry.Builder recovered = entry.toBuilder();
        recovered.getHeadBuilder().getValueBuilder().setUntieredEnd(RECOVERED);
        return Optional.of(MetadataRecordFactory.tiering(recovered));
    }

    /**
     * Support belongs to a registration, and all brokers register again. A partition may have been tiered again since its
     * untiered start offset was recorded, and its intact replicas would then count as corrupt.
     */
    private static boolean isOutdated(TieringEntry entry) {
        return entry.hasSupport() || entry.hasUntieredStart();
    }

    /** Keeps topics tiered whose configs are lost; otherwise all their records would be copied to the brokers. */
    List<MetadataRecord> configs(List<RecoveredTopic> topics) {
        return topics.stream()
                .filter(topic -> !topic.hasConfigs() && withHeads.containsKey(topic.id()))
                .map(topic -> MetadataRecordFactory.config(MetadataRecordFactory.TOPIC, topic.name(), ENABLE, "true"))
                .toList();
    }

    /** Call it after {@link #recover}. */
    void report(List<RecoveredTopic> topics, SurveyedCluster cluster, BaseMetadata base) {
        if (!withHeads.isEmpty()) {
            findings.notes()
                    .add("the leaders of tiered partitions continue from the newest manifests in the object store;"
                            + " records that were deleted shortly before may reappear");
        }
        boolean hasStore = cluster.settings(SYSTEM_ENABLE).anyMatch(Boolean::parseBoolean);
        Set<String> tiered = base.records().stream()
                .map(MetadataRecord::getConfig)
                .filter(config -> config.getKey().equals(ENABLE)
                        && Boolean.parseBoolean(config.getValue().strip()))
                .map(ConfigRecord::getResourceName)
                .collect(Collectors.toSet());
        for (RecoveredTopic topic : topics) {
            boolean unknown = hasStore && !(base.isCurrent() && topic.hasConfigs());
            if ((unknown || tiered.contains(topic.name())) && !topic.name().startsWith("__") && isShortened(topic)) {
                findings.losses()
                        .add(("topic %s may have been tiered, but the metadata lacks its remote log: it gets only the"
                                        + " records on the brokers' disks. Older ones stay in the object store, in"
                                        + " */topics/%s/, from where a backup can be restored into a new cluster: see"
                                        + " docs/operate/tiered-storage.md")
                                .formatted(topic.name(), topic.idText()));
            }
        }
    }

    /** Names the backup; empty if the cluster has none. Outdated metadata may not know of it. */
    static Optional<String> backupAdvice(SurveyedCluster cluster, BaseMetadata base) {
        for (MetadataRecord record : base.records()) {
            TieringEntry.Backup backup = record.getTiering().getBackup();
            if (backup.hasValue()) {
                return Optional.of(BackupAdvice.of(backup.getValue().getTimeMs()));
            }
        }
        return Optional.of(BackupAdvice.POSSIBLE)
                .filter(_ ->
                        !base.isCurrent() && cluster.settings(SYSTEM_ENABLE).anyMatch(Boolean::parseBoolean));
    }

    /** Whether a partition without a head has deleted local records. */
    private boolean isShortened(RecoveredTopic topic) {
        Set<Integer> heads = withHeads.getOrDefault(topic.id(), Set.of());
        return topic.replicas().stream()
                .map(FoundReplica::log)
                .anyMatch(log -> log.getStartOffset() > 0 && !heads.contains(log.getPartition()));
    }
}
