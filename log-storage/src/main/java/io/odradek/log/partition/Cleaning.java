package io.odradek.log.partition;

import io.odradek.log.clean.CleanPlan;
import io.odradek.log.clean.CleanRules;
import io.odradek.log.clean.CleanWork;
import io.odradek.log.clean.CompactionLimits;
import io.odradek.log.clean.KeyScan;
import io.odradek.log.clean.OffsetMap;
import io.odradek.log.clean.SourceFile;
import io.odradek.log.io.Invariants;
import io.odradek.log.segment.Segment;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One compaction of one log, run in steps. Confined to the log's event loop. Each step that {@link #next} returns runs
 * on an I/O thread and is handed back through {@link #done}; it only reads sealed segments and writes copies, and never
 * touches the log's in-memory state. The copies are then swapped in on the event loop ({@link SegmentSwap}), unless the
 * log was truncated or reset meanwhile.
 *
 * <p>Segments are swapped oldest first, so that a tombstone is never removed before the records that it deletes.
 */
public final class Cleaning {

    /** The state of the compaction. */
    public enum State {
        RUNNING,
        /** The planned range was compacted, or as much of it as the offset map allowed. */
        DONE,
        /** The log was truncated or closed meanwhile. Segments that were not swapped yet are unchanged. */
        VOID,
        /** See {@link #failure}. The log remains usable. */
        FAILED
    }

    private enum Phase {
        SCAN,
        COPY,
        ANNOUNCE,
        SWAP,
        SETTLE,
        CLEANUP
    }

    /** Segments that are merged into one. */
    private record Group(List<Long> bases, long end) {}

    private final LogState parts;
    private final CleanPlan.Clean plan;
    private final CleanRules rules;
    private final CompactionLimits limits;
    private final KeyScan keys;
    private final CleanWork work;
    private final long truncations;
    private Phase phase = Phase.SCAN;
    private State state = State.RUNNING;
    private State finalState = State.DONE;
    private long cursor;
    private @Nullable Group group;
    private @Nullable SegmentSwap announced;
    private @Nullable CleaningStep running;
    private @Nullable Exception failure;
    private volatile boolean cancelled;

    Cleaning(LogState parts, CleanPlan.Clean plan, CleanRules rules, OffsetMap map, long nowMs) {
        this.parts = parts;
        this.plan = plan;
        this.rules = rules;
        this.truncations = parts.truncation.count();
        this.cursor = plan.from();
        this.limits = parts.gate().limits(parts, rules, nowMs);
        this.keys = new KeyScan(plan, map, limits);
        this.work = new CleanWork(parts.disk, parts.directory, interval(), keys, parts.producers.tail(), rules, nowMs);
    }

    private int interval() {
        return parts.config.indexIntervalBytes();
    }

    /**
     * Returns the next step, or null if there is none; {@link #state} then gives the outcome.
     *
     * @throws LogException if the log itself has failed
     */
    public @Nullable CleaningStep next() throws LogException {
        Invariants.check(running == null, "a compaction step is still running: " + parts.directory);
        if (state != State.RUNNING) {
            return null;
        }
        boolean stopped = cancelled || parts.truncation.count() != truncations || !parts.health.isUsable();
        if (stopped && phase != Phase.CLEANUP) {
            beginCleanup(State.VOID);
        }
        try {
            running = step();
        } catch (LogException e) {
            throw e;
        } catch (IOException e) {
            failed(e);
            running = new CleaningStep(this::cleanUp);
        }
        parts.segments.keepLoaded(false);
        if (running == null) {
            state = finalState;
        }
        return running;
    }

    private @Nullable CleaningStep step() throws IOException {
        return switch (phase) {
            case SCAN -> scan();
            case COPY -> copy();
            case ANNOUNCE -> announce();
            case SWAP -> swapSegments();
            case SETTLE -> throw new IllegalStateException("The SETTLE phase must be ended by its own step");
            case CLEANUP -> finalState == State.DONE ? null : new CleaningStep(this::cleanUp);
        };
    }

    private CleaningStep step(CleaningStep.Work task) {
        return new CleaningStep(() -> {
            parts.writes.drain();
            return task.run();
        });
    }

    /** Completes a step that {@link #next} returned and that has run. */
    public void done(CleaningStep step) throws LogException {
        Invariants.check(step == running, "the completed compaction step is not the running one");
        running = null;
        @Nullable Exception error = step.failure();
        switch (phase) {
            case SCAN, ANNOUNCE -> {
                if (error != null) {
                    failed(error);
                }
            }
            case COPY -> {
                if (error != null) {
                    failed(error);
                } else if (work.isGroupDone()) {
                    phase = work.isGroupChanged() ? Phase.ANNOUNCE : Phase.COPY;
                    group = phase == Phase.COPY ? null : group;
                }
            }
            case SWAP -> {
                if (error != null && announced != null && !announced.isAnnounced()) {
                    failed(error);
                } else {
                    requireDurable(error);
                }
            }
            case SETTLE -> {
                parts.swap = null;
                group = null;
                phase = Phase.COPY;
                requireDurable(error);
            }
            case CLEANUP -> {
                if (announced != null) {
                    parts.swap = null;
                    announced = null;
                    requireDurable(error);
                }
                state = finalState;
            }
        }
    }

    // ------------------------------------------------------------------ the passes

    private @Nullable CleaningStep scan() throws IOException {
        if (work.needsSource()) {
            int next = parts.segments.floor(cursor);
            if (work.scanEnded()
                    || cursor >= Math.min(keys.scanEnd(), parts.segments.end())
                    || parts.segments.baseOffset(0) >= plan.to()) {
                if (work.scanAgain()) {
                    cursor = plan.from();
                    return scan();
                }
                phase = Phase.COPY;
                cursor = parts.segments.baseOffset(0);
                return copy();
            }
            work.scan(source(Math.max(0, next)));
            cursor = parts.segments.endOffset(Math.max(0, next));
        }
        return step(work::runScan);
    }

    private @Nullable CleaningStep copy() throws IOException {
        if (group == null) {
            int first = firstFrom(cursor);
            boolean stalled = work.to() <= plan.from() && plan.from() < plan.to();
            if (stalled || parts.segments.baseOffset(first) >= work.to() || first == parts.segments.count() - 1) {
                parts.cleaned.advanceTo(work.to());
                if (plan.from() < plan.to()) {
                    parts.gate().scanned(work.to(), keys, limits);
                }
                if (!stalled) {
                    parts.gate().withheld(work.lastWithheld());
                }
                phase = Phase.CLEANUP;
                return null;
            }
            Group next = groupFrom(first);
            parts.segments.keepLoaded(true);
            for (int i = 0; i < next.bases.size(); i++) {
                // Open all segments first, so that a page cache miss aborts before any file is retained.
                var _ = parts.segments.get(first + i, interval());
            }
            OffsetGaps.allowBelow(parts, next.end); // Becomes durable together with the copy.
            List<SourceFile> sources = new ArrayList<>();
            for (int i = 0; i < next.bases.size(); i++) {
                sources.add(source(first + i));
            }
            work.copy(next.bases.getFirst(), sources);
            cursor = next.end;
            group = next;
            List<Long> snapshots = parts.snapshots.between(next.bases.getFirst(), next.end);
            return step(() -> {
                keepMarkersFor(snapshots);
                return work.runCopy();
            });
        }
        return step(work::runCopy);
    }

    /**
     * Recovery may start from any snapshot. A transaction that is open in it would stay open forever without its
     * marker.
     */
    private void keepMarkersFor(List<Long> snapshots) throws IOException {
        for (long offset : snapshots) {
            for (ProducerSnapshot.Producer producer : ProducerSnapshotFiles.read(parts.disk, parts.directory, offset)) {
                if (producer.transactionStart() >= 0) {
                    work.keepMarker(producer.producerId(), offset);
                }
            }
        }
    }

    /** Returns the first segment that starts at or above {@code offset}; retention may have deleted some. */
    private int firstFrom(long offset) {
        int i = Math.max(0, parts.segments.floor(offset));
        return parts.segments.baseOffset(i) < offset && i + 1 < parts.segments.count() ? i + 1 : i;
    }

    private Group groupFrom(int first) throws IOException {
        CleanPlan.Group size = new CleanPlan.Group(rules);
        List<Long> bases = new ArrayList<>();
        int i = first;
        while (i + 1 < parts.segments.count()
                && parts.segments.baseOffset(i) < work.to()
                && size.add(parts.segments.sealed(i, interval()))) {
            bases.add(parts.segments.baseOffset(i));
            i++;
        }
        return new Group(bases, parts.segments.baseOffset(i));
    }

    private SourceFile source(int i) throws IOException {
        Segment segment = parts.segments.get(i, interval());
        return new SourceFile(
                segment.path(),
                segment.sharedFile().retain(),
                segment.sizeInBytes(),
                parts.segments.baseOffset(i),
                parts.segments.endOffset(i));
    }

    // ------------------------------------------------------------------ the swap

    private CleaningStep announce() throws IOException {
        work.taken();
        Group copied = currentGroup();
        if (parts.segments.find(copied.bases, copied.end) < 0) {
            return skip(copied);
        }
        SegmentSwap swap = new SegmentSwap(parts.disk, parts.directory, copied.bases, copied.end);
        if (parts.marks != null) {
            parts.marks.deleteBelow(copied.end);
        }
        parts.swap = swap;
        announced = swap;
        phase = Phase.SWAP;
        return step(() -> {
            swap.announce();
            return 0;
        });
    }

    private CleaningStep swapSegments() throws IOException {
        Group copied = currentGroup();
        SegmentSwap swap = swap();
        int first = parts.segments.find(copied.bases, copied.end);
        if (first < 0) {
            swap.withdrawInOrder();
            parts.swap = null;
            return skip(copied);
        }
        announced = null;
        parts.health.change("swap the compacted segments of", () -> {
            parts.dirty.sealed.removeAll(parts.segments.replace(first, copied.bases.size()));
            swap.rename();
            parts.snapshots.deleteAt(mergedBaseOffsets(copied));
        });
        phase = Phase.SETTLE;
        return step(() -> {
            swap.settle();
            return 0;
        });
    }

    /**
     * Returns the base offsets of the segments that were merged into the first of their group, except that of the last
     * checkpoint.
     */
    private List<Long> mergedBaseOffsets(Group copied) {
        return copied.bases.stream()
                .skip(1)
                .filter(base -> base != parts.offsets.savedRecoveryPoint())
                .toList();
    }

    /** Discards a copy because retention has deleted some of its segments. The others still have to be compacted. */
    private CleaningStep skip(Group copied) {
        work.restartCopies();
        cursor = parts.segments.baseOffset(0);
        group = null;
        phase = Phase.COPY;
        long base = copied.bases.getFirst();
        @Nullable SegmentSwap committed = announced;
        announced = null;
        // It does not wait for the queue, which may need the space.
        return new CleaningStep(() -> {
            if (committed != null) {
                committed.withdraw();
            }
            return work.discard(base);
        });
    }

    private Group currentGroup() {
        if (group == null) {
            throw new IllegalStateException("No segment group was copied");
        }
        return group;
    }

    private SegmentSwap swap() {
        if (parts.swap == null) {
            throw new IllegalStateException("No segment swap was announced");
        }
        return parts.swap;
    }

    // ------------------------------------------------------------------ termination

    /** Requests cancellation: a running step ends early, and only one cleanup step follows. */
    public void cancel() {
        cancelled = true;
        work.cancel();
    }

    /** Releases its files without disk I/O. The log must be closed and no step may be running. */
    public void abandon() {
        Invariants.check(running == null, "a compaction step is still running: " + parts.directory);
        if (state == State.RUNNING) {
            state = State.VOID;
            try {
                work.close();
            } catch (IOException e) {
                failure = e;
            }
        }
    }

    private void beginCleanup(State end) {
        finalState = end;
        phase = Phase.CLEANUP;
    }

    private long cleanUp() throws IOException {
        work.close();
        if (announced != null) {
            announced.withdraw();
        }
        Group unfinished = group;
        return unfinished == null ? 0 : work.discard(unfinished.bases.getFirst());
    }

    private void failed(Exception e) {
        if (failure == null) {
            failure = e;
        }
        // A truncation may have removed bytes that a step was reading.
        beginCleanup(parts.truncation.count() == truncations ? State.FAILED : State.VOID);
    }

    /** A failed directory fsync fails the log, because it is then unknown which file names are durable. */
    private void requireDurable(@Nullable Exception error) throws LogException {
        if (error instanceof IOException e) {
            throw parts.health.failedMidway(e, "sync the directory of");
        }
        if (error instanceof RuntimeException e) {
            parts.health.interrupted(e, "swap the compacted segments of");
            throw e;
        }
    }

    public State state() {
        return state;
    }

    /** Returns the cause if the state is {@link State#FAILED}. */
    public @Nullable Exception failure() {
        return failure;
    }

    /** Returns where the next compaction starts, if this one is {@link State#DONE}. */
    public long cleanedTo() {
        return parts.cleaned.cleanedTo();
    }

    public long recordsRemoved() {
        return work.recordsRemoved();
    }

    /** Returns the number of batches that could not be decompressed or parsed and were left unchanged. */
    public long unreadableBatches() {
        return work.unreadable();
    }
}
