package io.odradek.broker.tiering.sweep;

import io.odradek.broker.remote.ManifestJob;
import io.odradek.broker.remote.ManifestJobRun;
import io.odradek.broker.remote.PartitionTier;
import io.odradek.broker.remote.TierListener;
import io.odradek.broker.remote.TieringProblem;
import io.odradek.broker.tiering.RemoteLogAlignment;
import io.odradek.broker.tiering.StoreCalls;
import io.odradek.broker.tiering.Wakeup;
import io.odradek.common.objectstore.ObjectStore;
import io.odradek.common.objectstore.ObjectStoreException;
import io.odradek.controller.image.tiering.RemoteLogHead;
import io.odradek.log.remote.ManifestRef;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Schedules the sweeps of one partition's leader. A sweep follows every event that can leave garbage: a commit, a failed
 * attempt at one, and a new leader epoch. It waits for the grace time and for a backup, and covers all events before it
 * was scheduled. A leader may not outlast the backups, so it first sweeps what the oldest one does not need. An idle
 * partition causes no request. Confined to the partition's event loop.
 */
public final class RemoteSweeper implements TierListener {

    /** Partial listings miss a PUT that arrives after the grace time, so every so often the whole directory is listed. */
    private static final int PARTIAL_SWEEPS_MAX = 15;

    /** Keeps a grace time of 0 from causing a sweep for each commit. */
    private static final long WAIT_MIN_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** Objects that a manifest no longer lists, and that are still in the bucket. */
    public record Backlog(long objects, long bytes) {
        public static final Backlog NONE = new Backlog(0, 0);

        Backlog plus(Backlog other) {
            return new Backlog(objects + other.objects, bytes + other.bytes);
        }
    }

    private final PartitionTier tier;
    private final SweepContext context;
    private final Wakeup wakeup;

    private @Nullable SweepTarget target;
    private @Nullable Sweep running;
    private Backlog targetBacklog = Backlog.NONE;

    /** Whether this leader has swept against the oldest backup, or found that it cannot. */
    private boolean caughtUp;

    /** Identifies the read of that backup's heads; null if none is in flight. */
    private @Nullable Object oldestBackupRead;

    private int failures;
    private long retryNanos;

    // What happened after the target was chosen.
    private boolean changed;
    private boolean abandoned;
    private long changedNanos;
    private Backlog backlog = Backlog.NONE;

    /** See {@link SweepTarget#previous}. */
    private @Nullable ManifestRef previous;

    /** When one is dropped, what it has kept is garbage. */
    private List<Long> heldBackups = List.of();

    private int partialSweeps;
    private long generation = -1;

    public RemoteSweeper(PartitionTier tier, SweepContext context) {
        this.tier = tier;
        this.context = context;
        this.wakeup = new Wakeup(tier.loop(), this::check);
    }

    /** Reports that a job may have stored objects that it did not commit. */
    public void onAbandonedObjects() {
        abandoned = true;
        previous = null;
        onChange();
    }

    /** Reports the commit of a repair, which may refer to objects that were garbage. */
    public void onRepair() {
        if (running != null) {
            running.cancel();
            running = null;
        }
        dropTarget();
        onAbandonedObjects();
    }

    /**
     * Reports a commit that only appended and pruned objects, from the commit's callback. After any other commit, the
     * whole directory is listed.
     */
    public void onAppendedOrPruned(long newGeneration, Backlog pruned) {
        backlog = backlog.plus(pruned);
        if (newGeneration == generation + 1) {
            generation = newGeneration;
            onChange();
        }
    }

    /** What pruning has left in this leader epoch. */
    public Backlog backlog() {
        return backlog.plus(targetBacklog);
    }

    /** Checks again whether a waiting sweep may run. */
    public void wake() {
        List<Long> held = context.held().current();
        if (!held.containsAll(heldBackups)) {
            onAbandonedObjects();
        }
        heldBackups = held;
        if (target != null || changed) {
            wakeup.now();
        }
    }

    /** Checks again if the last check found the log not ready, which can end without an event. */
    public void resumeIfStalled() {
        if (target == null) {
            wake();
        }
    }

    @Override
    public void onHead() {
        @Nullable RemoteLogHead head = tier.head();
        if (head != null && head.generation() != generation) {
            generation = head.generation();
            previous = null;
            onChange();
        } else {
            wake();
        }
    }

    @Override
    public void onRoleChange() {
        onClosed();
        onAbandonedObjects();
    }

    @Override
    public void onClosed() {
        wakeup.cancel();
        if (running != null) {
            running.cancel();
            running = null;
        }
        target = null;
        changed = false;
        caughtUp = false;
        oldestBackupRead = null;
        failures = 0;
        backlog = Backlog.NONE;
        targetBacklog = Backlog.NONE;
    }

    private void onChange() {
        if (tier.replica().isLeader() && !tier.isClosed()) {
            changed = true;
            changedNanos = tier.loop().nanoTime();
            if (target == null) {
                wakeup.now();
            }
        }
    }

    private void check() {
        @Nullable RemoteLogHead head = tier.head();
        if (running != null || oldestBackupRead != null || head == null) {
            return;
        }
        if (RemoteLogAlignment.of(tier) != RemoteLogAlignment.ALIGNED) {
            // Objects that look like garbage may be the ones that fill a gap.
            dropTarget();
            return;
        }
        if (target == null && changed) {
            chooseTarget(head);
        }
        @Nullable SweepTarget next = target;
        if (next == null) {
            return;
        }
        long now = tier.loop().nanoTime();
        long waitNanos = Math.max(
                Math.max(context.graceNanos(), WAIT_MIN_NANOS) - (now - next.sinceNanos()),
                failures == 0 ? 0 : retryNanos - now);
        if (waitNanos > 0) {
            wakeup.within(waitNanos);
        } else if (Sweep.isAllowed(tier, next)) {
            running = new Sweep(tier, context, next, result -> onSwept(next, result));
        } else if (!caughtUp && tier.services().isStoreWritable()) {
            readOldestBackup();
        }
    }

    private void readOldestBackup() {
        var read = new Object();
        oldestBackupRead = read;
        var _ = context.oldest()
                .targetFor(tier.key())
                .whenComplete((found, failure) -> tier.loop().execute(() -> {
                    if (!read.equals(oldestBackupRead)) {
                        return;
                    }
                    oldestBackupRead = null;
                    @Nullable RemoteLogHead head = tier.head();
                    if (failure != null) {
                        onFailed(ObjectStoreException.of(failure));
                    } else if (head != null
                            && found.filter(old -> head.onlyDroppedKeysSince(old.head()))
                                    .isPresent()) {
                        running = new Sweep(tier, context, found.orElseThrow(), this::onCaughtUp);
                    } else {
                        caughtUp = true;
                    }
                    wake();
                }));
    }

    /** The backup's manifest is an old one, so damage to it is no reason for an audit. */
    private void onCaughtUp(Sweep.Result result) {
        running = null;
        if (result instanceof Sweep.Failed(ObjectStoreException cause) && !cause.isDamage()) {
            onFailed(cause);
        } else if (!(result instanceof Sweep.Suspended)) {
            caughtUp = true;
            failures = 0;
            tier.resolve(TieringProblem.Kind.DELETE_FAILED);
        }
        wake();
    }

    private void onFailed(ObjectStoreException cause) {
        tier.report(TieringProblem.Kind.DELETE_FAILED, StoreCalls.describe(cause));
        retryNanos = tier.loop().nanoTime() + context.onFailure(tier.topic(), ++failures);
    }

    private void chooseTarget(RemoteLogHead head) {
        boolean whole = head.manifest().objectCount() < ObjectStore.MAX_KEYS / 2 || partialSweeps >= PARTIAL_SWEEPS_MAX;
        target = new SweepTarget(
                head,
                tier.replica().leaderEpoch(),
                tier.headOffset(),
                changedNanos,
                whole ? null : previous,
                abandoned);
        partialSweeps = target.previous() == null ? 0 : partialSweeps + 1;
        previous = head.manifest();
        changed = false;
        abandoned = false;
        targetBacklog = backlog;
        backlog = Backlog.NONE;
    }

    private void dropTarget() {
        if (target != null) {
            target = null;
            previous = null;
            changed = true;
            abandoned = true;
            backlog = backlog();
            targetBacklog = Backlog.NONE;
        }
    }

    private void onSwept(SweepTarget swept, Sweep.Result result) {
        running = null;
        switch (result) {
            case Sweep.Completed(boolean undecided) -> {
                target = null;
                targetBacklog = Backlog.NONE;
                failures = 0;
                tier.resolve(TieringProblem.Kind.DELETE_FAILED);
                if (undecided) {
                    decideLeftovers(swept);
                }
            }
            case Sweep.Failed(ObjectStoreException cause) -> {
                onFailed(cause);
                tier.onReadFailed(cause);
                if (cause.isDamage()) {
                    dropTarget(); // A later manifest may not need the damaged page.
                }
            }
            case Sweep.Refused(ObjectStoreException cause) -> {
                onFailed(cause);
                if (changed) {
                    dropTarget(); // The later garbage must not wait for it.
                }
            }
            case Sweep.Suspended() -> {}
        }
        wake();
    }

    /** Uncommitted keys become garbage with the next generation, which an idle partition would never reach. */
    private void decideLeftovers(SweepTarget swept) {
        long sweptGeneration = swept.head().generation();
        if (generation == sweptGeneration) {
            var _ = tier.submit(new NextGeneration(sweptGeneration));
        } else if (swept.afterFailure()) {
            previous = null;
        }
    }

    /** Commits the same manifest again, unless another job has committed meanwhile. */
    private final class NextGeneration implements ManifestJob {
        private final long after;

        NextGeneration(long after) {
            this.after = after;
        }

        @Override
        public void start(ManifestJobRun run) {
            if (run.head().generation() == after && RemoteLogAlignment.of(tier) == RemoteLogAlignment.ALIGNED) {
                run.commit(run.head().manifest(), outcome -> {
                    if (outcome == ManifestJobRun.Outcome.REJECTED) {
                        onAbandonedObjects();
                    }
                });
            } else {
                previous = null;
                onChange();
            }
            run.finish();
        }

        /** One in the queue is enough. */
        @Override
        public boolean equals(Object other) {
            return other instanceof NextGeneration;
        }

        @Override
        public int hashCode() {
            return 0;
        }
    }
}
