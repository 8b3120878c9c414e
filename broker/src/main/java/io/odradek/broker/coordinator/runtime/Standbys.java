package io.odradek.broker.coordinator.runtime;

import io.odradek.broker.replica.partition.LedPartition;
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
final class Standbys<S extends ReplicatedState> {
    private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final Shard shard;
    private final String topicName;
    private final Function<PartitionKey, @Nullable PartitionAccess> replicas;
    private final LongFunction<Loading<S>> loadings;
    private final Map<PartitionKey, Standby> standbys = new HashMap<>();
    private @Nullable TopicImage topic;
    private boolean ticking;

    /** @param loadings makes one that begins at an offset */
    Standbys(
            Shard shard,
            String topic,
            Function<PartitionKey, @Nullable PartitionAccess> replicas,
            LongFunction<Loading<S>> loadings) {
        this.shard = shard;
        this.topicName = topic;
        this.replicas = replicas;
        this.loadings = loadings;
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
            @Nullable PartitionAccess here = replicas.apply(key);
            if (here != null && here.replica().followsInSync()) {
                standbys.computeIfAbsent(key, _ -> new Standby(here));
            }
        }
        // Who is dropped begins again a tick later, when the failover that may have caused it is over.
        standbys.values().removeIf(standby -> !standby.readOn());
        tickLater();
    }

    /** What is replayed of a partition that this broker leads from now on. */
    Optional<Loading<S>> takeOver(LedPartition partition) {
        @Nullable Standby standby = standbys.remove(partition.key());
        if (standby == null) {
            return Optional.empty();
        }
        if (standby.broken
                || standby.leaderEpoch + 1 != partition.leaderEpoch()
                || standby.start != partition.logStartOffset()) {
            standby.loading.cancel();
            return Optional.empty();
        }
        return Optional.of(standby.loading);
    }

    /** One partition, from one start offset on. */
    private final class Standby implements Loading.Source, Loading.Listener<S> {
        private final PartitionKey key;
        private final int leaderEpoch;
        private final long start;
        private final Loading<S> loading;
        private boolean broken;

        Standby(PartitionAccess here) {
            key = here.key();
            leaderEpoch = here.replica().leaderEpoch();
            start = here.log().logStartOffset();
            loading = loadings.apply(start);
        }

        /** False if it is of no use any more. */
        boolean readOn() {
            if (followed() == null) {
                loading.cancel();
                return false;
            }
            if (!broken) {
                loading.readOn(this, this);
            }
            return true;
        }

        private @Nullable PartitionAccess followed() {
            @Nullable PartitionAccess here = replicas.apply(key);
            return here != null
                            && here.replica().followsInSync()
                            && here.replica().leaderEpoch() == leaderEpoch
                            && here.log().logStartOffset() == start
                    ? here
                    : null;
        }

        @Override
        public long end() {
            @Nullable PartitionAccess here = followed();
            return here == null ? start : here.replica().highWatermark();
        }

        @Override
        public ReadOutcome read(long offset, int bytesMax) throws LogException {
            return Objects.requireNonNull(followed()).log().read(offset, bytesMax, end(), true);
        }

        @Override
        public void loaded(S machine, Loading<S> statistics) {}

        /** Whoever leads will find the same, and say so. */
        @Override
        public void failed(String why) {
            broken = true;
        }
    }
}
