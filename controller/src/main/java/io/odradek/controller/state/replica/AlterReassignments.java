package io.odradek.controller.state.replica;

import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.TopicImage;
import io.odradek.controller.state.context.ApiError;
import io.odradek.controller.state.context.CommandContext;
import io.odradek.controller.state.context.Decision;
import io.odradek.controller.state.context.DraftBatch;
import io.odradek.controller.state.context.ItemRejectedException;
import io.odradek.controller.state.context.MetadataBatchBuilder;
import io.odradek.controller.state.context.ReplicationRules;
import io.odradek.controller.state.topic.LogDirPlacement;
import io.odradek.controller.state.topic.ManualAssignment;
import io.odradek.controller.state.topic.PartitionLimit;
import io.odradek.controller.state.topic.RackAssignments;
import io.odradek.controller.state.topic.Reassignments;
import io.odradek.wire.api.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The controller command that starts or cancels partition reassignments (KIP-455). Partitions are handled
 * independently; a large request takes several batches.
 *
 * <p>During a reassignment a partition has both the old and the new replicas. The old ones are removed in the batch
 * that puts the last target replica into the ISR.
 *
 * @param allowReplicationFactorChange if false, a change of the replication factor is rejected (KIP-860)
 */
public record AlterReassignments(boolean allowReplicationFactorChange, List<Item> partitions) {

    /**
     * The reassignment of one partition.
     *
     * @param replicas the target replicas, preferred leader first; null cancels the reassignment
     */
    public record Item(
            String topic, int partition, @Nullable List<Integer> replicas) {}

    /** {@code results} are in request order. */
    public record Reply(List<ApiError> results) {}

    public Decision<Reply> decide(CommandContext context) {
        return decide(context, new ArrayList<>(partitions.size()));
    }

    private Decision<Reply> decide(CommandContext context, List<ApiError> results) {
        DraftBatch draftBatch = new DraftBatch(context.image());
        MetadataBatchBuilder metadataBatchBuilder = new MetadataBatchBuilder(context);
        LogDirPlacement logDirPlacement = new LogDirPlacement(context);
        PartitionLimit limit = new PartitionLimit(context);
        while (results.size() < partitions.size() && !metadataBatchBuilder.full()) {
            Item item = partitions.get(results.size());
            try {
                edit(context, draftBatch, logDirPlacement, limit, item).record().ifPresent(record -> {
                    draftBatch.add(record);
                    metadataBatchBuilder.add(record);
                });
                results.add(ApiError.NONE);
            } catch (ItemRejectedException rejection) {
                results.add(rejection.error());
            }
        }
        List<ApiError> resultsSoFar = List.copyOf(results);
        return resultsSoFar.size() == partitions.size()
                ? Decision.of(metadataBatchBuilder.records(), new Reply(resultsSoFar))
                : Decision.partial(
                        metadataBatchBuilder.records(),
                        new Reply(resultsSoFar),
                        v -> decide(v, new ArrayList<>(resultsSoFar)));
    }

    private PartitionEdit edit(
            CommandContext context,
            DraftBatch draftBatch,
            LogDirPlacement logDirPlacement,
            PartitionLimit limit,
            Item item)
            throws ItemRejectedException {
        String name = item.topic() + "-" + item.partition();
        Optional<TopicImage> topic = draftBatch.image().topic(item.topic());
        if (topic.isEmpty()
                || item.partition() < 0
                || item.partition() >= topic.get().partitions().size()) {
            throw new ItemRejectedException(
                    ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "There is no partition " + name + ".");
        }
        PartitionImage current = topic.get().partitions().get(item.partition());
        boolean unclean = context.configs().uncleanElection(item.topic());
        ReplicationRules rules = context.configs().replicationRules(item.topic());
        PartitionEdit edit =
                new PartitionEdit(context, topic.get().id(), current, rules, context::isActive).uncleanAllowed(unclean);
        List<Integer> original = Reassignments.original(current);
        @Nullable List<Integer> target = item.replicas();
        if (target == null) {
            if (!Reassignments.isReassigning(current)) {
                throw new ItemRejectedException(
                        ErrorCode.NO_REASSIGNMENT_IN_PROGRESS, "No reassignment of " + name + " is in progress.");
            }
            Reassignments.checkKeepsCommittedData(context, name, current, original, unclean);
            return edit.replicas(original, List.of(), List.of());
        }
        validate(context, name, current, target);
        RackAssignments.checkTarget(context, name, rules, current, target);
        List<Integer> adding =
                target.stream().filter(id -> !original.contains(id)).toList();
        List<Integer> removing =
                original.stream().filter(id -> !target.contains(id)).toList();
        List<Integer> all = new ArrayList<>(target);
        all.addAll(removing);
        Reassignments.checkKeepsCommittedData(context, name, current, all, unclean);
        limit.reserve(
                List.of(target.stream().filter(id -> !current.isReplica(id)).toList()));
        return edit.replicas(all, adding, removing).placeNewReplicas(logDirPlacement);
    }

    private void validate(CommandContext context, String name, PartitionImage current, List<Integer> target)
            throws ItemRejectedException {
        ManualAssignment.validateBrokers(context, name, target);
        int factor = Reassignments.target(current).size();
        if (!allowReplicationFactorChange && target.size() != factor) {
            throw new ItemRejectedException(
                    ErrorCode.INVALID_REPLICATION_FACTOR,
                    "The replication factor of %s would change from %d to %d, which the request does not allow."
                            .formatted(name, factor, target.size()));
        }
    }
}
