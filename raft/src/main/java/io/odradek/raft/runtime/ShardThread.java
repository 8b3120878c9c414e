package io.odradek.raft.runtime;

import io.odradek.log.shard.Shard;
import io.odradek.log.shard.Turn;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/**
 * An event loop ({@link Shard}) on a dedicated thread, for controllers; brokers use Netty's event loops.
 *
 * <p>Thread-safe: the queue is guarded by one lock, taken once per submission and once per batch of tasks; timers are
 * confined to the thread.
 */
public final class ShardThread implements Shard, AutoCloseable {

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition submitted = lock.newCondition();
    private final Consumer<Throwable> uncaught;
    private final Thread thread;
    private final Turn turn = new Turn();

    /** Guarded by {@link #lock}. */
    private ArrayDeque<Runnable> queue = new ArrayDeque<>();

    /** Guarded by {@link #lock}. */
    private boolean closed;

    /** Confined to the thread. */
    private final PriorityQueue<Timeout> timers =
            new PriorityQueue<>(Comparator.comparingLong(Timeout::sinceOriginNanos));

    /**
     * @param uncaught receives every exception that escapes a task; the event loop continues
     */
    public ShardThread(String name, Consumer<Throwable> uncaught) {
        this.uncaught = uncaught;
        this.thread = Thread.ofPlatform().name(name).daemon(true).unstarted(this::loop);
    }

    /** Starts the thread. */
    public ShardThread start() {
        thread.start();
        return this;
    }

    /** Tracks this event loop's iterations, to detect stalls. */
    public Turn turn() {
        return turn;
    }

    @Override
    public void execute(Runnable task) {
        lock.lock();
        try {
            if (closed) {
                return;
            }
            queue.add(task);
            submitted.signal();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public Timer schedule(Runnable task, long delayNanos) {
        Timeout timeout = new Timeout(task, nanoTime() + Math.max(0, delayNanos));
        if (inShard()) {
            timers.add(timeout);
        } else {
            execute(() -> timers.add(timeout));
        }
        return timeout;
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
        return Thread.currentThread() == thread;
    }

    /**
     * Runs the tasks submitted so far, then stops the thread; later tasks and all timers are dropped. Waits for the
     * thread unless called on it.
     */
    @Override
    public void close() {
        lock.lock();
        try {
            closed = true;
            submitted.signal();
        } finally {
            lock.unlock();
        }
        if (!inShard()) {
            joinUninterruptibly();
        }
    }

    private void joinUninterruptibly() {
        boolean interrupted = false;
        while (true) {
            try {
                thread.join();
                break;
            } catch (InterruptedException again) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void loop() {
        ArrayDeque<Runnable> batch = new ArrayDeque<>();
        turn.inThisThread();
        while (true) {
            boolean last;
            turn.ends();
            lock.lock();
            try {
                while (queue.isEmpty() && !closed && untilNextTimerNanos() > 0) {
                    submitted.awaitNanos(untilNextTimerNanos());
                }
                ArrayDeque<Runnable> taken = queue;
                queue = batch;
                batch = taken;
                last = closed;
            } catch (InterruptedException ignored) {
                // Only close() stops this thread, not an interrupt.
                continue;
            } finally {
                lock.unlock();
            }
            turn.begins();
            for (Runnable task = batch.poll(); task != null; task = batch.poll()) {
                run(task);
            }
            if (last) {
                turn.ends();
                return;
            }
            dueTimers().forEach(this::run);
        }
    }

    private long untilNextTimerNanos() {
        for (Timeout first = timers.peek(); first != null; first = timers.peek()) {
            if (!first.cancelled) {
                return first.atNanos - System.nanoTime();
            }
            timers.poll();
        }
        return Long.MAX_VALUE;
    }

    /** The timers that are due now, excluding those that they will schedule, so that a batch is finite. */
    private List<Runnable> dueTimers() {
        List<Runnable> due = new ArrayList<>();
        while (untilNextTimerNanos() <= 0) {
            Timeout timeout = timers.poll();
            if (timeout != null) {
                due.add(() -> timeout.fire());
            }
        }
        return due;
    }

    @SuppressWarnings("CatchingThrowable") // The loop must outlive any task.
    private void run(Runnable task) {
        try {
            task.run();
        } catch (Throwable problem) {
            uncaught.accept(problem);
        }
    }

    private static final long ORIGIN_NANOS = System.nanoTime();

    private final class Timeout implements Timer {
        private final Runnable task;
        private final long atNanos;
        private volatile boolean cancelled;

        Timeout(Runnable task, long atNanos) {
            this.task = task;
            this.atNanos = atNanos;
        }

        /** nanoTime may overflow; differences from a fixed origin do not. */
        private long sinceOriginNanos() {
            return atNanos - ORIGIN_NANOS;
        }

        @Override
        public void cancel() {
            cancelled = true;
            if (inShard()) {
                timers.remove(this);
            }
        }

        private void fire() {
            if (!cancelled) {
                task.run();
            }
        }
    }
}
