package io.odradek.controller.state.replica;

import io.odradek.common.id.KafkaUuid;
import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.PartitionImage.DeletedPrefix;
import io.odradek.controller.state.context.ApiError;
import io.odradek.controller.state.context.BrokerEpochs;
import io.odradek.controller.state.context.CommandContext;
import io.odradek.controller.state.context.Decision;
import io.odradek.controller.state.context.DraftBatch;
import io.odradek.controller.state.context.ItemRejectedException;
import io.odradek.controller.state.topic.Reassignments;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The controller command for AlterPartition: a leader's request to change the ISR of its partitions (KIP-497, KIP-841,
 * KIP-903).
 */
public record AlterPartitions(int brokerId, long brokerEpoch, List<Item> partitions) {

    /**
     * The requested change to one partition.
     *
     * @param recovering the leader has not yet recovered from an unclean election
     * @param deletedBefore DeleteRecords has removed the records below it; 0 if there is nothing to record
     */
    public record Item(
            UUID topicId,
            int partition,
            int leaderEpoch,
            int partitionEpoch,
            List<Member> newIsr,
            boolean recovering,
            long deletedBefore) {
        /** A change of the ISR alone. */
        public Item(
                UUID topicId,
                int partition,
                int leaderEpoch,
                int partitionEpoch,
                List<Member> newIsr,
                boolean recovering) {
            this(topicId, partition, leaderEpoch, partitionEpoch, newIsr, recovering, 0);
        }
    }

    /**
     * A member of the proposed ISR.
     *
     * @param brokerEpoch as the leader saw it in the member's fetches; -1 if unknown
     */
    public record Member(int brokerId, long brokerEpoch) {}

    /** {@code partitions} are in request order, and empty if the whole request is rejected. */
    public record Reply(ApiError error, List<Result> partitions) {}

    /**
     * The outcome for one partition.
     *
     * @param state the partition after the change, on success
     */
    public record Result(UUID topicId, int partition, ApiError error, PartitionImage state) {}

    public Decision<Reply> decide(CommandContext context) {
        ApiError error = BrokerEpochs.check(context, brokerId, brokerEpoch);
        if (error.isError()) {
            return Decision.reply(new Reply(error, List.of()));
        }
        DraftBatch draftBatch = new DraftBatch(context.image());
        List<Result> results = new ArrayList<>(partitions.size());
        for (Item item : partitions) {
            results.add(decide(context, draftBatch, item));
        }
        return Decision.of(draftBatch.records(), new Reply(ApiError.NONE, results));
    }

    private static final PartitionImage NO_PARTITION = new PartitionImage(
            -1,
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            PartitionImage.NO_LEADER,
            -1,
            -1,
            false);

    private Result decide(CommandContext context, DraftBatch draftBatch, Item item) {
        try {
            PartitionImage current = validate(context, draftBatch, item);
            String topic =
                    draftBatch.image().topic(item.topicId()).orElseThrow().name();
            PartitionEdit edit = new PartitionEdit(
                            context,
                            item.topicId(),
                            current,
                            context.configs().replicationRules(topic),
                            context::isActive)
                    .isr(inReplicaOrder(current, item.newIsr()))
                    .delete(new DeletedPrefix(item.deletedBefore(), current.leaderEpoch()));
            if (!item.recovering()) {
                edit.recovered();
            }
            Optional<MetadataRecord> change = edit.record();
            change.ifPresent(draftBatch::add);
            PartitionImage after = draftBatch
                    .image()
                    .partition(item.topicId(), item.partition())
                    .orElseThrow();
            if (after.leaderEpoch() != current.leaderEpoch()) {
                // The change completed a reassignment that removed the leader, or other replicas whose progress it must
                // discard.
                throw new ItemRejectedException(
                        ErrorCode.NEW_LEADER_ELECTED,
                        "The ISR of %s-%d was changed, and its leader epoch is now %d."
                                .formatted(topic, item.partition(), after.leaderEpoch()));
            }
            return new Result(item.topicId(), item.partition(), ApiError.NONE, after);
        } catch (ItemRejectedException rejection) {
            return new Result(item.topicId(), item.partition(), rejection.error(), NO_PARTITION);
        }
    }

    /** Existing ISR members keep their order; new ones follow in request order. */
    private static List<Integer> inReplicaOrder(PartitionImage current, List<Member> newIsr) {
        List<Integer> wanted = newIsr.stream().map(Member::brokerId).toList();
        List<Integer> ordered = new ArrayList<>(current.isr());
        ordered.retainAll(wanted);
        wanted.stream().filter(id -> !ordered.contains(id)).forEach(ordered::add);
        return ordered;
    }

    private PartitionImage validate(CommandContext context, DraftBatch draftBatch, Item item)
            throws ItemRejectedException {
        String name = KafkaUuid.print(item.topicId()) + "-" + item.partition();
        if (draftBatch.image().topic(item.topicId()).isEmpty()) {
            throw new ItemRejectedException(ErrorCode.UNKNOWN_TOPIC_ID, "Unknown topic id in partition " + name + ".");
        }
        @Nullable
        PartitionImage current =
                draftBatch.image().partition(item.topicId(), item.partition()).orElse(null);
        if (current == null) {
            throw new ItemRejectedException(
                    ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "There is no partition " + name + ".");
        }
        if (item.leaderEpoch() > current.leaderEpoch() || item.partitionEpoch() > current.partitionEpoch()) {
            throw new ItemRejectedException(
                    ErrorCode.NOT_CONTROLLER, "The leader of " + name + " has a newer epoch than this controller.");
        }
        if (item.leaderEpoch() < current.leaderEpoch()) {
            throw new ItemRejectedException(
                    ErrorCode.FENCED_LEADER_EPOCH,
                    "Leader epoch %d of %s is stale; the current epoch is %d."
                            .formatted(item.leaderEpoch(), name, current.leaderEpoch()));
        }
        if (current.leader() != brokerId) {
            throw new ItemRejectedException(
                    ErrorCode.INVALID_REQUEST,
                    "Broker %d is not the leader of %s; broker %d is.".formatted(brokerId, name, current.leader()));
        }
        if (item.partitionEpoch() < current.partitionEpoch()) {
            throw new ItemRejectedException(
                    ErrorCode.INVALID_UPDATE_VERSION,
                    "Partition epoch %d of %s is stale; the current epoch is %d."
                            .formatted(item.partitionEpoch(), name, current.partitionEpoch()));
        }
        validateMembers(context, item, name, current);
        rejectDemoted(context, item, name, current);
        if (item.recovering() && !current.recovering()) {
            throw new ItemRejectedException(
                    ErrorCode.INVALID_REQUEST,
                    name + " has already recovered and cannot return to the recovering state.");
        }
        if (item.recovering() && item.newIsr().size() > 1) {
            throw new ItemRejectedException(
                    ErrorCode.INVALID_REQUEST,
                    name + " is recovering from an unclean election, so its ISR may contain only the leader.");
        }
        return current;
    }

    private void validateMembers(CommandContext context, Item item, String name, PartitionImage current)
            throws ItemRejectedException {
        HashSet<Integer> seen = new HashSet<>();
        for (Member member : item.newIsr()) {
            if (!seen.add(member.brokerId()) || !current.isReplica(member.brokerId())) {
                throw new ItemRejectedException(
                        ErrorCode.INVALID_REQUEST,
                        "Broker %d appears twice in the new ISR of %s, or is not a replica."
                                .formatted(member.brokerId(), name));
            }
        }
        if (!seen.contains(brokerId)) {
            throw new ItemRejectedException(
                    ErrorCode.INVALID_REQUEST,
                    "The ISR of " + name + " must contain its leader, broker " + brokerId + ".");
        }
        for (Member member : item.newIsr()) {
            @Nullable BrokerImage broker = context.image().brokers().get(member.brokerId());
            if (broker == null || !context.isActive(member.brokerId(), current.directory(member.brokerId()))) {
                throw new ItemRejectedException(
                        ErrorCode.INELIGIBLE_REPLICA,
                        ("Broker %d cannot be in the ISR of %s: it is fenced or shutting down, or its log"
                                        + " directory is offline.")
                                .formatted(member.brokerId(), name));
            }
            if (member.brokerEpoch() >= 0 && member.brokerEpoch() != broker.epoch()) {
                throw new ItemRejectedException(
                        ErrorCode.INELIGIBLE_REPLICA,
                        "Broker %d has restarted (broker epoch %d, now %d) and must catch up with %s first."
                                .formatted(member.brokerId(), member.brokerEpoch(), broker.epoch(), name));
            }
        }
    }

    /** A demoted broker joins only an ISR that is too small to accept writes. */
    private static void rejectDemoted(CommandContext context, Item item, String name, PartitionImage current)
            throws ItemRejectedException {
        for (Member member : item.newIsr()) {
            int id = member.brokerId();
            if (context.sessions().health().demotions().ofReplica(current, id)
                    && !current.isr().contains(id)) {
                String topic =
                        context.image().topic(item.topicId()).orElseThrow().name();
                if (context.configs()
                        .replicationRules(topic)
                        .isSufficient(context, current, Reassignments.original(current), current.isr())) {
                    throw new ItemRejectedException(
                            ErrorCode.INELIGIBLE_REPLICA,
                            "Broker %d is demoted and cannot join the ISR of %s.".formatted(id, name));
                }
            }
        }
    }
}
