package io.odradek.log.partition;

import static io.odradek.log.partition.ReplicaFact.LOG_START;

import java.io.IOException;

/**
 * Keeps {@link ReplicaFact#LOG_START}, which is durable before any segment below it is deleted, and so distinguishes
 * retention from a lost first segment.
 *
 * <p>Thread-safe: an I/O thread advances it, and a generation number cancels an advance that a truncation has
 * overtaken.
 */
final class StoredLogStart {
    private final ReplicaStateFile state;
    private int generation;

    StoredLogStart(ReplicaStateFile state) {
        this.state = state;
    }

    /** -1 if none is stored. */
    long offset() {
        return state.get(LOG_START);
    }

    synchronized int generation() {
        return generation;
    }

    synchronized void storeIfAbsent(long offset) throws IOException {
        if (offset() < 0) {
            state.set(LOG_START, offset);
        }
    }

    void advance(long offset, int ofGeneration) throws IOException {
        runIfCurrent(ofGeneration, () -> state.set(LOG_START, Math.max(offset, offset())));
    }

    /** The log restarts, or ends below its start. */
    synchronized void clear() throws IOException {
        generation++;
        state.set(LOG_START, -1);
    }

    /** Runs a short write unless the generation has changed; it cannot change meanwhile. Returns whether it ran. */
    synchronized boolean runIfCurrent(int ofGeneration, OptionalWrites.Write write) throws IOException {
        if (ofGeneration == generation) {
            write.run();
        }
        return ofGeneration == generation;
    }

    synchronized void cancelAdvances() {
        generation++;
    }
}
