package io.odradek.controller.state.replica;

import static io.odradek.controller.image.PartitionImage.NO_LEADER;

import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.TopicImage;
import io.odradek.controller.state.context.ApiError;
import io.odradek.controller.state.context.CommandContext;
import io.odradek.controller.state.context.Decision;
import io.odradek.controller.state.context.DraftBatch;
import io.odradek.controller.state.context.ItemRejectedException;
import io.odradek.controller.state.context.MetadataBatchBuilder;
import io.odradek.controller.state.context.TopicPartition;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The controller command for ElectLeaders (KIP-183, KIP-460). For automatic preferred leader election, see
 * {@link PreferredLeaderRebalance}.
 *
 * @param unclean elect any replica if there is no leader; otherwise elect the preferred replica
 * @param partitions by topic name
 * @param all every partition that needs an election, instead of {@code partitions}
 */
public record ElectLeaders(boolean unclean, boolean all, List<Target> partitions) {

    public record Target(String topic, int partition) {}

    public record Result(Target target, ApiError error) {}

    public Decision<List<Result>> decide(CommandContext context) {
        return decide(context, all ? allEligiblePartitions(context) : partitions, 0, List.of());
    }

    private Decision<List<Result>> decide(
            CommandContext context, List<Target> targets, int from, List<Result> resultsSoFar) {
        DraftBatch draftBatch = new DraftBatch(context.image());
        MetadataBatchBuilder metadataBatchBuilder = new MetadataBatchBuilder(context);
        List<Result> results = new ArrayList<>(resultsSoFar);
        int next = from;
        while (next < targets.size() && !metadataBatchBuilder.full()) {
            Target target = targets.get(next++);
            try {
                MetadataRecord record = elect(context, draftBatch, target);
                draftBatch.add(record);
                metadataBatchBuilder.add(record);
                results.add(new Result(target, ApiError.NONE));
            } catch (ItemRejectedException rejection) {
                if (!all) {
                    results.add(new Result(target, rejection.error()));
                }
            }
        }
        if (next == targets.size()) {
            return Decision.of(metadataBatchBuilder.records(), results);
        }
        int resumeAt = next;
        return Decision.partial(metadataBatchBuilder.records(), results, v -> decide(v, targets, resumeAt, results));
    }

    private List<Target> allEligiblePartitions(CommandContext context) {
        List<Target> targets = new ArrayList<>();
        for (TopicPartition tp :
                unclean ? context.index().leaderless() : context.index().notPreferred()) {
            context.image().topic(tp.topicId()).ifPresent(t -> targets.add(new Target(t.name(), tp.partition())));
        }
        return targets;
    }

    private MetadataRecord elect(CommandContext context, DraftBatch draftBatch, Target target)
            throws ItemRejectedException {
        Optional<TopicImage> topic = draftBatch.image().topic(target.topic());
        int i = target.partition();
        if (topic.isEmpty() || i < 0 || i >= topic.get().partitions().size()) {
            throw new ItemRejectedException(
                    ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "There is no partition " + target.topic() + "-" + i + ".");
        }
        PartitionImage partition = topic.get().partitions().get(i);
        if (unclean
                ? partition.leader() != NO_LEADER
                : partition.leader() == partition.replicas().getFirst()) {
            throw new ItemRejectedException(
                    ErrorCode.ELECTION_NOT_NEEDED,
                    "%s-%d is led by broker %d; no election is needed."
                            .formatted(target.topic(), i, partition.leader()));
        }
        PartitionEdit edit = new PartitionEdit(
                context,
                topic.get().id(),
                partition,
                context.configs().replicationRules(target.topic()),
                context::isActive);
        return (unclean
                        ? edit.electUncleanly(context::firstDirectory)
                        : edit.election(PartitionEdit.Election.PREFERRED))
                .record()
                .orElseThrow(() -> unavailable(context, target, partition));
    }

    private ItemRejectedException unavailable(CommandContext context, Target target, PartitionImage partition) {
        if (unclean && partition.replicas().stream().anyMatch(id -> context.isActive(id, partition.directory(id)))) {
            return new ItemRejectedException(
                    ErrorCode.ELIGIBLE_LEADERS_NOT_AVAILABLE,
                    "The running replicas of %s-%d have not opened their logs yet."
                            .formatted(target.topic(), target.partition()));
        }
        return unclean
                ? new ItemRejectedException(
                        ErrorCode.ELIGIBLE_LEADERS_NOT_AVAILABLE,
                        "None of the replicas %s of %s-%d is running."
                                .formatted(partition.replicas(), target.topic(), target.partition()))
                : new ItemRejectedException(
                        ErrorCode.PREFERRED_LEADER_NOT_AVAILABLE,
                        "Broker %d, the preferred leader of %s-%d, is not in its ISR %s, or is demoted."
                                .formatted(
                                        partition.replicas().getFirst(),
                                        target.topic(),
                                        target.partition(),
                                        partition.isr()));
    }
}
