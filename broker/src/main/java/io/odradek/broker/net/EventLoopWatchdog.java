package io.odradek.broker.net;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.odradek.log.io.ThreadTimes;
import io.odradek.log.shard.Turn;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts the turns of event loops that take too long, and logs what holds the loop while it still
 * does: whatever blocks has no place there. One thread looks ten times a second; a loop at rest
 * costs it one read. Nothing is said of time in which the loop could not help it, because the
 * machine was too busy or this whole process stood still. Thread-safe.
 */
public final class EventLoopWatchdog implements AutoCloseable {
    private static final long LIMIT_NANOS = 200_000_000;
    private static final long CHECK_INTERVAL_NANOS = 100_000_000;

    /** Who wakes up later than this was held up as the loops were. */
    private static final long WAKEUP_TOLERANCE_NANOS = 10_000_000;

    /** Of turns as long as this the end is logged, too. */
    private static final long LOG_RECOVERY_NANOS = 1_000_000_000;

    private static final Logger LOG = LoggerFactory.getLogger(EventLoopWatchdog.class);

    private final List<WatchedLoop> loops;
    private final RateLimitedLogger reports = new RateLimitedLogger(LOG);
    private final AtomicLong longIterations = new AtomicLong();
    private volatile boolean closed;

    /** Watches from now on. */
    public EventLoopWatchdog(List<Turn> iterations) {
        loops = iterations.stream().map(WatchedLoop::new).toList();
        Thread.ofPlatform().name("odradek-watch").daemon(true).start(this::run);
    }

    /** How many turns took too long so far. */
    public long longIterations() {
        return longIterations.get();
    }

    public void bindTo(MeterRegistry registry) {
        FunctionCounter.builder("odradek.loop.long.turns", longIterations, AtomicLong::doubleValue)
                .description("Turns of event loops that held up all others for more than 200 ms")
                .register(registry);
    }

    @Override
    public void close() {
        closed = true;
    }

    private void run() {
        long sleepNanos = CHECK_INTERVAL_NANOS;
        while (!closed) {
            long before = System.nanoTime();
            LockSupport.parkNanos(sleepNanos);
            long now = System.nanoTime();
            long late = now - before - sleepNanos;
            sleepNanos = CHECK_INTERVAL_NANOS;
            for (WatchedLoop loop : loops) {
                sleepNanos = Math.min(sleepNanos, loop.check(now, late > WAKEUP_TOLERANCE_NANOS ? late : 0));
            }
        }
    }

    /** One loop. Confined to the watching thread. */
    private final class WatchedLoop {
        private final Turn turn;
        private long since;
        private long from;
        private long late;
        private ThreadTimes.@Nullable Times startTimes;
        private boolean reported;

        WatchedLoop(Turn turn) {
            this.turn = turn;
        }

        /**
         * @param lateBy for how long nobody could look, nor perhaps work
         * @return when to look again at the latest, from now
         */
        long check(long now, long lateBy) {
            long startedNanos = turn.sinceNanos();
            @Nullable ThreadTimes thread = turn.thread();
            if (startedNanos != since) {
                if (reported && now - since > LOG_RECOVERY_NANOS) {
                    LOG.warn("The event loop went on after {} ms.", ms(now - since));
                }
                since = startedNanos;
                reported = false;
                // What came before the last look is not known, nor whose fault it was.
                from = Math.max(startedNanos, now - CHECK_INTERVAL_NANOS);
                late = 0;
                startTimes = startedNanos == 0 || thread == null ? null : thread.now();
            } else {
                late += lateBy;
            }
            if (startTimes == null || thread == null || reported) {
                return CHECK_INTERVAL_NANOS;
            }
            long stalledNanos = now - from - late;
            if (stalledNanos >= LIMIT_NANOS) {
                ThreadTimes.Times times = thread.now();
                long ran = times.ranNanos() - startTimes.ranNanos();
                long queued = times.queuedNanos() - startTimes.queuedNanos();
                long blocked = times.ready() ? 0 : Math.max(0, stalledNanos - ran - queued);
                stalledNanos = times.ready() ? ran : stalledNanos - queued;
                if (stalledNanos >= LIMIT_NANOS) {
                    reported = true;
                    report(thread.thread(), now, ran, blocked);
                    return CHECK_INTERVAL_NANOS;
                }
            }
            return Math.max(LIMIT_NANOS - stalledNanos, WAKEUP_TOLERANCE_NANOS);
        }

        private void report(Thread thread, long now, long ran, long blocked) {
            Thread.State state = thread.getState();
            StackTraceElement[] stack = thread.getStackTrace();
            if (loadsClasses(stack)) {
                return;
            }
            longIterations.incrementAndGet();
            if (turn.sinceNanos() != since) {
                return; // It went on just now: the stack is of something else.
            }
            StringBuilder lines = new StringBuilder();
            for (StackTraceElement frame : stack) {
                lines.append("\n\tat ").append(frame);
            }
            reports.log(
                    "The event loop {} has been held up for {} ms: it ran for {} ms and was blocked for {} ms, {} now:{}",
                    thread.getName(),
                    ms(now - since),
                    ms(ran),
                    ms(blocked),
                    state,
                    lines);
        }
    }

    /** What is done for the first time takes long while a busy machine starts many nodes. */
    private static boolean loadsClasses(StackTraceElement[] stack) {
        return Arrays.stream(stack)
                .map(StackTraceElement::getClassName)
                .anyMatch(name ->
                        name.equals("java.lang.ClassLoader") || name.equals("java.lang.invoke.MethodHandleNatives"));
    }

    private static long ms(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(nanos);
    }
}
