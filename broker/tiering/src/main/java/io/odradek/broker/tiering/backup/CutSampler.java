package io.odradek.broker.tiering.backup;

import io.odradek.broker.remote.PartitionTier;
import io.odradek.broker.remote.RemoteCleaner;
import io.odradek.broker.replica.ShardReplicas;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.broker.replica.rules.PartitionReplica;
import io.odradek.broker.tiering.upload.PartitionUploader;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.DeletedTopic;
import io.odradek.controller.image.Uuids;
import io.odradek.controller.image.tiering.RemoteLogHead;
import io.odradek.wire.control.backup.PartitionCut;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Samples the cut of the tiered partitions that one event loop leads, and has them uploaded up to it. Call on that loop. */
final class CutSampler {

    /** The last backup and leader epoch for which a replica was asked to upload. */
    private static final class UploadRequest {
        long backupId = -1;
        int leaderEpoch = -1;
    }

    private CutSampler() {}

    /**
     * Leaves out a partition whose high watermark may lack a marker that was acknowledged before {@code image}.
     *
     * @param image one in which the backup is in phase CUT
     */
    static List<PartitionCut> sample(ShardReplicas replicas, ClusterImage image) {
        List<PartitionCut> cuts = new ArrayList<>();
        for (PartitionTier tier : leaders(replicas)) {
            PartitionKey key = tier.key();
            PartitionReplica replica = tier.replica();
            boolean currentLeader = image.partition(key.topicId(), key.partition())
                    .filter(partition -> partition.leaderEpoch() <= replica.leaderEpoch())
                    .isPresent();
            if (!currentLeader || !replica.watermarkIsCurrent() || mayLackDeferredMarkers(tier, image)) {
                continue;
            }
            long settled = image.mirrors().settledOffset(key.topicId(), key.partition());
            long cut = Math.max(Math.min(replica.highWatermark(), settled), nextUploadOffset(tier));
            long stable =
                    Math.max(Math.min(tier.log().committed(replica.highWatermark()), settled), nextUploadOffset(tier));
            @Nullable RemoteCleaner cleaner = tier.part(RemoteCleaner.class);
            if (cleaner != null) {
                cleaner.holdAt(stable);
            }
            requestUpload(tier, image.tiering().backupAttempt().getId(), cut);
            cuts.add(PartitionCut.newBuilder()
                    .setTopicId(Uuids.toProto(key.topicId()))
                    .setPartition(key.partition())
                    .setLeaderEpoch(replica.leaderEpoch())
                    .setHighWatermark(cut)
                    .setLastStableOffset(stable)
                    .build());
        }
        return cuts;
    }

    /** Of all replicas, because a restore must also leave the offsets of untiered topics unused. */
    static long highestEndOffset(ShardReplicas replicas) {
        return replicas.all().stream()
                .mapToLong(replica -> replica.log().logEndOffset())
                .max()
                .orElse(0);
    }

    /** A leader whose log is shorter than the remote log is about to restart there. */
    private static long nextUploadOffset(PartitionTier tier) {
        @Nullable RemoteLogHead head = tier.head();
        return head == null ? 0 : head.nextUploadOffset();
    }

    /** The leader of an undeleted topic begins its epoch with markers that no coordinator waits for. */
    private static boolean mayLackDeferredMarkers(PartitionTier tier, ClusterImage image) {
        @Nullable
        DeletedTopic topic = image.deletedTopics().byId().get(tier.key().topicId());
        if (topic == null) {
            return false;
        }
        PartitionReplica replica = tier.replica();
        long epochStart = replica.epochEnd(replica.leaderEpoch() - 1).endOffset();
        return replica.highWatermark()
                < Math.min(
                        tier.log().logEndOffset(), epochStart + topic.markers().size());
    }

    /** Returns the number of leaders. A new leader does not know the cut, but its log reaches at least that far. */
    static int requestUploadsOfNewLeaders(ShardReplicas replicas, long backupId) {
        List<PartitionTier> leaders = leaders(replicas);
        leaders.forEach(tier -> requestUpload(tier, backupId, tier.log().logEndOffset()));
        return leaders.size();
    }

    private static void requestUpload(PartitionTier tier, long backupId, long offset) {
        @Nullable UploadRequest last = tier.part(UploadRequest.class);
        if (last == null) {
            last = new UploadRequest();
            tier.attach(last);
        }
        if (last.backupId != backupId || last.leaderEpoch != tier.replica().leaderEpoch()) {
            last.backupId = backupId;
            last.leaderEpoch = tier.replica().leaderEpoch();
            @Nullable PartitionUploader uploader = tier.part(PartitionUploader.class);
            if (uploader != null) {
                uploader.uploadTo(offset);
            }
        }
    }

    private static List<PartitionTier> leaders(ShardReplicas replicas) {
        return replicas.tiered().stream()
                .flatMap(hosted -> Stream.ofNullable(hosted.access().tier()))
                .filter(tier -> tier.replica().isLeader())
                .toList();
    }
}
