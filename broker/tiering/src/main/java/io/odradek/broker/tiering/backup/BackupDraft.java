package io.odradek.broker.tiering.backup;

import io.odradek.common.objectstore.ObjectStoreException;
import io.odradek.config.TopicKeys;
import io.odradek.controller.image.BucketLayout;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.CoordinatorTopics;
import io.odradek.controller.image.ImageDelta;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.SchemasTopic;
import io.odradek.controller.image.TopicImage;
import io.odradek.controller.image.Uuids;
import io.odradek.controller.image.tiering.RemoteLogHead;
import io.odradek.controller.image.tiering.RemoteLogId;
import io.odradek.wire.backup.BackupFormat;
import io.odradek.wire.control.backup.BackupPart;
import io.odradek.wire.control.backup.BackupPartRef;
import io.odradek.wire.control.backup.BackupPartition;
import io.odradek.wire.control.backup.PartitionCut;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Collects the content of one backup: the metadata at the cut, the brokers' parts, the schemas, and for each tiered partition the
 * first head that reaches its cut. A partition that does not get there is backed up as far as it was uploaded. Pure.
 */
final class BackupDraft {

    private static final int OBSTACLES_MAX = 20;

    /** A stored part, without the coordinators' records. */
    record Part(BackupPartRef ref, List<PartitionCut> cuts, List<String> coordinators) {

        static Part decode(String key, ByteBuffer bytes) {
            BackupPart part;
            try {
                part = BackupFormat.decode(bytes, BackupPart.parser());
            } catch (IllegalArgumentException e) {
                throw new ObjectStoreException(
                        ObjectStoreException.Kind.CORRUPT, "Failed to read " + key + ": " + e.getMessage(), e);
            }
            return new Part(
                    BackupPartRef.newBuilder()
                            .setPath(key)
                            .setChecksum(BackupFormat.checksum(bytes))
                            .build(),
                    part.getCutsList(),
                    part.getCoordinatorsList().stream()
                            .map(snapshot -> snapshot.getTopic() + "-" + snapshot.getPartition())
                            .toList());
        }
    }

    private final ClusterImage image;
    private final List<BackupPartRef> parts = new ArrayList<>();
    private final List<BackupPartRef> schemas = new ArrayList<>();
    private final Set<String> coordinators = new HashSet<>();
    private final Map<RemoteLogId, PartitionCut> cuts = new HashMap<>();
    private final Set<RemoteLogId> waiting = new LinkedHashSet<>();
    private final List<BackupPartition> partitions = new ArrayList<>();
    private final List<String> obstacles = new ArrayList<>();
    private boolean complete = true;

    /** @param image one in which the backup is in phase CUT */
    BackupDraft(ClusterImage image) {
        this.image = image;
    }

    /** If two leaders sampled a partition, both cuts are valid. */
    void add(Part part) {
        parts.add(part.ref);
        coordinators.addAll(part.coordinators);
        part.cuts.forEach(cut -> cuts.put(new RemoteLogId(Uuids.fromProto(cut.getTopicId()), cut.getPartition()), cut));
    }

    /** @param problem what the participants have reported; empty if nothing */
    void onPartsRead(String problem) {
        if (!problem.isEmpty()) {
            addObstacle(problem, true);
        }
        for (UUID id : new TreeMap<>(image.topicIds()).values()) {
            TopicImage topic = image.topic(id).orElseThrow();
            if (topic.name().equals(SchemasTopic.NAME)) {
                // It is copied even if it is tiered, because its own cut may precede those of other partitions.
                continue;
            }
            boolean hasOffsets = topic.name().equals(CoordinatorTopics.GROUPS)
                    || topic.name().equals(CoordinatorTopics.SHARES);
            boolean uploads = uploads(image, id);
            for (int index = 0; index < topic.partitions().size(); index++) {
                var log = new RemoteLogId(id, index);
                if (hasOffsets && !coordinators.contains(name(log))) {
                    addObstacle("the group offsets in " + name(log) + " were unavailable", true);
                } else if (!uploads) {
                    addAsUploaded(log, head(image, log));
                } else if (cuts.containsKey(log)) {
                    waiting.add(log);
                } else {
                    addBehind(log, head(image, log), "had no leader with a current high watermark");
                }
            }
        }
    }

    void addSchemas(List<BackupPartRef> objects) {
        schemas.addAll(objects);
    }

    /** After a restore without the schemas, their ids would be assigned again. */
    void onSchemasFailed(String reason) {
        addObstacle(SchemasTopic.NAME + " could not be copied: " + reason, true);
    }

    /** Whether the topic's new records get into the bucket. If not, they are outside of the cut by the operator's choice. */
    private static boolean uploads(ClusterImage image, UUID topicId) {
        return image.topic(topicId)
                .map(topic -> image.configsOf(ConfigResource.topic(topic.name())))
                .filter(configs -> TopicKeys.REMOTE_STORAGE.key().in(configs)
                        && !TopicKeys.REMOTE_COPY_DISABLE.key().in(configs))
                .isPresent();
    }

    void update(ClusterImage current) {
        waiting.removeIf(log -> settle(log, current, false));
    }

    /** Each upload is a change of its own, so looking at all waiting partitions every time would take quadratic time. */
    void update(ImageDelta delta) {
        if (!delta.topics().isEmpty() || !delta.configs().isEmpty()) {
            update(delta.after());
            return;
        }
        for (RemoteLogId log : delta.remoteLogs()) {
            if (waiting.contains(log) && settle(log, delta.after(), false)) {
                waiting.remove(log);
            }
        }
    }

    void stopWaiting(ClusterImage current) {
        waiting.removeIf(log -> settle(log, current, true));
    }

    /** Returns whether the partition's head for this backup is now decided. */
    private boolean settle(RemoteLogId log, ClusterImage current, boolean timedOut) {
        PartitionCut cut = Objects.requireNonNull(cuts.get(log));
        @Nullable RemoteLogHead atCut = head(image, log);
        @Nullable RemoteLogHead head = head(current, log);
        Optional<PartitionImage> partition = current.partition(log.topicId(), log.partition());
        if (partition.isEmpty()
                || (atCut != null && (head == null || !head.directory().equals(atCut.directory())))) {
            addBehind(log, atCut, "was deleted, or its tiering was switched off");
        } else if (partition.get().uncleanLeaderEpoch() > cut.getLeaderEpoch()) {
            addBehind(log, atCut, "had an unclean election");
        } else if (head != null && head.compaction().scannedTo() > cut.getLastStableOffset()) {
            addBehind(log, atCut, "was compacted beyond the cut");
        } else if (head != null && !head.isRecovered() && head.nextUploadOffset() >= cut.getHighWatermark()) {
            add(log, head, cut.getHighWatermark());
        } else if (!uploads(current, log.topicId())) {
            addBehind(log, head, "is no longer uploaded");
        } else if (timedOut) {
            addBehind(
                    log,
                    head,
                    "was not uploaded up to offset %d in time, as happens behind an open transaction or with a slow store"
                            .formatted(cut.getHighWatermark()));
        } else {
            return false;
        }
        return true;
    }

    /** Without transactions, a partition that ends early is consistent with all others. */
    private void addBehind(RemoteLogId log, @Nullable RemoteLogHead head, String reason) {
        addObstacle(
                name(log) + " " + reason,
                image.topic(CoordinatorTopics.TRANSACTIONS).isPresent());
        addAsUploaded(log, head);
    }

    private void addAsUploaded(RemoteLogId log, @Nullable RemoteLogHead head) {
        if (head != null) {
            if (head.isRecovered()) {
                addObstacle("the remote log of " + name(log) + " has not been checked since a quorum recovery", true);
            }
            add(log, head, head.nextUploadOffset());
        }
    }

    private void add(RemoteLogId log, RemoteLogHead head, long endOffset) {
        @Nullable PartitionCut cut = cuts.get(log);
        partitions.add(BackupPartition.newBuilder()
                .setTopicId(Uuids.toProto(log.topicId()))
                .setPartition(log.partition())
                .setHead(head.toProto())
                .setEndOffset(Math.max(endOffset, head.startOffset()))
                .setHighWatermark(cut == null ? -1 : cut.getHighWatermark())
                .build());
    }

    private void addObstacle(String description, boolean makesPartial) {
        complete &= !makesPartial;
        if (obstacles.size() < OBSTACLES_MAX) {
            obstacles.add(description);
        }
    }

    private static @Nullable RemoteLogHead head(ClusterImage image, RemoteLogId log) {
        return image.tiering().head(log.topicId(), log.partition());
    }

    private String name(RemoteLogId log) {
        return image.topic(log.topicId()).orElseThrow().name() + "-" + log.partition();
    }

    ClusterImage image() {
        return image;
    }

    String directory() {
        return BucketLayout.of(image).backups();
    }

    boolean isWaiting() {
        return !waiting.isEmpty();
    }

    /** Whether it has all group offsets and schemas, and no transaction can be half visible. */
    boolean isComplete() {
        return complete;
    }

    /** The first few reasons why something is missing. */
    List<String> obstacles() {
        return obstacles;
    }

    List<BackupPartRef> parts() {
        return parts;
    }

    List<BackupPartRef> schemas() {
        return schemas;
    }

    List<BackupPartition> partitions() {
        return partitions;
    }
}
