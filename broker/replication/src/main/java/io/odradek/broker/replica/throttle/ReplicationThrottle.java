package io.odradek.broker.replica.throttle;

import io.odradek.log.shard.Shard;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * One of a broker's replication quotas (KIP-73): a budget from which the event loops request grants, served in order.
 * Confined to the control event loop, except for {@link #bytesPerSecond}, which may be called from any thread.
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
     * @param windows the number of windows over which the rate is measured
     */
    ReplicationThrottle(Shard control, int windows, long windowNanos) {
        this.control = control;
        this.budget = new ByteRateLimiter(windows, windowNanos);
        this.meter = new RateMeter(windows, windowNanos);
    }

    /** Creates an event loop's share of the quota. Call during startup only. */
    public ShardThrottle newShardThrottle(Shard shard) {
        ShardThrottle throttle = new ShardThrottle((from, bytes) ->
                control.execute(() -> requestGrant(bytes, got -> shard.execute(() -> from.onGranted(got)))));
        shares.add(new ShardShare(shard, throttle));
        return throttle;
    }

    /** Sets the configured limit; {@link ByteRateLimiter#UNLIMITED} for no quota. */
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
        for (GrantRequest next = requests.peek();
                next != null && budget.allows(next.bytes, now);
                next = requests.peek()) {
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

    /** The recent rate of grants to throttled replicas. */
    public double bytesPerSecond() {
        return meter.bytesPerSecond(control.nanoTime());
    }
}
