package io.odradek.broker.replica.throttle;

import io.odradek.log.shard.Shard;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A broker's replication quota in one direction (KIP-73): a budget that the shards draw from in
 * turn. Confined to the control shard, but for {@link #bytesPerSecond}, which is for any thread.
 */
public final class ReplicationThrottle {
    private record ShardShare(Shard shard, ShardThrottle throttle) {}

    private record GrantRequest(long bytes, LongConsumer onGranted) {}

    private final Shard control;
    private final ByteRateLimiter budget;
    private final List<ShardShare> shares = new ArrayList<>();
    private final ArrayDeque<GrantRequest> requests = new ArrayDeque<>();
    private long limit = ByteRateLimiter.UNLIMITED;
    private Shard.@Nullable Timer timer;
    private volatile RateMeter meter;

    /**
     * @param windows over how many windows the rate is measured
     */
    ReplicationThrottle(Shard control, int windows, long windowNanos) {
        this.control = control;
        this.budget = new ByteRateLimiter(windows, windowNanos);
        this.meter = new RateMeter(windows, windowNanos);
    }

    /** A shard's part of it; called before anything runs. */
    public ShardThrottle newShardThrottle(Shard shard) {
        ShardThrottle throttle = new ShardThrottle((from, bytes) ->
                control.execute(() -> requestGrant(bytes, got -> shard.execute(() -> from.onGranted(got)))));
        shares.add(new ShardShare(shard, throttle));
        return throttle;
    }

    /** What the configs now say; {@link ByteRateLimiter#UNLIMITED} for no quota. */
    void limit(long bytesPerSecond) {
        if (bytesPerSecond == limit) {
            return;
        }
        limit = bytesPerSecond;
        budget.limit(bytesPerSecond, control.nanoTime());
        for (ShardShare share : shares) {
            share.shard.execute(() -> share.throttle.limit(bytesPerSecond));
        }
        serve();
    }

    private void requestGrant(long bytes, LongConsumer onGranted) {
        requests.add(new GrantRequest(bytes, onGranted));
        serve();
    }

    private void serve() {
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
        long now = control.nanoTime();
        for (GrantRequest next = requests.peek(); next != null && budget.allows(next.bytes, now); next = requests.peek()) {
            requests.remove();
            budget.take(next.bytes, now);
            meter = meter.plus(next.bytes, now);
            next.onGranted.accept(next.bytes);
        }
        @Nullable GrantRequest waiting = requests.peek();
        if (waiting != null) {
            timer = control.schedule(this::serve, budget.nanosUntil(waiting.bytes, now));
        }
    }

    /** What throttled replicas were granted lately. */
    public double bytesPerSecond() {
        return meter.bytesPerSecond(control.nanoTime());
    }
}
