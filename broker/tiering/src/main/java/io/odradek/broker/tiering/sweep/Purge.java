package io.odradek.broker.tiering.sweep;

import io.odradek.broker.remote.TierServices;
import io.odradek.broker.remote.TieringCommitClient;
import io.odradek.broker.remote.TieringProblem;
import io.odradek.broker.tiering.StoreCalls;
import io.odradek.broker.tiering.Wakeup;
import io.odradek.broker.tiering.WorkBudget;
import io.odradek.common.objectstore.ObjectStore;
import io.odradek.common.objectstore.ObjectStoreException;
import io.odradek.controller.image.tiering.PurgeTask;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.tiering.CompletePurge;
import io.odradek.wire.control.tiering.TieringOperation;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs one purge task: once no backup needs its directories, it empties them, empties them again after the grace time
 * to catch late PUTs, and completes the task. Confined to the control event loop.
 */
final class Purge {

    private final SweepContext context;
    private final TierServices services;
    private final Shard loop;
    private final PurgeTask task;
    private final List<String> directories;
    private final long seenNanos;
    private final Wakeup wakeup;

    private WorkBudget.@Nullable Permit slot;
    private TieringCommitClient.@Nullable Call completion;
    private @Nullable ObjectStoreException refusal;
    private boolean emptied;
    private boolean lastPass;
    private int failures;
    private long retryNanos;
    private boolean cancelled;

    Purge(SweepContext context, PurgeTask task) {
        this.context = context;
        this.services = context.services();
        this.loop = services.control();
        this.task = task;
        this.directories = Stream.concat(Stream.of(task.directory()), task.inheritedDirectories().stream())
                .toList();
        this.seenNanos = loop.nanoTime();
        this.wakeup = new Wakeup(loop, this::check);
    }

    PurgeTask task() {
        return task;
    }

    boolean isFailing() {
        return failures > 0;
    }

    void check() {
        if (slot != null || completion != null || !isAllowed()) {
            return;
        }
        long waitNanos = Math.max(emptied ? graceLeftNanos() : 0, failures == 0 ? 0 : retryNanos - loop.nanoTime());
        if (waitNanos > 0) {
            wakeup.within(waitNanos);
        } else {
            slot = context.slots().acquire(0, loop, () -> {
                lastPass = graceLeftNanos() <= 0;
                if (task.overridesHolds()) {
                    empty();
                } else {
                    StoreCalls.await(context.held().roots(), loop, this::emptyUnlessHeld, this::fail);
                }
            });
        }
    }

    private void emptyUnlessHeld(HeldBackups.Roots held) {
        if (directories.stream().anyMatch(held::mayNeedAnyIn)) {
            releaseSlot();
        } else {
            empty();
        }
    }

    private void empty() {
        refusal = null;
        list(0, "");
    }

    private boolean isAllowed() {
        return !cancelled && services.isStoreWritable() && !services.isPinnedByBackup(task.metadataOffset());
    }

    private long graceLeftNanos() {
        return context.graceNanos() - (loop.nanoTime() - seenNanos);
    }

    private void list(int directory, String after) {
        if (!isAllowed()) {
            releaseSlot();
        } else if (directory < directories.size()) {
            StoreCalls.await(
                    services.store().list(directories.get(directory), after),
                    loop,
                    page -> delete(directory, page),
                    this::fail);
        } else if (refusal != null) {
            fail(refusal);
        } else {
            onEmptied();
        }
    }

    private void delete(int directory, ObjectStore.Page page) {
        if (!isAllowed()) {
            releaseSlot();
            return;
        }
        StoreCalls.await(
                context.delete(null, page.entries()),
                loop,
                refused -> {
                    refusal = refused.orElse(refusal);
                    if (page.truncated()) {
                        list(directory, page.entries().getLast().key());
                    } else {
                        list(directory + 1, "");
                    }
                },
                this::fail);
    }

    private void onEmptied() {
        releaseSlot();
        emptied = true;
        if (failures > 0) {
            failures = 0;
            services.problems().resolve(TieringProblem.Kind.DELETE_FAILED);
        }
        if (!lastPass) {
            check();
            return;
        }
        var request =
                CompletePurge.newBuilder().setDirectory(task.directory()).setMetadataOffset(task.metadataOffset());
        completion = services.commits()
                .submit(TieringOperation.newBuilder().setCompletePurge(request).build(), loop, result -> {
                    if (result.error() != ErrorCode.NONE) {
                        completion = null;
                        retryAfter(services.retryDelayNanos(++failures));
                    }
                });
    }

    private void fail(ObjectStoreException cause) {
        releaseSlot();
        if (!cancelled) {
            services.problems().report(TieringProblem.Kind.DELETE_FAILED, StoreCalls.describe(cause));
            retryAfter(context.onFailure(null, ++failures));
        }
    }

    private void retryAfter(long delayNanos) {
        retryNanos = loop.nanoTime() + delayNanos;
        wakeup.within(delayNanos);
    }

    private void releaseSlot() {
        if (slot != null) {
            slot.release();
            slot = null;
        }
    }

    void cancel() {
        cancelled = true;
        wakeup.cancel();
        releaseSlot();
        if (completion != null) {
            completion.cancel();
        }
    }
}
