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
public final class Survey {
    private static final Logger LOG = LoggerFactory.getLogger(Survey.class);
    private static final long PAUSE_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(1500);
    private static final long PAUSE_NANOS_MAX = TimeUnit.SECONDS.toNanos(5);
    private static final long STALE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Links links;
    private final Semaphore turn;
    private final AtomicBoolean sampling = new AtomicBoolean();
    private volatile @Nullable Layout layout;
    private volatile long layoutNanos;
    private volatile Sample sample = Sample.NONE;
    private volatile long dueNanos = System.nanoTime();

    /** @param turn shared by all users: a sample takes memory in proportion to the cluster */
    Survey(Links links, Semaphore turn) {
        this.links = links;
        this.turn = turn;
    }

    public Layout layout() {
        Layout known = layout;
        return known != null && System.nanoTime() - layoutNanos < STALE_NANOS ? known : freshLayout();
    }

    /** After a change, which its author expects to see. */
    public synchronized void forgetLayout() {
        layout = null;
    }

    private synchronized Layout freshLayout() {
        Layout known = layout;
        if (known == null || System.nanoTime() - layoutNanos >= PAUSE_NANOS_MIN) {
            known = links.use(link -> Layout.read(link, null));
            layout = known;
            layoutNanos = System.nanoTime();
        }
        return known;
    }

    public Sample sample() {
        if (System.nanoTime() - dueNanos >= 0 && sampling.compareAndSet(false, true)) {
            if (System.nanoTime() - dueNanos >= STALE_NANOS) {
                sample = Sample.NONE; // Nobody looked for a while: its rates are not those of now.
            }
            Thread.ofPlatform().daemon().name("console-sample").start(this::takeSample);
        }
        return sample;
    }

    private void takeSample() {
        turn.acquireUninterruptibly();
        long began = System.nanoTime();
        try {
            Layout now = freshLayout();
            sample = links.use(link -> sample.next(link, now, System.currentTimeMillis()));
        } catch (RuntimeException e) {
            // The next page asks for itself, and shows the cause.
            LOG.debug("The console took no sample", e);
            sample = Sample.NONE;
            forgetLayout();
        } finally {
            long now = System.nanoTime();
            dueNanos = now + Math.clamp(10 * (now - began), PAUSE_NANOS_MIN, PAUSE_NANOS_MAX);
            turn.release();
            sampling.set(false);
        }
    }
}
