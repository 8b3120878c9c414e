package io.odradek.broker.replica.store;

import io.odradek.log.journal.Journal;
import io.odradek.log.partition.FlushTask;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;

/**
 * The group commit of one log directory: what the shards bring while a flush is under way goes with
 * the next. It holds at most one task of each log. Thread-safe: one lock, held only to add to the
 * lists or to exchange them.
 */
final class JournalQueue {
    /** Then other work has its turn: there may be only one I/O thread. */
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
     * @param done run on an I/O thread, after {@link FlushTask#runTogether}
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

    /** Returns whether more has come. */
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
