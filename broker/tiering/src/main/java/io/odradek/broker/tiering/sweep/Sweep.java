package io.odradek.broker.tiering.sweep;

import io.odradek.broker.remote.PartitionTier;
import io.odradek.broker.remote.RemoteLogAudit.Scope;
import io.odradek.broker.remote.RemoteLogs;
import io.odradek.broker.remote.TierServices;
import io.odradek.broker.tiering.RemoteLogAlignment;
import io.odradek.broker.tiering.StoreCalls;
import io.odradek.broker.tiering.WorkBudget;
import io.odradek.common.objectstore.ObjectStore;
import io.odradek.common.objectstore.ObjectStoreException;
import io.odradek.controller.image.tiering.RemoteLogHead;
import io.odradek.log.remote.ConfirmedReads;
import io.odradek.log.remote.GarbageScan;
import io.odradek.log.remote.ObjectEntry;
import io.odradek.log.remote.RangeSummary;
import io.odradek.log.remote.RemoteKey;
import io.odradek.log.shard.Shard;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** One pass that lists a remote log's keys and deletes the garbage, a page at a time. Confined to the partition's event loop. */
final class Sweep {

    /** How a sweep ended. */
    sealed interface Result {}

    /** @param undecided whether it skipped unreferenced keys that can still be committed */
    record Completed(boolean undecided) implements Result {}

    record Failed(ObjectStoreException cause) implements Result {}

    /** It has deleted all that it could, but the store keeps some of the garbage. */
    record Refused(ObjectStoreException cause) implements Result {}

    /** Deleting is no longer allowed for the moment. */
    record Suspended() implements Result {}

    private final PartitionTier tier;
    private final SweepContext context;
    private final SweepTarget target;
    private final Consumer<Result> callback;
    private final Deque<GarbageScan> scans;
    private final WorkBudget.Permit slot;
    private Shard.Timer check = () -> {};
    private @Nullable ObjectStoreException refusal;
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
                && tier.services().isStoreWritable()
                && !tier.services().isPinnedByBackup(target.metadataOffset());
    }

    private void listNext() {
        while (!scans.isEmpty() && scans.getFirst().isDone()) {
            undecided |= scans.removeFirst().undecided() > 0;
        }
        if (scans.isEmpty()) {
            end(refusal == null ? new Completed(undecided) : new Refused(refusal));
        } else if (continues()) {
            StoreCalls.await(scans.getFirst().next(), tier.loop(), this::keepHeld, this::fail);
        }
    }

    private void keepHeld(List<ObjectStore.Entry> garbage) {
        StoreCalls.await(
                context.held().roots(),
                tier.loop(),
                held -> keepLastCopies(garbage.stream()
                        .filter(entry -> !held.mayNeed(entry.key()))
                        .toList()),
                this::fail);
    }

    /** A replaced object is deleted only once all its replacements have been read back. A repair may also have put it back. */
    private void keepLastCopies(List<ObjectStore.Entry> garbage) {
        if (!continues()) {
            return;
        }
        RemoteLogHead head = Objects.requireNonNull(tier.head());
        Map<String, Long> replaced = new HashMap<>();
        // After a rewrite, an object that begins among the pruned ones may reach into the log.
        long from = target.previous() == null ? 0 : head.manifest().baseOffset();
        garbage.forEach(entry -> RemoteKey.parse(entry.key())
                .filter(key -> key.kind() == RemoteKey.Kind.DATA && key.offset() >= from)
                .ifPresent(key -> replaced.put(entry.key(), Math.max(key.offset(), head.startOffset()))));
        // A key has only the first offset, and the replacements can be several.
        var reads =
                new ConfirmedReads(context.services().store(), RemoteLogs.direct(context.services(), tier.key(), head));
        StoreCalls.await(
                reads.describeAll(garbage.stream()
                        .filter(entry -> replaced.containsKey(entry.key()))
                        .toList()),
                tier.loop(),
                objects -> {
                    objects.stream()
                            .filter(old -> old.endOffset() <= head.startOffset())
                            .map(ObjectEntry::key)
                            .forEach(replaced::remove);
                    readReplacements(garbage, replaced, objects);
                },
                this::fail);
    }

    /** @param replaced the first offsets by key, also of the objects whose footers are damaged */
    private void readReplacements(
            List<ObjectStore.Entry> garbage, Map<String, Long> replaced, List<ObjectEntry> objects) {
        if (replaced.isEmpty() || !continues()) {
            delete(garbage, Set.of());
            return;
        }
        Set<String> kept = new HashSet<>();
        Predicate<RangeSummary> replacements = Scope.holdingAny(new TreeSet<>(replaced.values()))
                .or(range -> objects.stream()
                        .anyMatch(old ->
                                Scope.between(old.baseOffset(), old.endOffset()).test(range)));
        // An object without a readable footer may end anywhere, and may become readable again.
        Set<String> described = objects.stream().map(ObjectEntry::key).collect(Collectors.toSet());
        long unknownFrom = replaced.entrySet().stream()
                .filter(old -> !described.contains(old.getKey()))
                .mapToLong(Map.Entry::getValue)
                .min()
                .orElse(Long.MAX_VALUE);
        var scope = new Scope(
                replacements.or(Scope.between(unknownFrom, Long.MAX_VALUE)),
                replacements,
                object -> kept.add(object.key()));
        check = tier.audit().check(scope, outcome -> {
            if (outcome.failure() != null) {
                fail(outcome.failure());
            } else {
                delete(garbage, outcome.damage().isEmpty() ? kept : replaced.keySet());
            }
        });
    }

    private void delete(List<ObjectStore.Entry> garbage, Set<String> kept) {
        if (continues()) {
            List<ObjectStore.Entry> deleted = garbage.stream()
                    .filter(entry -> !kept.contains(entry.key()))
                    .toList();
            StoreCalls.await(context.delete(tier.topic(), deleted), tier.loop(), this::onDeleted, this::fail);
        }
    }

    private void onDeleted(Optional<ObjectStoreException> refused) {
        refusal = refused.orElse(refusal);
        listNext();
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
        check.cancel();
    }
}
