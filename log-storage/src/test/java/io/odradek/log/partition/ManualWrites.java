package io.odradek.log.partition;

import io.odradek.log.tail.TailMemory;
import io.odradek.log.tail.WriteScheduler;

/** Defers a log's writes until the test drains its queue. */
public record ManualWrites(TailMemory memory) implements WriteScheduler {
    public ManualWrites() {
        this(new TailMemory(1 << 24));
    }

    @Override
    public void admit(int bytes) {}

    @Override
    public boolean holdsSpace() {
        return true;
    }

    @Override
    public void schedule(boolean urgent) {}

    @Override
    public void beforeFileOpen() {}

    @Override
    public void runBlocking(Runnable task) {
        task.run();
    }
}
