package io.odradek.broker.replica.partition;

import io.odradek.broker.replica.rules.IsrEligibility;
import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.log.shard.Shard;
import java.util.Set;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** The cluster's brokers, as the newest metadata on a shard has them. Confined to the shard. */
public final class ShardBrokerView implements IsrEligibility {
    private final Shard shard;
    private LongPredicate leaseCheck = _ -> true;
    private ClusterImage image = ClusterImage.EMPTY;
    private Set<Integer> demoted = Set.of();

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
     * @param leaseCheck whether the controllers surely count on this broker at a time, as {@link
     *     Shard#nanoTime} tells it
     */
    public void setLeaseCheck(LongPredicate leaseCheck) {
        this.leaseCheck = leaseCheck;
    }

    @Override
    public boolean mayJoin(int id, long epoch) {
        @Nullable BrokerImage broker = image.brokers().get(id);
        return broker != null && isServing(broker) && (epoch < 0 || broker.epoch() == epoch);
    }

    @Override
    public boolean hasLease() {
        return leaseCheck.test(shard.nanoTime());
    }

    public void setDemoted(Set<Integer> brokers) {
        demoted = brokers;
    }

    @Override
    public boolean isDemoted(int id) {
        return demoted.contains(id);
    }

    /** Whether a consumer could read from that broker, and would have it near. */
    boolean isInRack(int id, String rack) {
        @Nullable BrokerImage broker = image.brokers().get(id);
        return broker != null && isServing(broker) && broker.rack().equals(rack);
    }

    private static boolean isServing(BrokerImage broker) {
        return !broker.fenced() && !broker.inControlledShutdown();
    }
}
