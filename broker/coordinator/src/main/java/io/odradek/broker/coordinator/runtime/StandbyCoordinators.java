package io.odradek.broker.coordinator.runtime;

import io.odradek.broker.replica.partition.LeaderPartition;
import io.odradek.broker.replica.partition.PartitionAccess;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.TopicImage;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.ReadOutcome;
import io.odradek.log.shard.Shard;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Replays the committed records of the coordinator partitions that this event loop follows in sync, so that a new
 * leader has almost nothing to load. Confined to the event loop.
 *
 * <p>The replayed state is valid in its leader epoch and for the leader of the next: until then an in-sync replica
 * truncates nothing below its high watermark.
 */
final class StandbyCoordinators<S extends CoordinatorStateMachine> {
    private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final Shard shard;
    private final String topicName;
    private final Function<PartitionKey, @Nullable PartitionAccess> replicas;
    private final LongFunction<CoordinatorLoader<S>> loaderFactory;
    private final Map<PartitionKey, Standby> standbys = new HashMap<>();
    private @Nullable TopicImage topic;
    private boolean ticking;

    /**
     * @param loaderFactory creates a loader that starts at the given offset
     */
    StandbyCoordinators(
            Shard shard,
            String topic,
            Function<PartitionKey, @Nullable PartitionAccess> replicas,
            LongFunction<CoordinatorLoader<S>> loaderFactory) {
        this.shard = shard;
        this.topicName = topic;
        this.replicas = replicas;
        this.loaderFactory = loaderFactory;
    }

    void metadata(ClusterImage image) {
        topic = image.topic(topicName).orElse(null);
        tickLater();
    }

    private void tickLater() {
        if (!ticking && topic != null) {
            ticking = true;
            Shard.Timer _ = shard.schedule(this::tick, TICK_NANOS);
        }
    }

    private void tick() {
        ticking = false;
        for (int i = 0; topic != null && i < topic.partitions().size(); i++) {
            PartitionKey key = new PartitionKey(topic.id(), i);
            @Nullable PartitionAccess hosted = replicas.apply(key);
            if (hosted != null && hosted.replica().followsInSync()) {
                standbys.computeIfAbsent(key, _ -> new Standby(hosted));
            }
        }
        // A dropped standby restarts one tick later, when the failover that may have caused the drop is over.
        standbys.values().removeIf(standby -> !standby.catchUp());
        tickLater();
    }

    /** Hands over the replayed state of a partition that this broker now leads. */
    Optional<CoordinatorLoader<S>> takeOver(LeaderPartition partition) {
        @Nullable Standby standby = standbys.remove(partition.key());
        if (standby == null) {
            return Optional.empty();
        }
        if (standby.hasFailed
                || standby.leaderEpoch + 1 != partition.leaderEpoch()
                || standby.start != partition.logStartOffset()) {
            standby.loader.cancel();
            return Optional.empty();
        }
        return Optional.of(standby.loader);
    }

    /** The standby of one partition, valid for one leader epoch and log start offset. */
    private final class Standby implements CoordinatorLoader.Source, CoordinatorLoader.Listener<S> {
        private final PartitionKey key;
        private final int leaderEpoch;
        private final long start;
        private final CoordinatorLoader<S> loader;
        private boolean hasFailed;

        Standby(PartitionAccess hosted) {
            key = hosted.key();
            leaderEpoch = hosted.replica().leaderEpoch();
            start = hosted.log().logStartOffset();
            loader = loaderFactory.apply(start);
        }

        /** Returns false if the standby is no longer valid. */
        boolean catchUp() {
            if (followed() == null) {
                loader.cancel();
                return false;
            }
            if (!hasFailed) {
                loader.readToEnd(this, this);
            }
            return true;
        }

        private @Nullable PartitionAccess followed() {
            @Nullable PartitionAccess hosted = replicas.apply(key);
            return hosted != null
                            && hosted.replica().followsInSync()
                            && hosted.replica().leaderEpoch() == leaderEpoch
                            && hosted.log().logStartOffset() == start
                    ? hosted
                    : null;
        }

        @Override
        public long end() {
            @Nullable PartitionAccess hosted = followed();
            return hosted == null ? start : hosted.replica().highWatermark();
        }

        @Override
        public ReadOutcome read(long offset, int bytesMax) throws LogException {
            return Objects.requireNonNull(followed()).log().read(offset, bytesMax, end(), true);
        }

        @Override
        public void loaded(S machine, CoordinatorLoader<S> statistics) {}

        /** Not logged here: a leader would hit the same failure and log it. */
        @Override
        public void failed(String reason) {
            hasFailed = true;
        }
    }
}
