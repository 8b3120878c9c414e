package io.odradek.broker.tier.sweep;

import io.odradek.broker.tier.PartitionTier;
import io.odradek.broker.tier.RemoteLogAlignment;
import io.odradek.broker.tier.RemoteLogs;
import io.odradek.broker.tier.StoreCalls;
import io.odradek.broker.tier.TierServices;
import io.odradek.broker.tier.WorkBudget;
import io.odradek.common.objectstore.ObjectStore;
import io.odradek.common.objectstore.ObjectStoreException;
import io.odradek.log.remote.GarbageScan;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/** One pass that lists a remote log's keys and deletes the garbage, a page at a time. Confined to the partition's event loop. */
final class Sweep {

    /** How a sweep ended. */
    sealed interface Result {}

    /** @param undecided whether it skipped unreferenced keys that can still be committed */
    record Completed(boolean undecided) implements Result {}

    record Failed(ObjectStoreException cause) implements Result {}

    /** Deleting is no longer allowed for the moment. */
    record Suspended() implements Result {}

    private final PartitionTier tier;
    private final SweepContext context;
    private final SweepTarget target;
    private final Consumer<Result> callback;
    private final Deque<GarbageScan> scans;
    private final WorkBudget.Permit slot;
    private boolean undecided;
    private boolean ended;

    /** Starts the sweep. The callback runs once, unless it is cancelled. */
    Sweep(PartitionTier tier, SweepContext context, SweepTarget target, Consumer<Result> callback) {
        this.tier = tier;
        this.context = context;
        this.target = target;
        this.callback = callback;
        TierServices services = context.services();
        // The cache is bypassed: the manifest is outdated, and it must be verified in the bucket.
        this.scans = new ArrayDeque<>(target.scans(services.store(), RemoteLogs.directSource(services)));
        this.slot = context.slots().acquire(0, tier.loop(), this::listNext);
    }

    /** Whether the garbage of {@code target} may be deleted once the grace time has passed. */
    static boolean isAllowed(PartitionTier tier, SweepTarget target) {
        return RemoteLogAlignment.of(tier) == RemoteLogAlignment.ALIGNED
                && tier.services().isStoreVerified()
                && !tier.services().isPinnedByBackup(target.metadataOffset());
    }

    private void listNext() {
        while (!scans.isEmpty() && scans.getFirst().isDone()) {
            undecided |= scans.removeFirst().undecided() > 0;
        }
        if (scans.isEmpty()) {
            end(new Completed(undecided));
        } else if (continues()) {
            StoreCalls.await(scans.getFirst().next(), tier.loop(), this::delete, this::fail);
        }
    }

    private void delete(List<ObjectStore.Entry> garbage) {
        if (continues()) {
            StoreCalls.await(context.delete(tier.topic(), garbage), tier.loop(), _ -> listNext(), this::fail);
        }
    }

    private boolean continues() {
        if (!ended && !isAllowed(tier, target)) {
            end(new Suspended());
        }
        return !ended;
    }

    private void fail(ObjectStoreException cause) {
        end(new Failed(cause));
    }

    private void end(Result result) {
        if (!ended) {
            cancel();
            callback.accept(result);
        }
    }

    void cancel() {
        ended = true;
        slot.release();
    }
}
