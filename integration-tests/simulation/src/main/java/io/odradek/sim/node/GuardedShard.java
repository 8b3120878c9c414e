package io.odradek.sim.node;

import io.odradek.log.shard.Shard;

/**
 * An event loop of a simulated host. It reports exceptions from its tasks, and stops running them once the disk has
 * lost power.
 */
final class GuardedShard implements Shard {
    private final Shard shard;
    private final SimHost.HostProcess current;

    GuardedShard(Shard shard, SimHost.HostProcess current) {
        this.shard = shard;
        this.current = current;
    }

    @Override
    public void execute(Runnable task) {
        shard.execute(() -> current.guard(task));
    }

    @Override
    public Timer schedule(Runnable task, long delayNanos) {
        return shard.schedule(() -> current.guard(task), delayNanos);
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
        return shard.inShard();
    }
}
