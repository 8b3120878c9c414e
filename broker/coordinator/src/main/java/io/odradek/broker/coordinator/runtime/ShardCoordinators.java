package io.odradek.broker.coordinator.runtime;

import io.odradek.broker.replica.disk.IoExecutor;
import io.odradek.broker.replica.partition.LeaderPartition;
import io.odradek.broker.replica.partition.LeadershipListener;
import io.odradek.broker.replica.partition.PartitionAccess;
import io.odradek.broker.replica.producer.TransactionalWriter;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ImageDelta;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ErrorCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The coordinator partitions of one kind on one event loop. Confined to it. */
final class ShardCoordinators<S extends CoordinatorStateMachine> implements LeadershipListener {
    private final Shard shard;
    private final IoExecutor io;
    private final CoordinatorKind<S> kind;
    private final CoordinatorRuntimeSettings settings;
    private final Map<PartitionKey, CoordinatorPartition<S>> coordinators = new HashMap<>();
    private final StandbyCoordinators<S> standbys;
    private ClusterImage image = ClusterImage.EMPTY;

    /**
     * @param replicas looks up this event loop's replicas; returns null for one that is not hosted here
     */
    ShardCoordinators(
            Shard shard,
            IoExecutor io,
            CoordinatorKind<S> kind,
            CoordinatorRuntimeSettings settings,
            Function<PartitionKey, @Nullable PartitionAccess> replicas) {
        this.shard = shard;
        this.io = io;
        this.kind = kind;
        this.settings = settings;
        this.standbys = new StandbyCoordinators<>(
                shard,
                kind.topic(),
                replicas,
                start -> new CoordinatorLoader<>(shard, io, kind, settings.loadBytes(), start));
    }

    @Override
    public void onBecomeLeader(LeaderPartition partition) {
        CoordinatorPartition<S> created = new CoordinatorPartition<>(shard, io, partition, kind, settings, () -> image);
        coordinators.put(partition.key(), created);
        standbys.takeOver(partition).ifPresentOrElse(created::resumeLoad, created::load);
    }

    @Override
    public void onHighWatermark(LeaderPartition partition) {
        @Nullable CoordinatorPartition<S> coordinator = coordinators.get(partition.key());
        if (coordinator != null) {
            coordinator.committed();
        }
    }

    @Override
    public void beforeMarker(LeaderPartition partition) {
        @Nullable CoordinatorPartition<S> coordinator = coordinators.get(partition.key());
        if (coordinator != null) {
            coordinator.beforeMarker();
        }
    }

    @Override
    public void afterMarker(LeaderPartition partition, long producerId, boolean commit) {
        @Nullable CoordinatorPartition<S> coordinator = coordinators.get(partition.key());
        if (coordinator != null) {
            coordinator.afterMarker(producerId, commit);
        }
    }

    @Override
    public void onResign(LeaderPartition partition) {
        @Nullable CoordinatorPartition<S> coordinator = coordinators.remove(partition.key());
        if (coordinator != null) {
            coordinator.end();
        }
    }

    void metadata(ClusterImage newer, ImageDelta delta) {
        image = newer;
        if (kind.hasStandbys()) {
            standbys.metadata(newer);
        }
        for (CoordinatorPartition<S> coordinator : List.copyOf(coordinators.values())) {
            coordinator.metadata(newer, delta);
        }
    }

    <R> void submit(PartitionKey key, CoordinatorAccess access, CoordinatorStep<? super S, R> step, ReplyTo<R> to) {
        @Nullable CoordinatorPartition<S> coordinator = coordinators.get(key);
        if (coordinator == null) {
            to.fail(ErrorCode.NOT_COORDINATOR);
        } else {
            coordinator.submit(access, step, to);
        }
    }

    <R> void read(PartitionKey key, int leaderEpoch, CoordinatorStep<? super S, R> step, ReplyTo<R> to) {
        @Nullable CoordinatorPartition<S> coordinator = coordinators.get(key);
        if (coordinator == null || coordinator.leaderEpoch() < leaderEpoch) {
            to.fail(ErrorCode.NOT_COORDINATOR);
        } else {
            coordinator.submit(CoordinatorAccess.READ, step, to);
        }
    }

    <R> void submitTransactional(
            TransactionalWriter writer, PartitionKey key, CoordinatorStep<? super S, R> step, ReplyTo<R> to) {
        @Nullable CoordinatorPartition<S> coordinator = coordinators.get(key);
        if (coordinator == null) {
            to.fail(ErrorCode.NOT_COORDINATOR);
        } else {
            coordinator.submitTransactional(writer, step, to);
        }
    }

    <R> void submitToAll(
            CoordinatorAccess access,
            CoordinatorStep<? super S, R> step,
            Consumer<Coordinators.CombinedResult<R>> done) {
        List<CoordinatorPartition<S>> all = List.copyOf(coordinators.values());
        ResponseCollector<R> collector = new ResponseCollector<>(all.size(), done);
        for (CoordinatorPartition<S> coordinator : all) {
            coordinator.submit(access, step, collector.next());
        }
    }

    /** May be called from any thread. */
    <R> CompletableFuture<List<CoordinatorStatus<R>>> status(Function<? super S, R> reader) {
        return CompletableFuture.supplyAsync(
                () -> coordinators.values().stream()
                        .map(instance -> instance.status(reader))
                        .toList(),
                shard::execute);
    }

    /** Collects the responses of several coordinators on one event loop. */
    private static final class ResponseCollector<R> {
        private final List<R> responses = new ArrayList<>();
        private final Consumer<Coordinators.CombinedResult<R>> done;
        private ErrorCode error = ErrorCode.NONE;
        private int remaining;

        ResponseCollector(int parts, Consumer<Coordinators.CombinedResult<R>> done) {
            this.remaining = parts;
            this.done = done;
            if (parts == 0) {
                done.accept(new Coordinators.CombinedResult<>(responses, error));
            }
        }

        ReplyTo<R> next() {
            return new ReplyTo<>() {
                @Override
                public void send(R response) {
                    responses.add(response);
                    countDown();
                }

                @Override
                public void fail(ErrorCode failure) {
                    // A coordinator that has just moved is queried on its new broker.
                    if (failure != ErrorCode.NOT_COORDINATOR) {
                        error = failure;
                    }
                    countDown();
                }
            };
        }

        private void countDown() {
            if (--remaining == 0) {
                done.accept(new Coordinators.CombinedResult<>(responses, error));
            }
        }
    }
}
