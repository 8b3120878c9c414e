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
 * Replays what is committed in the partitions that this shard follows in sync, so that a coordinator which begins here
 * has next to nothing to load. Confined to the shard.
 *
 * <p>What was replayed counts in its leader epoch and for the leader of the next: until then a replica that is in sync
 * loses nothing below its high watermark.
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

    /** @param loaderFactory makes one that begins at an offset */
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
        // Who is dropped begins again a tick later, when the failover that may have caused it is over.
        standbys.values().removeIf(standby -> !standby.catchUp());
        tickLater();
    }

    /** What is replayed of a partition that this broker leads from now on. */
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

    /** One partition, from one start offset on. */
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

        /** False if it is of no use any more. */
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

        /** Whoever leads will find the same, and say so. */
        @Override
        public void failed(String reason) {
            hasFailed = true;
        }
    }
}
