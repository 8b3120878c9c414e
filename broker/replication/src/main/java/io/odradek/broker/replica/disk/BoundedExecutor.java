package io.odradek.broker.replica.disk;

import io.odradek.log.shard.Shard;
import java.util.ArrayDeque;
import java.util.concurrent.Executor;

/**
 * Runs bulk work, such as creating or deleting thousands of logs, on a limited number of I/O threads, so that the
 * others stay free for the fsyncs that producers wait for. Thread-safe.
 */
public final class BoundedExecutor implements Executor {
    private final Shard control;
    private final Executor io;
    private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();
    private int free;

    /**
     * @param maxThreads the maximum number of threads that it uses
     */
    public BoundedExecutor(Shard control, Executor io, int maxThreads) {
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
