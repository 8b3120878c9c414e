package io.odradek.broker.coordinator.runtime;

import io.odradek.broker.metadata.MetadataListener;
import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.replica.PartitionShards;
import io.odradek.broker.replica.ReplicaManager;
import io.odradek.broker.replica.disk.IoExecutor;
import io.odradek.broker.replica.producer.TransactionalWriter;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.CoordinatorTopics;
import io.odradek.controller.image.ImageDelta;
import io.odradek.controller.image.TopicImage;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ErrorCode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The coordinators of one kind on this broker. Each runs on the event loop that owns its partition, so that it appends
 * without a thread hop. Thread-safe: this class only routes calls to the right event loop.
 */
public final class HostedCoordinators<S extends CoordinatorStateMachine> implements Coordinators<S>, MetadataListener {
    private final CoordinatorKind<S> kind;
    private final PartitionShards shards;
    private final MetadataView metadata;
    private final List<ShardCoordinators<S>> parts = new ArrayList<>();

    /** Must be created before the first metadata arrives. */
    public HostedCoordinators(
            CoordinatorKind<S> kind,
            CoordinatorRuntimeSettings settings,
            ReplicaManager replicas,
            MetadataView metadata,
            IoExecutor io) {
        this.kind = kind;
        this.shards = replicas.shards();
        this.metadata = metadata;
        for (int i = 0; i < shards.count(); i++) {
            ShardCoordinators<S> part =
                    new ShardCoordinators<>(shards.shard(i), io, kind, settings, replicas.replicas(i)::access);
            parts.add(part);
            replicas.replicas(i).addLeadershipListener(kind.topic(), part);
        }
    }

    @Override
    public <R> void submit(String id, CoordinatorAccess access, CoordinatorStep<? super S, R> step, ReplyTo<R> to) {
        find(id, to, (part, key) -> part.submit(key, access, step, to));
    }

    @Override
    public <R> void submitTransactional(
            TransactionalWriter writer, String id, CoordinatorStep<? super S, R> step, ReplyTo<R> to) {
        find(id, to, (part, key) -> part.submitTransactional(writer, key, step, to));
    }

    /** Runs a step that appends nothing on one partition's coordinator, unless that is older than {@code leaderEpoch}. */
    public <R> CompletableFuture<R> read(PartitionKey key, int leaderEpoch, CoordinatorStep<? super S, R> step) {
        var result = new CompletableFuture<R>();
        ReplyTo<R> to =
                ReplyTo.of(result::complete, error -> result.completeExceptionally(new IOException(error.toString())));
        int owner = shards.indexOf(key.topicId(), key.partition());
        run(owner, () -> parts.get(owner).read(key, leaderEpoch, step, to));
        return result;
    }

    private void find(String id, ReplyTo<?> to, BiConsumer<ShardCoordinators<S>, PartitionKey> then) {
        Optional<TopicImage> topic = metadata.current().topic(kind.topic());
        if (topic.isEmpty()) {
            to.fail(ErrorCode.COORDINATOR_NOT_AVAILABLE);
            return;
        }
        PartitionKey key = new PartitionKey(
                topic.get().id(),
                CoordinatorTopics.partitionOf(id, topic.get().partitions().size()));
        int owner = shards.indexOf(key.topicId(), key.partition());
        run(owner, () -> then.accept(parts.get(owner), key));
    }

    @Override
    public <R> void submitToAll(
            CoordinatorAccess access, CoordinatorStep<? super S, R> step, Consumer<CombinedResult<R>> done) {
        Queue<R> responses = new ConcurrentLinkedQueue<>();
        Queue<ErrorCode> errors = new ConcurrentLinkedQueue<>();
        AtomicInteger remaining = new AtomicInteger(parts.size());
        for (int i = 0; i < parts.size(); i++) {
            ShardCoordinators<S> part = parts.get(i);
            Consumer<CombinedResult<R>> one = result -> {
                responses.addAll(result.responses());
                if (result.error() != ErrorCode.NONE) {
                    errors.add(result.error());
                }
                if (remaining.decrementAndGet() == 0) {
                    @Nullable ErrorCode error = errors.peek();
                    done.accept(new CombinedResult<>(List.copyOf(responses), error == null ? ErrorCode.NONE : error));
                }
            };
            run(i, () -> part.submitToAll(access, step, one));
        }
    }

    /**
     * Returns one future per event loop. Unlike a request it does not wait for a commit; {@code reader} must not change
     * the state.
     */
    public <R> List<CompletableFuture<List<CoordinatorStatus<R>>>> status(Function<? super S, R> reader) {
        return parts.stream().map(part -> part.status(reader)).toList();
    }

    private void run(int index, Runnable task) {
        Shard shard = shards.shard(index);
        if (shard.inShard()) {
            task.run();
        } else {
            shard.execute(task);
        }
    }

    @Override
    public void onMetadata(ClusterImage image, ImageDelta delta) {
        if (!CoordinatorMetadataFilter.isRelevant(delta)) {
            return;
        }
        for (int i = 0; i < parts.size(); i++) {
            ShardCoordinators<S> part = parts.get(i);
            shards.shard(i).execute(() -> part.metadata(image, delta));
        }
    }
}
