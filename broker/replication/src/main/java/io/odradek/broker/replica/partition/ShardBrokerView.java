package io.odradek.broker.replica.partition;

import io.odradek.broker.replica.rules.IsrEligibility;
import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.Demotions;
import io.odradek.log.shard.Shard;
import java.util.Set;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * One event loop's view of the cluster's brokers, from the latest metadata that it has received. Confined to that event
 * loop.
 */
public final class ShardBrokerView implements IsrEligibility {
    private final Shard shard;
    private LongPredicate leaseCheck = _ -> true;
    private ClusterImage image = ClusterImage.EMPTY;
    private Demotions demotions = Demotions.NONE;
    private Set<Integer> draining = Set.of();

    public ShardBrokerView(Shard shard) {
        this.shard = shard;
    }

    public ClusterImage image() {
        return image;
    }

    public void image(ClusterImage newImage) {
        image = newImage;
    }

    /**
     * @param leaseCheck tests whether this broker holds its controller lease at a given {@link Shard#nanoTime}
     */
    public void setLeaseCheck(LongPredicate leaseCheck) {
        this.leaseCheck = leaseCheck;
    }

    @Override
    public boolean mayJoin(int id, long epoch) {
        @Nullable BrokerImage broker = image.brokers().get(id);
        return broker != null && isServing(broker) && !draining.contains(id) && (epoch < 0 || broker.epoch() == epoch);
    }

    @Override
    public String rackOf(int id) {
        return image.rackOf(id);
    }

    @Override
    public boolean hasLease() {
        return leaseCheck.test(shard.nanoTime());
    }

    /**
     * Keeps these brokers out of every ISR. A leader would otherwise take a dead follower of an idle partition to be
     * caught up.
     *
     * @return whether a broker may join ISRs again as a result
     */
    public boolean setDraining(Set<Integer> brokers) {
        Set<Integer> before = draining;
        draining = brokers;
        return before.stream().anyMatch(id -> mayJoin(id, -1));
    }

    public void setDemotions(Demotions next) {
        demotions = next;
    }

    @Override
    public Demotions demotions() {
        return demotions;
    }

    /** Whether the broker is serving and in the given rack, so that a consumer there could fetch from it. */
    boolean isInRack(int id, String rack) {
        @Nullable BrokerImage broker = image.brokers().get(id);
        return broker != null && isServing(broker) && broker.rack().equals(rack);
    }

    private static boolean isServing(BrokerImage broker) {
        return !broker.fenced() && !broker.inControlledShutdown();
    }
}
