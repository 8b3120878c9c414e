package io.odradek.broker.replica.store;

import io.odradek.log.shard.Shard;
import java.util.ArrayDeque;
import java.util.concurrent.Executor;

/**
 * Work for I/O threads that comes by the thousand, such as logs to begin or to delete, and takes only
 * a few of them: the rest are there for the flushes that producers wait for. Thread-safe.
 */
public final class IoLane implements Executor {
    private final Shard control;
    private final Executor io;
    private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();
    private int free;

    /**
     * @param width how many threads it takes at most
     */
    IoLane(Shard control, Executor io, int width) {
        this.control = control;
        this.io = io;
        this.free = width;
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
