package io.odradek.broker.convert;

import io.odradek.log.shard.Shard;
import java.util.ArrayDeque;

/**
 * Runs conversions one at a time and delivers their results in submission order, as the produce requests of one
 * connection require. Confined to its event loop.
 */
public final class OrderedConversionQueue {
    private record Job(Runnable conversion, Runnable callback) {}

    private final Shard shard;
    private final ConversionExecutor conversions;
    private final ArrayDeque<Job> jobs = new ArrayDeque<>();
    private boolean busy;

    public OrderedConversionQueue(Shard shard, ConversionExecutor conversions) {
        this.shard = shard;
        this.conversions = conversions;
    }

    /**
     * @param conversion runs on an I/O thread; an exception from it is a bug
     * @param callback runs on the event loop afterwards, and after all earlier callbacks
     */
    public void submit(Runnable conversion, Runnable callback) {
        jobs.add(new Job(conversion, callback));
        if (!busy) {
            next();
        }
    }

    private void next() {
        Job job = jobs.poll();
        busy = job != null;
        if (job != null) {
            conversions.run(this, () -> {
                try {
                    job.conversion.run();
                } finally {
                    shard.execute(() -> finished(job));
                }
            });
        }
    }

    private void finished(Job job) {
        try {
            job.callback.run();
        } finally {
            next();
        }
    }
}
