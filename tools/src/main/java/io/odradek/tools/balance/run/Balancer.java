package io.odradek.tools.balance.run;

import io.odradek.tools.cli.Failure;
import io.odradek.tools.cli.Launcher;
import java.util.List;
import java.util.OptionalLong;

/** Confined to one thread. Begins, resumes, stops and rolls back runs. An interrupt stops a run in order. */
public final class Balancer {
    private final Cluster cluster;
    private final Journal journal;
    private final Time time;
    private final Progress.Listener listener;
    private final int width;

    /** @param width how many partitions a broker receives, or sends, at once */
    public Balancer(Cluster cluster, Journal journal, Time time, Progress.Listener listener, int width) {
        this.cluster = cluster;
        this.journal = journal;
        this.time = time;
        this.listener = listener;
        this.width = width;
    }

    public void execute(Run run) {
        underLease(false, () -> {
            // An operator may have stepped in while the plan was made.
            if (!run.automatic() || journal.run().filter(Run::pausesContinuous).isEmpty()) {
                Mover.refuseIfReassigning(cluster);
                drive(run);
            }
        });
    }

    public void resume(OptionalLong bytesPerSecond) {
        var _ = latest();
        underLease(false, () -> {
            Run run = latest();
            if (run.state() == Run.State.DONE) {
                journal.note(run.automatic(true));
                listener.say("The latest run is complete. Continuous balancing, where it is on, goes on.");
            } else {
                drive(run.automatic(false).throttled(bytesPerSecond));
            }
        });
    }

    public void rollBack(OptionalLong bytesPerSecond) {
        var _ = latest();
        underLease(true, () -> drive(latest().back().automatic(false).throttled(bytesPerSecond)));
    }

    public void stop() {
        if (!journal.isUnsettled()) {
            listener.say("No run is under way.");
            return;
        }
        underLease(true, () -> journal.note(latest().automatic(false)));
        listener.say("Stopped: --resume goes on, --rollback takes back what was moved.");
    }

    /** Cleans up after a balancer that has died; fails if it lives. */
    public void recover() {
        if (journal.isUnsettled()) {
            underLease(false, () -> {});
        }
    }

    public Progress progress(Run run) {
        var all = new Remainder(run.moves(), run.shifts());
        var left = run.state() == Run.State.DONE
                ? new Remainder(List.of(), List.of())
                : Remainder.of(cluster, run.moves(), run.shifts());
        return new Progress(all.count() - left.count(), all.count(), all.bytes() - left.bytes(), all.bytes(), 0);
    }

    private Run latest() {
        return journal.run()
                .orElseThrow(() -> new Failure("This cluster has not been balanced yet: begin with --execute."));
    }

    private void drive(Run run) {
        journal.note(run.in(Run.State.RUNNING));
        int made = new Mover(cluster, journal, time, listener, run).finish(width);
        new Sweeper(cluster, journal, time, listener).sweep();
        journal.note(run.in(Run.State.DONE));
        listener.say("%s: %d moves made, throttles removed.".formatted(run.backwards() ? "Rolled back" : "Done", made));
    }

    private void underLease(boolean insist, Runnable work) {
        if (journal.isForeign()) {
            listener.say("Waiting for another balancer to answer; after %d s of silence it is taken for dead."
                    .formatted(Journal.LEASE_MS / 1000));
        }
        journal.acquire(insist);
        try {
            settle();
            work.run();
        } catch (RuntimeException e) {
            leaveAfterFailure();
            throw e;
        }
        journal.release();
    }

    private void leaveAfterFailure() {
        boolean interrupted = Thread.interrupted();
        try {
            settle();
            journal.release();
        } catch (RuntimeException e) {
            listener.say(
                    "Moves and throttles may be left, which --stop or the next run removes: " + Launcher.sentence(e));
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void settle() {
        new Sweeper(cluster, journal, time, listener).sweep();
        journal.run().filter(run -> run.state() == Run.State.RUNNING).ifPresent(run -> {
            journal.note(run.in(Run.State.STOPPED).automatic(run.automatic() && !journal.isStopWanted()));
            listener.say("The run has ended early: its unfinished moves are cancelled, its throttles removed.");
        });
    }
}
