package io.odradek.sim.node;

import io.odradek.log.shard.Shard;

/**
 * An event loop of a simulated host. It reports exceptions from its tasks, and stops running them once the disk has
 * lost power.
 */
final class GuardedShard implements Shard {
    private final Shard shard;
    private final IoThreads threads;

    GuardedShard(Shard shard, IoThreads threads) {
        this.shard = shard;
        this.threads = threads;
    }

    @Override
    public void execute(Runnable task) {
        shard.execute(() -> threads.runOnLoop(task));
    }

    @Override
    public Timer schedule(Runnable task, long delayNanos) {
        return shard.schedule(() -> threads.runOnLoop(task), delayNanos);
    }

    @Override
    public long nanoTime() {
        return shard.nanoTime();
    }

    @Override
    public long wallClockMs() {
        return shard.wallClockMs();
    }

    @Override
    public boolean inShard() {
        return shard.inShard() && !threads.inPausableTask();
    }
}
