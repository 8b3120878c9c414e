package io.odradek.broker.replica.store;

import io.odradek.log.journal.Journal;
import io.odradek.log.partition.FlushTask;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;

/**
 * Group commit for the journal (a write-ahead log) of one log directory: flushes that the event loops submit while an
 * fsync is in flight share the next one. Holds at most one task per log. Thread-safe: one lock, held only to add to the
 * lists or to swap them.
 */
final class JournalQueue {
    /** After this many rounds the thread is yielded to other work, because there may be only one I/O thread. */
    private static final int MAX_CONSECUTIVE_ROUNDS = 64;

    private final Journal journal;
    private final Executor io;
    private Round next = new Round();
    private boolean writing;

    private record Round(List<FlushTask> tasks, List<Runnable> done) {
        Round() {
            this(new ArrayList<>(), new ArrayList<>());
        }
    }

    JournalQueue(Journal journal, Executor io) {
        this.journal = journal;
        this.io = io;
    }

    /**
     * @param done runs on an I/O thread, after {@link FlushTask#runTogether}
     */
    void flush(List<FlushTask> tasks, Runnable done) {
        synchronized (this) {
            next.tasks.addAll(tasks);
            next.done.add(done);
            if (writing) {
                return;
            }
            writing = true;
        }
        io.execute(this::write);
    }

    private void write() {
        for (int rounds = 0; rounds < MAX_CONSECUTIVE_ROUNDS; rounds++) {
            if (!writeRound()) {
                return;
            }
        }
        io.execute(this::write);
    }

    /** Returns whether more flushes have arrived. */
    private boolean writeRound() {
        Round round;
        synchronized (this) {
            round = next;
            next = new Round();
        }
        FlushTask.runTogether(journal, round.tasks);
        round.done.forEach(Runnable::run);
        synchronized (this) {
            writing = !next.tasks.isEmpty();
            return writing;
        }
    }
}
