package io.odradek.broker.convert;

import io.odradek.log.shard.Shard;
import java.util.ArrayDeque;

/**
 * Conversions whose results are used in the order in which they were asked for, as the produce
 * requests of one connection must be. Confined to its shard.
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
     * @param conversion run on an I/O thread; what it throws is a bug
     * @param callback run on the shard after it, and after every {@code callback} before this one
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
            conversions.run(() -> {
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
