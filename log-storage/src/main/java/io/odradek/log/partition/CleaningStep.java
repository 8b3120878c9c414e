package io.odradek.log.partition;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * A step of a {@link Cleaning} that may block on the disk. It is created on the log's event loop, run once on any
 * thread, and completed on the event loop.
 */
public final class CleaningStep {

    /** Returns how many bytes it read. */
    interface Work {
        long run() throws IOException;
    }

    private final Work work;
    private long bytes;
    private @Nullable Exception failure;

    CleaningStep(Work work) {
        this.work = work;
    }

    /** Never throws: {@link Cleaning#done} reports a failure. */
    @SuppressWarnings("CatchingUnchecked") // A failed compaction must not make the log unusable.
    public void run() {
        try {
            bytes = work.run();
        } catch (IOException | RuntimeException e) {
            failure = e;
        }
    }

    /** Returns the bytes read from disk; up to as many may have been written. */
    public long bytes() {
        return bytes;
    }

    @Nullable
    Exception failure() {
        return failure;
    }
}
