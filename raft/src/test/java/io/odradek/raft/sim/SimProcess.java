package io.odradek.raft.sim;

import io.odradek.log.shard.Shard;
import java.util.ArrayDeque;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/**
 * One incarnation of a simulated OS process. All its tasks run through this class, so that it can be killed, paused and
 * given a drifting clock.
 */
public final class SimProcess {

    private final Scheduler scheduler;
    private final double clockRate;
    private final ArrayDeque<Runnable> deferred = new ArrayDeque<>();
    private boolean alive = true;
    private boolean paused;

    /**
     * @param clockRate 1 for a clock without drift; each process's clock may start at any value
     */
    public SimProcess(Scheduler scheduler, double clockRate) {
        this.scheduler = scheduler;
        this.clockRate = clockRate;
    }

    public boolean isAlive() {
        return alive;
    }

    public boolean isPaused() {
        return paused;
    }

    /** No task of this process runs again. */
    public void kill() {
        alive = false;
        deferred.clear();
    }

    public void pause() {
        paused = true;
    }

    /** Runs the tasks that were deferred during the pause. */
    public void resume() {
        paused = false;
        while (alive && !paused && !deferred.isEmpty()) {
            deferred.poll().run();
        }
    }

    /** Runs {@code task} now, after the pause, or never if the process is dead. */
    public void run(Runnable task) {
        if (!alive) {
            return;
        }
        if (paused) {
            deferred.add(task);
        } else {
            task.run();
        }
    }

    public void after(long delayNanos, Runnable task) {
        scheduler.after(delayNanos, () -> run(task));
    }

    /** A new event loop of this process. */
    public Shard newShard() {
        return new SimShard();
    }

    /** An executor that runs tasks sequentially, each after the given delay. */
    public Executor newLane(LongSupplier delayNanos) {
        return new Executor() {
            private long freeAtNanos;

            @Override
            public void execute(Runnable task) {
                long start = Math.max(freeAtNanos, scheduler.nowNanos());
                freeAtNanos = start + delayNanos.getAsLong();
                after(freeAtNanos - scheduler.nowNanos(), task);
            }
        };
    }

    private final class SimShard implements Shard {

        private boolean running;

        @Override
        public void execute(Runnable task) {
            after(0, () -> enter(task));
        }

        @Override
        public Timer schedule(Runnable task, long delayNanos) {
            boolean[] cancelled = {false};
            after((long) (delayNanos / clockRate) + 1, () -> {
                if (!cancelled[0]) {
                    enter(task);
                }
            });
            return () -> cancelled[0] = true;
        }

        private void enter(Runnable task) {
            running = true;
            try {
                task.run();
            } finally {
                running = false;
            }
        }

        @Override
        public long nanoTime() {
            return (long) (scheduler.nowNanos() * clockRate);
        }

        @Override
        public long wallClockMs() {
            return 1_750_000_000_000L + nanoTime() / 1_000_000;
        }

        @Override
        public boolean inShard() {
            return running;
        }
    }
}
