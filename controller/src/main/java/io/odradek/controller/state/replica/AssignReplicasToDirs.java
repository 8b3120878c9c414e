package io.odradek.controller.state.replica;

import io.odradek.common.id.KafkaUuid;
import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.TopicImage;
import io.odradek.controller.state.context.ApiError;
import io.odradek.controller.state.context.BrokerEpochs;
import io.odradek.controller.state.context.CommandContext;
import io.odradek.controller.state.context.Decision;
import io.odradek.controller.state.context.DraftBatch;
import io.odradek.controller.state.context.ItemRejectedException;
import io.odradek.controller.state.context.MetadataBatchBuilder;
import io.odradek.wire.api.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The controller command by which a broker reports the log directory of its replicas (KIP-858). */
public record AssignReplicasToDirs(int brokerId, long brokerEpoch, List<Item> replicas) {

    public record Item(UUID topicId, int partition, UUID directory) {}

    /** {@code results} are in request order, and empty if the whole request is rejected. */
    public record Reply(ApiError error, List<ApiError> results) {}

    public Decision<Reply> decide(CommandContext context) {
        return decide(context, List.of());
    }

    private Decision<Reply> decide(CommandContext context, List<ApiError> resultsSoFar) {
        ApiError stale = BrokerEpochs.check(context, brokerId, brokerEpoch);
        if (stale.isError()) {
            return Decision.reply(new Reply(stale, List.of()));
        }
        DraftBatch draftBatch = new DraftBatch(context.image());
        MetadataBatchBuilder metadataBatchBuilder = new MetadataBatchBuilder(context);
        List<ApiError> results = new ArrayList<>(resultsSoFar);
        while (results.size() < replicas.size() && !metadataBatchBuilder.full()) {
            Item item = replicas.get(results.size());
            try {
                edit(context, draftBatch, item).record().ifPresent(record -> {
                    draftBatch.add(record);
                    metadataBatchBuilder.add(record);
                });
                results.add(ApiError.NONE);
            } catch (ItemRejectedException rejection) {
                results.add(rejection.error());
            }
        }
        Reply reply = new Reply(ApiError.NONE, List.copyOf(results));
        return results.size() == replicas.size()
                ? Decision.of(metadataBatchBuilder.records(), reply)
                : Decision.partial(metadataBatchBuilder.records(), reply, v -> decide(v, reply.results()));
    }

    private PartitionEdit edit(CommandContext context, DraftBatch draftBatch, Item item) throws ItemRejectedException {
        String name = KafkaUuid.print(item.topicId()) + "-" + item.partition();
        @Nullable TopicImage topic = draftBatch.image().topic(item.topicId()).orElse(null);
        if (topic == null) {
            throw new ItemRejectedException(ErrorCode.UNKNOWN_TOPIC_ID, "Unknown topic id in partition " + name + ".");
        }
        @Nullable
        PartitionImage current =
                draftBatch.image().partition(item.topicId(), item.partition()).orElse(null);
        if (current == null) {
            throw new ItemRejectedException(
                    ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "There is no partition " + name + ".");
        }
        if (!current.isReplica(brokerId)) {
            throw new ItemRejectedException(
                    ErrorCode.NOT_LEADER_OR_FOLLOWER, "Broker %d has no replica of %s.".formatted(brokerId, name));
        }
        boolean recreated = isRecreatedEmpty(context, current, item.directory());
        if (recreated && isAwaitedAsLeader(current)) {
            throw new ItemRejectedException(
                    ErrorCode.KAFKA_STORAGE_ERROR,
                    "%s has no leader and waits for the records that broker %d has in directory %s."
                            .formatted(name, brokerId, KafkaUuid.print(current.directory(brokerId))));
        }
        PartitionEdit edit = new PartitionEdit(
                        context,
                        topic.id(),
                        current,
                        context.configs().replicationRules(topic.name()),
                        context::isActive)
                .uncleanAllowed(context.configs().uncleanElection(topic.name()))
                .assign(brokerId, item.directory());
        return recreated ? edit.markDataLoss(Set.of(brokerId), Set.of(brokerId)) : edit;
    }

    /** Whether the partition is leaderless and this broker could lead it once its log directory returns. */
    private boolean isAwaitedAsLeader(PartitionImage current) {
        return current.leader() == PartitionImage.NO_LEADER
                && (current.eligibleLeaderReplicas().contains(brokerId)
                        || current.lastKnownElr().contains(brokerId));
    }

    /** Whether the replica's directory failed and it now appears in another, so that it cannot have its old records. */
    private boolean isRecreatedEmpty(CommandContext context, PartitionImage current, UUID directory) {
        @Nullable BrokerImage broker = context.image().brokers().get(brokerId);
        UUID before = current.directory(brokerId);
        return broker != null
                && !broker.hasOnline(before)
                && !before.equals(directory)
                && !directory.equals(PartitionImage.LOST);
    }
}
