package io.odradek.broker.net;

import io.netty.channel.EventLoop;
import io.netty.util.concurrent.ScheduledFuture;
import io.odradek.log.shard.Shard;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A Netty event loop as a {@link Shard}. Thread-safe, as the loop is. */
final class EventLoopShard implements Shard {
    private static final Logger LOG = LoggerFactory.getLogger(EventLoopShard.class);

    private final EventLoop loop;
    private final AtomicInteger connectionCount = new AtomicInteger();

    EventLoopShard(EventLoop loop) {
        this.loop = loop;
    }

    EventLoop loop() {
        return loop;
    }

    /** How many clients' connections live here. */
    AtomicInteger connectionCount() {
        return connectionCount;
    }

    @Override
    public void execute(Runnable task) {
        loop.execute(task);
    }

    @Override
    public Timer schedule(Runnable task, long delayNanos) {
        ScheduledFuture<?> future = loop.schedule(() -> runLoggingFailure(task), delayNanos, TimeUnit.NANOSECONDS);
        return () -> future.cancel(false);
    }

    /** What a task throws would stay in its future, where nobody looks. */
    @SuppressWarnings("CatchingUnchecked") // Nothing may be lost, least of all an Error.
    private static void runLoggingFailure(Runnable task) {
        try {
            task.run();
        } catch (Throwable e) {
            LOG.error("A scheduled task failed; this is a bug.", e);
        }
    }

    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    @Override
    public long wallClockMs() {
        return System.currentTimeMillis();
    }

    @Override
    public boolean inShard() {
        return loop.inEventLoop();
    }
}
