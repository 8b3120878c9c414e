package io.odradek.broker.replica.throttle;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.ObjLongConsumer;

/**
 * One event loop's share of a replication quota: the bytes granted from the broker's budget, and a FIFO queue of
 * waiters for more. Confined to its event loop.
 *
 * <p>There is no polling: a waiter triggers a grant request, and a grant releases waiters. Only one request is in
 * flight, so an event loop holds at most 100 ms worth of the quota.
 */
public final class ShardThrottle {
    private static final long GRANT_BYTES_MAX = 1 << 20;
    private static final int GRANTS_PER_SECOND = 10;

    private final ObjLongConsumer<ShardThrottle> grantRequester;
    private final Map<Object, Runnable> waiters = new LinkedHashMap<>();
    private boolean limited;
    private long grantBytes;
    private long granted;
    private boolean grantRequested;
    private boolean releasing;

    /**
     * @param grantRequester requests a number of bytes; the response arrives at {@link #onGranted(long)}
     */
    ShardThrottle(ObjLongConsumer<ShardThrottle> grantRequester) {
        this.grantRequester = grantRequester;
    }

    /** Whether a quota is set. */
    public boolean limited() {
        return limited;
    }

    void limit(long bytesPerSecond) {
        limited = bytesPerSecond != ByteRateLimiter.UNLIMITED;
        grantBytes = Math.clamp(bytesPerSecond / GRANTS_PER_SECOND, 1, GRANT_BYTES_MAX);
        if (!limited) {
            granted = 0;
            release();
        }
    }

    /** The bytes that may be transferred now; at 0 or less, callers must wait. */
    public long available() {
        return limited ? granted : Long.MAX_VALUE;
    }

    public void consume(long bytes) {
        if (limited) {
            granted -= bytes;
        }
    }

    /** Returns reserved bytes that were not used; negative to charge bytes used beyond the reservation. */
    public void refund(long bytes) {
        consume(-bytes);
    }

    /**
     * Runs {@code release} once bytes are available, in FIFO order and never immediately. It may use the available
     * bytes or wait again.
     */
    public void await(Object key, Runnable release) {
        waiters.putIfAbsent(key, release);
        requestGrant();
    }

    /** Removes a waiter. */
    public void cancel(Object key) {
        waiters.remove(key);
    }

    void onGranted(long bytes) {
        grantRequested = false;
        if (limited) {
            granted += bytes;
        }
        release();
    }

    private void release() {
        // A waiter that queues again during this loop waits for the next grant, which is requested once the total debt
        // is known.
        releasing = true;
        for (int remaining = waiters.size(); remaining > 0 && available() > 0 && !waiters.isEmpty(); remaining--) {
            Iterator<Runnable> first = waiters.values().iterator();
            Runnable next = first.next();
            first.remove();
            next.run();
        }
        releasing = false;
        requestGrant();
    }

    private void requestGrant() {
        if (!grantRequested && !releasing && !waiters.isEmpty()) {
            grantRequested = true;
            grantRequester.accept(this, Math.max(0, grantBytes - granted));
        }
    }
}
