package io.odradek.controller.state.tiering;

import io.odradek.common.objectstore.ObjectKeys;
import io.odradek.config.TopicKeys;
import io.odradek.controller.image.BucketLayout;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.PartitionImage.DeletedPrefix;
import io.odradek.controller.image.TieringRecords;
import io.odradek.controller.image.TopicImage;
import io.odradek.controller.image.Uuids;
import io.odradek.controller.image.tiering.PurgeTask;
import io.odradek.controller.image.tiering.RemoteCompaction;
import io.odradek.controller.image.tiering.RemoteLogHead;
import io.odradek.controller.record.MetadataRecords;
import io.odradek.controller.state.config.TieredTopicRules;
import io.odradek.controller.state.context.ItemRejectedException;
import io.odradek.log.remote.ManifestRef;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.control.tiering.ActivateRemoteLog;
import io.odradek.wire.control.tiering.AdvanceRemoteStart;
import io.odradek.wire.control.tiering.CommitManifest;
import io.odradek.wire.control.tiering.RemoveRemoteLog;
import io.odradek.wire.control.tiering.TieringOperation;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Decides a leader's operations on its partition's head.
 *
 * <p>A delayed duplicate is harmless. Within a leader epoch, a head is created once, its start offset only rises, and a
 * generation is committed once. Everything that ends a head or switches tiering also ends the leader epoch.
 */
public final class RemoteLogRules {

    private static final int KEY_CHARS_MAX = 1024;

    private final ClusterImage image;
    private final TopicImage topic;
    private final PartitionImage partition;
    private final @Nullable RemoteLogHead head;

    /**
     * @param image includes the earlier operations of the request
     * @throws ItemRejectedException unless the broker leads the partition in the operation's epoch
     */
    RemoteLogRules(ClusterImage image, int brokerId, TieringOperation operation) throws ItemRejectedException {
        UUID topicId = Uuids.fromProto(operation.getTopicId());
        this.image = image;
        this.topic = image.topic(topicId)
                .orElseThrow(() -> new ItemRejectedException(ErrorCode.UNKNOWN_TOPIC_ID, "The topic does not exist."));
        this.partition = image.partition(topicId, operation.getPartition())
                .orElseThrow(() -> new ItemRejectedException(
                        ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "The partition does not exist."));
        this.head = image.tiering().head(topicId, operation.getPartition());
        if (operation.getLeaderEpoch() != partition.leaderEpoch()) {
            throw new ItemRejectedException(
                    ErrorCode.FENCED_LEADER_EPOCH, "The leader epoch is " + partition.leaderEpoch() + ".");
        }
        if (partition.leader() != brokerId) {
            throw new ItemRejectedException(
                    ErrorCode.NOT_LEADER_OR_FOLLOWER, "The leader is " + partition.leader() + ".");
        }
    }

    List<MetadataRecord> activate(ActivateRemoteLog request) throws ItemRejectedException {
        if (head != null) {
            return List.of();
        }
        require(TieredTopicRules.isTiered(image, topic.name()), "The topic is not tiered.");
        require(
                request.getLocalStartOffset() >= 0 && request.getLogEndOffset() >= request.getLocalStartOffset(),
                "The offsets are invalid.");
        if (image.tiering().storeId().isEmpty()) {
            throw new ItemRejectedException(ErrorCode.OPERATION_NOT_ATTEMPTED, "The cluster has no store id yet.");
        }
        BucketLayout layout = BucketLayout.of(image);
        // A quorum recovery can adopt a deleted topic under its old id.
        if (image.tiering().purgeTasks().containsKey(layout.topic(topic.id()))) {
            throw new ItemRejectedException(
                    ErrorCode.OPERATION_NOT_ATTEMPTED, "The topic's earlier objects are being deleted.");
        }
        String directory = layout.remoteLog(topic.id(), partition.partition(), partition.leaderEpoch());
        return set(RemoteLogHead.empty(directory, request.getLocalStartOffset(), request.getLogEndOffset()));
    }

    List<MetadataRecord> commit(CommitManifest request) throws ItemRejectedException {
        RemoteLogHead current = existing();
        ManifestRef manifest = manifest(request);
        RemoteCompaction compaction = RemoteCompaction.fromProto(request.getCompaction());
        if (current.isCommitOf(request.getExpectedGeneration(), manifest, compaction)) {
            return List.of();
        }
        if (request.getExpectedGeneration() != current.generation()) {
            throw new ItemRejectedException(
                    ErrorCode.INVALID_UPDATE_VERSION, "The generation is " + current.generation() + ".");
        }
        require(manifest.endOffset() >= current.endOffset(), "The end offset would fall.");
        require(manifest.baseOffset() <= current.startOffset(), "The manifest begins above the log start offset.");
        require(compaction.cleanedTo() >= current.cleanedTo(), "The compacted offset would fall.");
        require(compaction.cleanedTo() <= manifest.endOffset(), "The compacted offset is beyond the end offset.");
        require(
                manifest.isEmpty() || isOwn(current, manifest.key()),
                "The manifest is not in a directory of this log.");
        return set(current.afterUncleanElection(partition.uncleanLeaderEpoch())
                .next(manifest, compaction, !request.getOnlyNewKeys()));
    }

    private static ManifestRef manifest(CommitManifest request) throws ItemRejectedException {
        try {
            return ManifestRef.fromBytes(request.getManifest().toByteArray());
        } catch (IllegalArgumentException e) {
            throw new ItemRejectedException(ErrorCode.INVALID_REQUEST, "The manifest reference is malformed.");
        }
    }

    private static boolean isOwn(RemoteLogHead head, String key) {
        return key.length() <= KEY_CHARS_MAX
                && ObjectKeys.isKey(key)
                && (key.startsWith(head.directory())
                        || head.inheritedDirectories().stream().anyMatch(key::startsWith));
    }

    List<MetadataRecord> advanceStart(AdvanceRemoteStart request) throws ItemRejectedException {
        RemoteLogHead current = existing();
        return request.getStartOffset() <= current.startOffset()
                ? List.of()
                : set(current.withStartOffset(request.getStartOffset()));
    }

    List<MetadataRecord> remove(RemoveRemoteLog request, long wallMs, long offset) throws ItemRejectedException {
        RemoteLogHead current = existing();
        require(!TieredTopicRules.isTiered(image, topic.name()), "The topic is tiered.");
        if (!request.getRecalled()
                && !TopicKeys.REMOTE_DELETE_ON_DISABLE.key().in(image.configsOf(ConfigResource.topic(topic.name())))) {
            throw new ItemRejectedException(
                    ErrorCode.OPERATION_NOT_ATTEMPTED, "The topic's records must be copied back first.");
        }
        return List.of(
                TieringRecords.head(topic.id(), partition.partition(), null),
                TieringRecords.untieredStart(
                        topic.id(), partition.partition(), untieredStart(current, request.getRecalled())),
                TieringRecords.purgeTask(
                        new PurgeTask(current.directory(), wallMs, offset, current.inheritedDirectories(), false)),
                endLeaderEpoch(current));
    }

    /** The partition takes over the head's start offset, which a replica that is down may have missed. */
    private MetadataRecord endLeaderEpoch(RemoteLogHead removed) {
        List<DeletedPrefix> deleted =
                new DeletedPrefix(removed.startOffset(), partition.leaderEpoch()).addTo(partition.deletedPrefixes());
        MetadataRecord.Builder record = MetadataRecords.leaderEpochBump(topic.id(), partition.partition()).toBuilder();
        if (!deleted.equals(partition.deletedPrefixes())) {
            record.getPartitionChangeBuilder()
                    .getDeletedPrefixesBuilder()
                    .addAllPrefixes(DeletedPrefix.toProto(deleted));
        }
        return record.build();
    }

    /** Local logs never start above the uploaded end, unless the head was rolled back. */
    private static @Nullable Long untieredStart(RemoteLogHead removed, boolean recalled) {
        if (removed.isRecovered()) {
            return null;
        }
        return recalled ? removed.startOffset() : removed.nextUploadOffset();
    }

    /** Forgets a topic that can never be restored, and replaces its heads by one purge task. */
    public static List<MetadataRecord> onFinalDeletion(
            ClusterImage image, UUID topicId, long wallMs, long offset, boolean overridesHolds) {
        List<MetadataRecord> records = new ArrayList<>();
        Set<String> inherited = new TreeSet<>();
        new TreeMap<>(image.tiering().headsOf(topicId)).forEach((index, head) -> {
            records.add(TieringRecords.head(topicId, index, null));
            head.inheritedDirectories().forEach(directory -> inherited.add(parent(directory)));
        });
        if (!records.isEmpty()) {
            records.add(TieringRecords.purgeTask(new PurgeTask(
                    BucketLayout.of(image).topic(topicId), wallMs, offset, List.copyOf(inherited), overridesHolds)));
        }
        records.addAll(removeUntieredStarts(image, topicId));
        return records;
    }

    static List<MetadataRecord> removeUntieredStarts(ClusterImage image, UUID topicId) {
        return image.tiering().untieredStartsOf(topicId).keySet().stream()
                .sorted()
                .map(index -> TieringRecords.untieredStart(topicId, index, null))
                .toList();
    }

    private static String parent(String directory) {
        return directory.substring(0, directory.lastIndexOf('/', directory.length() - 2) + 1);
    }

    private RemoteLogHead existing() throws ItemRejectedException {
        if (head == null) {
            throw new ItemRejectedException(ErrorCode.INVALID_REQUEST, "The partition has no remote log.");
        }
        return head;
    }

    private List<MetadataRecord> set(RemoteLogHead next) {
        return List.of(TieringRecords.head(topic.id(), partition.partition(), next));
    }

    private static void require(boolean holds, String otherwise) throws ItemRejectedException {
        if (!holds) {
            throw new ItemRejectedException(ErrorCode.INVALID_REQUEST, otherwise);
        }
    }
}
