package io.odradek.tools.balance.run;

import io.odradek.tools.cli.CommandException;
import io.odradek.tools.cli.Launcher;
import java.util.List;
import java.util.OptionalLong;

/** Starts, resumes, stops and rolls back balancing runs. An interrupt stops a run cleanly. Confined to one thread. */
public final class Balancer {
    private final BalancerCluster cluster;
    private final BalanceJournal journal;
    private final BalancerClock clock;
    private final BalanceProgress.Listener listener;
    private final int concurrency;

    /**
     * @param concurrency the number of partitions that a broker receives, or sends, concurrently
     */
    public Balancer(
            BalancerCluster cluster,
            BalanceJournal journal,
            BalancerClock clock,
            BalanceProgress.Listener listener,
            int concurrency) {
        this.cluster = cluster;
        this.journal = journal;
        this.clock = clock;
        this.listener = listener;
        this.concurrency = concurrency;
    }

    public void execute(BalanceRun run) {
        withLease(false, () -> {
            // An operator may have stopped or rolled back a run while this plan was computed.
            if (!run.automatic()
                    || journal.run().filter(BalanceRun::pausesContinuous).isEmpty()) {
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
                listener.message("The latest run is complete. Continuous balancing resumes if it is enabled.");
            } else {
                executeMoves(run.automatic(false).withThrottle(bytesPerSecond));
            }
        });
    }

    public void rollBack(OptionalLong bytesPerSecond) {
        var _ = latest();
        withLease(
                true, () -> executeMoves(latest().rolledBack().automatic(false).withThrottle(bytesPerSecond)));
    }

    public void stop() {
        if (!journal.needsCleanup()) {
            listener.message("No run is in progress.");
            return;
        }
        withLease(true, () -> journal.save(latest().automatic(false)));
        listener.message("Stopped: --resume continues the run, --rollback reverts its moves.");
    }

    /** Cleans up after a balancer that has crashed; fails if it is still running. */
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
                .orElseThrow(() ->
                        new CommandException("This cluster has not been balanced yet: start a run with --execute."));
    }

    private void executeMoves(BalanceRun run) {
        journal.save(run.withState(BalanceRun.State.RUNNING));
        int made = new ReassignmentExecutor(cluster, journal, clock, listener, run).execute(concurrency);
        new BalanceCleanup(cluster, journal, clock, listener).run();
        journal.save(run.withState(BalanceRun.State.DONE));
        listener.message(
                "%s: %d moves made, throttles removed.".formatted(run.rollback() ? "Rolled back" : "Done", made));
    }

    private void withLease(boolean preempt, Runnable work) {
        if (journal.isHeldByOther()) {
            listener.message(("Waiting for the balancer that holds the lease; it is considered dead after %d s"
                            + " without a renewal.")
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
            listener.message("Cleanup failed, so reassignments and throttles may remain until --stop or the next"
                    + " run removes them: " + Launcher.errorMessage(e));
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void cleanUp() {
        new BalanceCleanup(cluster, journal, clock, listener).run();
        journal.run().filter(run -> run.state() == BalanceRun.State.RUNNING).ifPresent(run -> {
            journal.save(
                    run.withState(BalanceRun.State.STOPPED).automatic(run.automatic() && !journal.isStopRequested()));
            listener.message("The run ended early: its unfinished moves were cancelled and its throttles removed.");
        });
    }
}
