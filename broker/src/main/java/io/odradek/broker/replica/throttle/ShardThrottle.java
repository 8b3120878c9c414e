package io.odradek.broker.replica.throttle;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.ObjLongConsumer;

/**
 * One shard's part of a replication quota: what it was granted of the broker's budget, and who
 * waits for more, first come, first served. Confined to the shard.
 *
 * <p>Nobody polls: whoever is held back is released when a grant comes, and a grant is asked for
 * when somebody is held back. One is under way at a time, so a shard holds a tenth of a second's
 * worth at most.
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
     * @param grantRequester asks for so many bytes; {@link #onGranted} answers
     */
    ShardThrottle(ObjLongConsumer<ShardThrottle> grantRequester) {
        this.grantRequester = grantRequester;
    }

    /** Whether there is a quota at all. */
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

    /** How many bytes may pass now; 0 or less: whoever wants to is to be held back. */
    public long available() {
        return limited ? granted : Long.MAX_VALUE;
    }

    public void consume(long bytes) {
        if (limited) {
            granted -= bytes;
        }
    }

    /** What was set apart and not used; less than 0 for what was used beyond it. */
    public void refund(long bytes) {
        consume(-bytes);
    }

    /**
     * Runs {@code release} once there is room, in its turn and never at once. It may pass what the
     * room allows, or hold back anew.
     */
    public void await(Object key, Runnable release) {
        waiters.putIfAbsent(key, release);
        requestGrant();
    }

    /** Does not wait any more. */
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
        // Who is held back anew while others are released waits for the next grant, which is asked
        // for when all is known that it has to make up for.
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
