package io.odradek.controller.state.mirror;

import io.odradek.controller.image.MirrorRecords;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.TopicImage;
import io.odradek.controller.image.Uuids;
import io.odradek.controller.image.mirror.MirrorTopic;
import io.odradek.controller.image.owner.TopicOwners;
import io.odradek.controller.record.MetadataRecords;
import io.odradek.controller.state.context.ItemRejectedException;
import io.odradek.controller.state.replica.MirrorEdits;
import io.odradek.wire.control.mirror.ChangeOwners;
import io.odradek.wire.control.mirror.Move;
import io.odradek.wire.control.mirror.NewMirrorTopic;
import io.odradek.wire.control.mirror.TopicIds;
import io.odradek.wire.control.mirror.TopicOwnership;
import java.util.List;
import java.util.UUID;

/** Changes which cluster owns a topic, and keeps its leader epochs above those of its former owners. */
record OwnerRules(MirrorDraft draft) {
    /** A consumer that has missed more moves than these is checked against the oldest one. */
    private static final int MOVES_MAX = 8;

    /** A former owner's leader epochs go on rising unseen, but not by half of this. */
    private static final int EPOCH_STEP = 100_000;

    /** Leaves a partition its elections after some 20,000 moves. */
    private static final int LEADER_EPOCH_MAX = Integer.MAX_VALUE - 1_000 * EPOCH_STEP;

    private static final long OWNER_EPOCH_MAX = 1L << 62;

    private TopicOwners owners() {
        return new TopicOwners(draft.image());
    }

    // ------------------------------------------------------------------ as a source

    void change(ChangeOwners request, long wallMs) throws ItemRejectedException {
        String own = draft.image().clusterId();
        String other = request.getClusterId();
        if (other.equals(own) || !other.matches("[\\w=.-]{1,100}")) {
            throw MirrorDraft.invalid("The request does not name another cluster.");
        }
        for (ChangeOwners.Item item : request.getTopicsList()) {
            UUID id = Uuids.fromProto(item.getTopicId());
            TopicOwnership old = owners().of(id);
            boolean eligible = draft.image()
                            .topic(id)
                            .filter(topic -> !topic.name().startsWith("__"))
                            .isPresent()
                    && draft.image().mirrors().readOnly(id) == null
                    && List.of(own, other).contains(old.getOwner());
            if (eligible && item.getEpoch() > old.getEpoch() && item.getEpoch() < OWNER_EPOCH_MAX) {
                boolean redirects = !item.getRelease() && item.getRedirectMs() > 0;
                assign(
                        id,
                        item.getEpoch(),
                        item.getRelease() ? own : other,
                        redirects ? wallMs + item.getRedirectMs() : 0);
            }
        }
    }

    void reclaim(TopicIds topics) {
        for (UUID id : Uuids.fromProto(topics.getIdsList())) {
            if (owners().isFenced(id)) {
                assign(id, owners().of(id).getEpoch() + 1, draft.image().clusterId(), 0);
            }
        }
    }

    /** With a fence, the leaders begin a new epoch. Once one reports its end in that epoch, it has appended its last record. */
    private void assign(UUID id, long epoch, String owner, long redirectUntilMs) {
        draft.add(MirrorRecords.owner(
                id,
                owners().of(id).toBuilder()
                        .setEpoch(epoch)
                        .setOwner(owner)
                        .setRedirectUntilMs(redirectUntilMs)
                        .build()));
        if (owners().isFenced(id)) {
            draft.image()
                    .topic(id)
                    .orElseThrow()
                    .partitions()
                    .forEach(partition -> draft.add(MetadataRecords.leaderEpochBump(id, partition.partition())));
        }
    }

    // ------------------------------------------------------------------ as a destination

    /**
     * The topic's log is going to be the source's, so it gets the source's moves.
     *
     * @param before what this cluster knew of the topic, or of the one that it replaces
     */
    void onStarted(UUID id, NewMirrorTopic topic, TopicOwnership before) {
        TopicOwnership source = topic.getSourceOwnership();
        draft.add(MirrorRecords.owner(
                id,
                TopicOwnership.newBuilder()
                        .setEpoch(Math.max(before.getEpoch(), Math.min(source.getEpoch(), OWNER_EPOCH_MAX)))
                        .setOwner(topic.getUpstreamList().getLast())
                        .addAllMoves(latest(source.getMovesList(), MOVES_MAX))
                        .setRedirectUntilMs(before.getRedirectUntilMs())
                        .build()));
        raiseToLastMove(id);
    }

    private static List<Move> latest(List<Move> moves, int count) {
        return moves.subList(Math.max(0, moves.size() - count), moves.size());
    }

    /** What a mirror appends must not look older than the source's last move, nor like one of the owner's own epochs. */
    void raiseToLastMove(UUID id) {
        for (Move move : latest(owners().of(id).getMovesList(), 1)) {
            for (PartitionImage partition :
                    draft.image().topic(id).orElseThrow().partitions()) {
                raise(id, partition, TopicOwners.firstMirrorEpoch(move));
            }
        }
    }

    void raise(UUID id, PartitionImage partition, int leaderEpoch) {
        int wanted = Math.min(leaderEpoch, LEADER_EPOCH_MAX);
        if (partition.leaderEpoch() < wanted) {
            boolean created =
                    draft.context().image().partition(id, partition.partition()).isEmpty();
            draft.add(MirrorEdits.setLeaderEpoch(id, partition, wanted, created));
        }
    }

    /** The first leader epoch after the stop that begins now. */
    int moveLeaderEpoch(MirrorTopic topic) {
        long highest = Math.max(
                topic.record().getSourceLeaderEpoch(),
                draft.hosted(topic).partitions().stream()
                        .mapToInt(PartitionImage::leaderEpoch)
                        .max()
                        .orElse(0));
        long next = (highest + EPOCH_STEP * 3 / 2) / EPOCH_STEP * EPOCH_STEP;
        return (int) Math.min(next, LEADER_EPOCH_MAX);
    }

    /** Makes this cluster the owner of a topic all of whose partitions have parted from the source's. */
    void onStopped(MirrorTopic topic) {
        TopicImage hosted = draft.hosted(topic);
        Move.Builder move = Move.newBuilder().setLeaderEpoch(topic.record().getMoveLeaderEpoch());
        hosted.partitions()
                .forEach(partition -> move.addOffsets(
                        topic.partition(partition.partition()).getParting().getOffset()));
        draft.add(MirrorRecords.owner(
                topic.id(),
                TopicOwnership.newBuilder()
                        .setEpoch(new ClaimRules(draft).ownerEpochAfterStop(topic))
                        .setOwner(draft.image().clusterId())
                        .addAllMoves(latest(owners().of(topic.id()).getMovesList(), MOVES_MAX - 1))
                        .addMoves(move)
                        .build()));
    }
}
