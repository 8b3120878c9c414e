package io.odradek.broker.replica.store;

import io.odradek.log.journal.Journal;
import io.odradek.log.journal.JournalOverlap;
import io.odradek.log.partition.FlushTask;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Group commit for the journal (a write-ahead log) of one log directory: flushes that the event loops submit while no
 * write can start share the next one. One write is in flight at a time, or several if {@link JournalOverlap} allows it.
 * Holds a bounded number of tasks per log. Thread-safe: one lock, held only to add to the lists or to swap them.
 */
final class JournalQueue {
    /**
     * After this long a writer yields its thread to other work, because there may be only one I/O thread, or one for
     * each overlapping write.
     */
    private static final long MAX_CONSECUTIVE_NANOS = 1_000_000;

    private final Journal journal;
    private final Executor io;
    private Round next = new Round();
    private int writers;

    private static final class Round {
        final List<FlushTask> tasks = new ArrayList<>();
        final List<Runnable> done = new ArrayList<>();
        boolean concurrent;
    }

    JournalQueue(Journal journal, Executor io) {
        this.journal = journal;
        this.io = io;
    }

    /**
     * @param clock returns nanoseconds, on any thread
     * @param done runs on an I/O thread or any event loop, after the write
     */
    void flush(List<FlushTask> tasks, LongSupplier clock, Runnable done) {
        @Nullable Round round;
        synchronized (this) {
            next.tasks.addAll(tasks);
            next.done.add(done);
            round = tryStart();
        }
        if (round != null) {
            dispatch(round, clock);
        }
    }

    /** Takes the waiting flushes, if there are any and another write may start. Call it with the lock held. */
    private @Nullable Round tryStart() {
        if (next.done.isEmpty() || writers >= (journal.overlap().isEnabled() ? JournalOverlap.MAX_WRITES : 1)) {
            return null;
        }
        Round round = next;
        next = new Round();
        round.concurrent = writers++ > 0;
        return round;
    }

    /** An event loop starts the write itself where it can. Only a completed write enables overlapping, so none joins it. */
    private void dispatch(Round round, LongSupplier clock) {
        long startNanos = clock.getAsLong();
        Consumer<Boolean> completion = durable -> {
            if (!durable) {
                io.execute(() -> write(round, clock, startNanos));
                return;
            }
            @Nullable Round following = finish(round, startNanos, clock.getAsLong());
            if (following != null) {
                dispatch(following, clock);
            }
        };
        if (round.concurrent
                || journal.overlap().isEnabled()
                || !FlushTask.tryStartTogether(journal, round.tasks, completion)) {
            completion.accept(false);
        }
    }

    /** Returns the next round, if the caller must write one. */
    private @Nullable Round finish(Round round, long startNanos, long endNanos) {
        if (!round.tasks.isEmpty() && round.tasks.getFirst().hasRun()) {
            journal.overlap().onWritten(endNanos - startNanos, round.concurrent);
            FlushTask.reportDuration(round.tasks, startNanos, endNanos);
        }
        round.done.forEach(Runnable::run);
        synchronized (this) {
            writers--;
            return tryStart();
        }
    }

    /** What arrived while the thread woke up would otherwise wait for this write. */
    private synchronized void addWaiting(Round round) {
        round.tasks.addAll(next.tasks);
        round.done.addAll(next.done);
        next.tasks.clear();
        next.done.clear();
    }

    private void write(Round first, LongSupplier clock, long firstNanos) {
        if (!journal.overlap().isEnabled()) {
            addWaiting(first);
        }
        long startNanos = firstNanos;
        for (@Nullable Round round = first; round != null; ) {
            FlushTask.runTogether(journal, round.tasks);
            long endNanos = clock.getAsLong();
            round = finish(round, startNanos, endNanos);
            startNanos = endNanos;
            if (round != null && endNanos - firstNanos >= MAX_CONSECUTIVE_NANOS) {
                dispatch(round, clock);
                return;
            }
        }
    }
}
