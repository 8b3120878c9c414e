package io.odradek.tools.web.client;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The whole cluster as one user saw it a moment ago. A page gets what is there and sets off the next sample, so that it does not
 * wait for thousands of topics, and nothing is sampled unless a page asks. Thread-safe: values are immutable and swapped whole.
 */
public final class ClusterViewCache {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterViewCache.class);
    private static final long MIN_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(1500);
    private static final long MAX_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long STALE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final BoundedClientPool clientPool;
    private final Semaphore samplingPermit;
    private final AtomicBoolean sampling = new AtomicBoolean();
    private volatile @Nullable ClusterLayout layout;
    private volatile long layoutNanos;
    private volatile LoadSample sample = LoadSample.NONE;
    private volatile long dueNanos = System.nanoTime();

    /** @param samplingPermit shared by all users: a sample takes memory in proportion to the cluster */
    ClusterViewCache(BoundedClientPool clientPool, Semaphore samplingPermit) {
        this.clientPool = clientPool;
        this.samplingPermit = samplingPermit;
    }

    public ClusterLayout layout() {
        ClusterLayout cached = layout;
        return cached != null && System.nanoTime() - layoutNanos < STALE_NANOS ? cached : freshLayout();
    }

    /** After a change, which its author expects to see. */
    public synchronized void invalidateLayout() {
        layout = null;
    }

    private synchronized ClusterLayout freshLayout() {
        ClusterLayout cached = layout;
        if (cached == null || System.nanoTime() - layoutNanos >= MIN_INTERVAL_NANOS) {
            cached = clientPool.use(link -> ClusterLayout.read(link, null));
            layout = cached;
            layoutNanos = System.nanoTime();
        }
        return cached;
    }

    public LoadSample sample() {
        if (System.nanoTime() - dueNanos >= 0 && sampling.compareAndSet(false, true)) {
            if (System.nanoTime() - dueNanos >= STALE_NANOS) {
                sample = LoadSample.NONE; // Nobody looked for a while: its rates are not those of now.
            }
            Thread.ofPlatform().daemon().name("console-sample").start(this::takeSample);
        }
        return sample;
    }

    private void takeSample() {
        samplingPermit.acquireUninterruptibly();
        long startNanos = System.nanoTime();
        try {
            ClusterLayout now = freshLayout();
            sample = clientPool.use(link -> sample.next(link, now, System.currentTimeMillis()));
        } catch (RuntimeException e) {
            // The next page asks for itself, and shows the cause.
            LOG.debug("The console took no sample", e);
            sample = LoadSample.NONE;
            invalidateLayout();
        } finally {
            long now = System.nanoTime();
            dueNanos = now + Math.clamp(10 * (now - startNanos), MIN_INTERVAL_NANOS, MAX_INTERVAL_NANOS);
            samplingPermit.release();
            sampling.set(false);
        }
    }
}
