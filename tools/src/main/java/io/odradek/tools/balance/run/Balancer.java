package io.odradek.tools.balance.run;

import io.odradek.tools.cli.CommandException;
import io.odradek.tools.cli.Launcher;
import java.util.List;
import java.util.OptionalLong;

/** Confined to one thread. Begins, resumes, stops and rolls back runs. An interrupt stops a run in order. */
public final class Balancer {
    private final BalancerCluster cluster;
    private final BalanceJournal journal;
    private final BalancerClock clock;
    private final BalanceProgress.Listener listener;
    private final int concurrency;

    /** @param concurrency how many partitions a broker receives, or sends, at once */
    public Balancer(BalancerCluster cluster, BalanceJournal journal, BalancerClock clock, BalanceProgress.Listener listener, int concurrency) {
        this.cluster = cluster;
        this.journal = journal;
        this.clock = clock;
        this.listener = listener;
        this.concurrency = concurrency;
    }

    public void execute(BalanceRun run) {
        withLease(false, () -> {
            // An operator may have stepped in while the plan was made.
            if (!run.automatic() || journal.run().filter(BalanceRun::pausesContinuous).isEmpty()) {
                ReassignmentExecutor.requireNoReassignments(cluster);
                executeMoves(run);
            }
        });
    }

    public void resume(OptionalLong bytesPerSecond) {
        var _ = latest();
        withLease(false, () -> {
            BalanceRun run = latest();
            if (run.state() == BalanceRun.State.DONE) {
                journal.save(run.automatic(true));
                listener.message("The latest run is complete. Continuous balancing, where it is on, goes on.");
            } else {
                executeMoves(run.automatic(false).withThrottle(bytesPerSecond));
            }
        });
    }

    public void rollBack(OptionalLong bytesPerSecond) {
        var _ = latest();
        withLease(true, () -> executeMoves(latest().rolledBack().automatic(false).withThrottle(bytesPerSecond)));
    }

    public void stop() {
        if (!journal.needsCleanup()) {
            listener.message("No run is under way.");
            return;
        }
        withLease(true, () -> journal.save(latest().automatic(false)));
        listener.message("Stopped: --resume goes on, --rollback takes back what was moved.");
    }

    /** Cleans up after a balancer that has died; fails if it lives. */
    public void recover() {
        if (journal.needsCleanup()) {
            withLease(false, () -> {});
        }
    }

    public BalanceProgress progress(BalanceRun run) {
        var all = new PendingMoves(run.moves(), run.logDirMoves());
        var left = run.state() == BalanceRun.State.DONE
                ? new PendingMoves(List.of(), List.of())
                : PendingMoves.of(cluster, run.moves(), run.logDirMoves());
        return new BalanceProgress(all.count() - left.count(), all.count(), all.bytes() - left.bytes(), all.bytes(), 0);
    }

    private BalanceRun latest() {
        return journal.run()
                .orElseThrow(() -> new CommandException("This cluster has not been balanced yet: begin with --execute."));
    }

    private void executeMoves(BalanceRun run) {
        journal.save(run.withState(BalanceRun.State.RUNNING));
        int made = new ReassignmentExecutor(cluster, journal, clock, listener, run).execute(concurrency);
        new BalanceCleanup(cluster, journal, clock, listener).run();
        journal.save(run.withState(BalanceRun.State.DONE));
        listener.message("%s: %d moves made, throttles removed.".formatted(run.rollback() ? "Rolled back" : "Done", made));
    }

    private void withLease(boolean preempt, Runnable work) {
        if (journal.isHeldByOther()) {
            listener.message("Waiting for another balancer to answer; after %d s of silence it is taken for dead."
                    .formatted(BalanceJournal.LEASE_MS / 1000));
        }
        journal.acquire(preempt);
        try {
            cleanUp();
            work.run();
        } catch (RuntimeException e) {
            cleanUpAfterFailure();
            throw e;
        }
        journal.release();
    }

    private void cleanUpAfterFailure() {
        boolean interrupted = Thread.interrupted();
        try {
            cleanUp();
            journal.release();
        } catch (RuntimeException e) {
            listener.message(
                    "Moves and throttles may be left, which --stop or the next run removes: " + Launcher.errorMessage(e));
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void cleanUp() {
        new BalanceCleanup(cluster, journal, clock, listener).run();
        journal.run().filter(run -> run.state() == BalanceRun.State.RUNNING).ifPresent(run -> {
            journal.save(run.withState(BalanceRun.State.STOPPED).automatic(run.automatic() && !journal.isStopRequested()));
            listener.message("The run has ended early: its unfinished moves are cancelled, its throttles removed.");
        });
    }
}
