package io.odradek.log.remote.rewrite;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.odradek.common.objectstore.ObjectStore;
import io.odradek.log.clean.CleanPlan;
import io.odradek.log.clean.CompactionLimits;
import io.odradek.log.clean.OffsetMap;
import io.odradek.log.clean.ProducerTail;
import io.odradek.log.clean.RangeCleaner;
import io.odradek.log.remote.LoadedObject;
import io.odradek.log.remote.ObjectEntry;
import io.odradek.log.remote.RemoteLog;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * One compaction of a remote log, in steps that read one object each: first the dirty objects, for their keys, and then
 * all objects from the log's start. An object that would not change is not rewritten, unless it is small and follows
 * one that is. Only one {@link #next} may be in flight; after a failure of the store it can be called again.
 *
 * <p>Objects are replaced oldest first, and <b>each rewrite must be committed before the next step</b>, or the
 * compaction abandoned. A tombstone therefore never gets a delete horizon, or is removed, before the values that it
 * deletes are gone, and each commit can advance the first dirty offset.
 */
public final class RemoteCleaning {

    /** These bound the work that one commit saves. */
    private static final int SOURCES_MAX = 1024;

    private static final int SOURCE_BYTES_FACTOR = 16;

    /** An unchanged object of up to this fraction (1/n) of the object size costs less to copy than a further commit. */
    private static final int SMALL_DIVISOR = 16;

    /**
     * The result of {@link #next}.
     *
     * @param bytes how much was read
     * @param rewrite what is to be committed now
     * @param cleanedTo the first dirty offset once that is committed, unless the head's is higher. Valid if there is a
     *     rewrite, or it is the last step
     */
    public record Step(long bytes, @Nullable Rewrite rewrite, long cleanedTo, boolean last) {}

    private final ObjectStore store;
    private final CleanPlan.Clean plan;
    private final MergeRules merging;
    private final RangeCleaner cleaner;
    private boolean scanning;
    private long cursor;
    private @Nullable Rewrite group;

    /** @param map must be empty */
    public RemoteCleaning(
            ObjectStore store,
            CleanPlan.Clean plan,
            OffsetMap map,
            CompactionLimits limits,
            ProducerTail producers,
            long deleteRetentionMs,
            MergeRules merging) {
        this.store = store;
        this.plan = plan;
        this.merging = merging;
        this.cleaner = new RangeCleaner(plan, map, limits, producers, deleteRetentionMs);
        this.scanning = plan.from() < plan.to();
        this.cursor = scanning ? plan.from() : 0;
    }

    /** @param log as of the latest head, so that no step needs a manifest page that has been deleted since */
    public CompletableFuture<Step> next(RemoteLog log) {
        if (!scanning && isStalled()) {
            return completedFuture(new Step(0, null, 0, true));
        }
        long end = scanning ? plan.to() : to();
        return log.objects(cursor, range -> cursor < end && range.baseOffset() < end)
                .next()
                .thenCompose(found -> found.isEmpty()
                        ? completedFuture(scanning ? endScan(0) : new Step(0, group, to(), true))
                        : LoadedObject.load(store, log, found.get())
                                .thenApplyAsync(object -> scanning ? scan(object) : clean(object), log.executor()));
    }

    private Step scan(LoadedObject object) {
        cursor = object.entry().endOffset();
        long bytes = object.entry().size();
        return cleaner.scan(object.blocks(), object.footer().aborted())
                ? new Step(bytes, null, 0, false)
                : endScan(bytes);
    }

    private Step endScan(long bytes) {
        scanning = false;
        cursor = 0;
        return new Step(bytes, null, 0, false);
    }

    private Step clean(LoadedObject object) {
        cursor = object.entry().endOffset();
        RangeCleaner.Cleaned cleaned =
                cleaner.clean(object.blocks(), object.footer().aborted());
        @Nullable Rewrite complete = null;
        if (group != null && !fits(group, object.entry(), cleaned)) {
            complete = group;
            group = null;
        }
        if (group == null && cleaned.changed()) {
            group = new Rewrite();
        }
        if (group != null) {
            group.add(object, cleaned.batches(), cleaned.placeholder());
        }
        return new Step(
                object.entry().size(), complete, complete == null ? 0 : Math.min(complete.endOffset(), to()), false);
    }

    private boolean fits(Rewrite rewrite, ObjectEntry next, RangeCleaner.Cleaned cleaned) {
        int bytes = cleaned.batches().remaining();
        return rewrite.endOffset() == next.baseOffset()
                && (cleaned.changed() || bytes <= merging.objectBytes() / SMALL_DIVISOR)
                && rewrite.bytes() + bytes <= merging.objectBytes()
                && rewrite.sourceCount() < SOURCES_MAX
                && rewrite.sourceBytes() < (long) SOURCE_BYTES_FACTOR * merging.objectBytes()
                && merging.inSameWindow(rewrite.firstSource(), next);
    }

    CleanPlan.Clean plan() {
        return plan;
    }

    /** The end of the compacted offsets, which the offset map or delayed records may lower. Final after the scan. */
    public long to() {
        return cleaner.to();
    }

    /** Whether the first dirty record is not due yet, so that nothing is compacted. */
    public boolean isStalled() {
        return plan.from() < plan.to() && to() <= plan.from();
    }

    long heldUntilMs() {
        return cleaner.heldUntilMs();
    }

    long lastWithheld() {
        return cleaner.lastWithheld();
    }

    public long recordsRemoved() {
        return cleaner.recordsRemoved();
    }

    /** The number of batches that could not be decompressed or parsed and were left unchanged. */
    public long unreadableBatches() {
        return cleaner.unreadable();
    }
}
