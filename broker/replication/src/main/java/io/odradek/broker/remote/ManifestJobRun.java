package io.odradek.broker.remote;

import io.odradek.controller.image.tiering.RemoteCompaction;
import io.odradek.controller.image.tiering.RemoteLogHead;
import io.odradek.log.io.Invariants;
import io.odradek.log.remote.ManifestRef;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One run of a {@link ManifestJob}: its view of the head, and its means to commit. Confined to the partition's event loop. */
public final class ManifestJobRun {

    /** The end of a commit. */
    public enum Outcome {
        /** The metadata image has it. */
        COMMITTED,
        /** It is not committed. Leave its objects to the sweep. */
        REJECTED,
        /** The run was cancelled, and the commit may or may not take effect. */
        CANCELLED
    }

    private record PendingCommit(ManifestRef manifest, RemoteCompaction compaction, Consumer<Outcome> callback) {}

    private final LeaderOperations operations;
    private final int leaderEpoch;
    private final Runnable onIdle;

    private SeenHead base;
    private SeenHead latest;
    private @Nullable PendingCommit pending;
    private boolean finished;
    private boolean cancelled;

    /** @param onIdle runs once the job has finished and its last commit has an outcome */
    ManifestJobRun(LeaderOperations operations, int leaderEpoch, SeenHead head, Runnable onIdle) {
        this.operations = operations;
        this.leaderEpoch = leaderEpoch;
        this.base = head;
        this.latest = head;
        this.onIdle = onIdle;
    }

    /** The head when the run began, or when its last commit ended. The partition's start offset may have risen since. */
    public RemoteLogHead head() {
        return base.head();
    }

    public int leaderEpoch() {
        return leaderEpoch;
    }

    /** The generation for which objects and manifests are written now. */
    public long nextGeneration() {
        return head().generation() + 1;
    }

    /** Check this after every wait. A cancelled job must start no request, and need not call {@link #finish}. */
    public boolean isCancelled() {
        return cancelled;
    }

    /** Like the other {@code commit}, with an unchanged compaction state. */
    public void commit(ManifestRef manifest, Consumer<Outcome> callback) {
        commit(manifest, head().compaction(), callback);
    }

    /**
     * Commits a manifest, whose objects must all be stored, on top of {@link #head}. Lost responses are retried. The
     * callback runs exactly once, and not before this method returns.
     */
    public void commit(ManifestRef manifest, RemoteCompaction compaction, Consumer<Outcome> callback) {
        commit(manifest, compaction, false, callback);
    }

    /** Like {@code commit}, for a manifest that may list objects that were garbage. */
    public void commitRepair(ManifestRef manifest, Consumer<Outcome> callback) {
        commit(manifest, head().compaction(), true, callback);
    }

    private void commit(ManifestRef manifest, RemoteCompaction compaction, boolean repair, Consumer<Outcome> callback) {
        if (cancelled) {
            operations.loop().execute(() -> callback.accept(Outcome.CANCELLED));
            return;
        }
        Invariants.check(!finished && pending == null, "a job commits one manifest at a time, before it finishes");
        pending = new PendingCommit(manifest, compaction, callback);
        if (latest.head().generation() > head().generation()) {
            operations.loop().execute(() -> onHead(latest));
        } else {
            operations.commit(
                    leaderEpoch, head().generation(), manifest, compaction, repair, () -> end(Outcome.REJECTED));
        }
    }

    /** Lets the next job start, once a pending commit has its outcome. Further calls have no effect. */
    public void finish() {
        if (!finished && !cancelled) {
            finished = true;
            if (pending == null) {
                onIdle.run();
            }
        }
    }

    /** The generation can also rise through a commit from before the replica was reopened in the same leader epoch. */
    void onHead(SeenHead head) {
        latest = head;
        @Nullable PendingCommit commit = pending;
        if (commit != null && head.head().generation() > head().generation()) {
            end(
                    head.head().isCommitOf(head().generation(), commit.manifest, commit.compaction)
                            ? Outcome.COMMITTED
                            : Outcome.REJECTED);
        }
    }

    void cancel() {
        cancelled = true;
        end(Outcome.CANCELLED);
    }

    boolean isFinished() {
        return finished;
    }

    private void end(Outcome outcome) {
        @Nullable PendingCommit commit = pending;
        if (commit == null) {
            return;
        }
        pending = null;
        base = latest;
        operations.endCommit(outcome == Outcome.COMMITTED);
        boolean wasFinished = finished;
        commit.callback.accept(outcome);
        if (wasFinished && !cancelled) {
            onIdle.run();
        }
    }
}
