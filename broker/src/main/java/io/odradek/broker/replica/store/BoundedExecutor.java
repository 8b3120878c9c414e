package io.odradek.broker.replica.store;

import io.odradek.log.shard.Shard;
import java.util.ArrayDeque;
import java.util.concurrent.Executor;

/**
 * Work for I/O threads that comes by the thousand, such as logs to begin or to delete, and takes only
 * a few of them: the rest are there for the flushes that producers wait for. Thread-safe.
 */
public final class BoundedExecutor implements Executor {
    private final Shard control;
    private final Executor io;
    private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();
    private int free;

    /**
     * @param maxThreads how many threads it takes at most
     */
    BoundedExecutor(Shard control, Executor io, int maxThreads) {
        this.control = control;
        this.io = io;
        this.free = maxThreads;
    }

    @Override
    public void execute(Runnable work) {
        control.execute(() -> {
            waiting.add(work);
            next();
        });
    }

    private void next() {
        if (free == 0 || waiting.isEmpty()) {
            return;
        }
        free--;
        Runnable work = waiting.remove();
        io.execute(() -> {
            try {
                work.run();
            } finally {
                control.execute(() -> {
                    free++;
                    next();
                });
            }
        });
    }
}
