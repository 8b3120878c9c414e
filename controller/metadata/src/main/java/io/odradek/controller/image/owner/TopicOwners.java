package io.odradek.controller.image.owner;

import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.mirror.MirrorTopic;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.mirror.MirrorPartitionRecord;
import io.odradek.wire.control.mirror.Move;
import io.odradek.wire.control.mirror.TopicOwnership;
import java.util.OptionalLong;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Which cluster owns a topic. Only the owner accepts writes. A topic is <i>fenced</i> where
 * another cluster owns it and no mirror copies it. Pure.
 */
public record TopicOwners(ClusterImage image) {
    private static final int MIRROR_EPOCHS = 25_000;

    public TopicOwnership of(UUID topicId) {
        @Nullable TopicOwnership stored = stored(topicId);
        return stored != null
                ? stored
                : TopicOwnership.newBuilder().setOwner(image.clusterId()).build();
    }

    private @Nullable TopicOwnership stored(UUID topicId) {
        return image.mirrors().owners().isEmpty()
                ? null
                : image.mirrors().owners().get(topicId);
    }

    public boolean isFenced(UUID topicId) {
        @Nullable TopicOwnership stored = stored(topicId);
        return stored != null
                && !stored.getOwner().equals(image.clusterId())
                && image.mirrors().readOnly(topicId) == null;
    }

    /** Whether a failback has to copy the topic again, and every leader has quarantined what it can. */
    public boolean awaitsReplacement(MirrorTopic topic) {
        return topic.mustBeReplaced()
                && image.topic(topic.id())
                        .filter(hosted -> hosted.partitions().stream().noneMatch(PartitionImage::recovering))
                        .isPresent();
    }

    /** Whether the topic's clients are told to resolve their bootstrap name again. */
    public boolean redirects(UUID topicId, long wallMs) {
        @Nullable TopicOwnership stored = stored(topicId);
        return stored != null && wallMs < stored.getRedirectUntilMs();
    }

    /** The answer to a commit of offsets or the start of a transaction. A redirected client looks for its coordinator again. */
    public ErrorCode coordinatorError(UUID topicId, long wallMs) {
        if (redirects(topicId, wallMs)) {
            return ErrorCode.NOT_COORDINATOR;
        }
        return isFenced(topicId) ? ErrorCode.POLICY_VIOLATION : ErrorCode.NONE;
    }

    /** Whether the topic's log may know this id as that of another cluster's producer. */
    public boolean mayShareProducerId(UUID topicId, long producerId) {
        @Nullable TopicOwnership stored = stored(topicId);
        return stored != null && stored.getMovesCount() > 0 && ProducerIdRanges.isUntagged(producerId);
    }

    /**
     * The leader epoch at which the mirrors of a move's new owner begin. It is above those of the former owner, and below the new
     * owner's: librdkafka ignores a leader with a lower epoch than it has seen, even in another cluster.
     */
    public static int firstMirrorEpoch(Move move) {
        return move.getLeaderEpoch() - MIRROR_EPOCHS;
    }

    /**
     * Where a consumer's leader epoch ends in this cluster, if another cluster may have stamped its records. A mirror stamps
     * its own epochs, so the log's history cannot tell; but all epochs of one owner and its mirrors lie between two moves.
     *
     * @return empty if the log's history applies
     */
    public OptionalLong epochEnd(UUID topicId, int partition, int leaderEpoch, long logEnd) {
        boolean hasMoved = false;
        boolean ofMirror = false;
        for (Move move : of(topicId).getMovesList()) {
            if (partition < move.getOffsetsCount()) {
                hasMoved = true;
                ofMirror = leaderEpoch < move.getLeaderEpoch();
                if (leaderEpoch < firstMirrorEpoch(move)) {
                    return OptionalLong.of(Math.min(move.getOffsets(partition), logEnd));
                }
            }
        }
        @Nullable MirrorTopic topic = image.mirrors().readOnly(topicId);
        if (topic == null) {
            // A mirror of this owner has only committed records.
            return ofMirror ? OptionalLong.of(logEnd) : OptionalLong.empty();
        }
        MirrorPartitionRecord state = topic.partition(partition);
        if (!hasMoved && topic.record().getReplacedFromCount() > 0 && leaderEpoch < state.getRewindEpoch()) {
            // A failback from a cluster that recorded no move.
            return OptionalLong.empty();
        }
        boolean parted = state.hasParting() && leaderEpoch < topic.record().getMoveLeaderEpoch();
        return OptionalLong.of(parted ? state.getParting().getOffset() : logEnd);
    }
}
