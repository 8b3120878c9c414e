package io.odradek.log.partition;

import io.odradek.log.clean.CompactionLimits;
import io.odradek.log.clean.CleanPlan;
import io.odradek.log.clean.CleanRules;
import io.odradek.log.clean.CleanWork;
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
 * One compaction of one log, in steps. Confined to the log's shard; what {@link #next} returns runs
 * on an I/O thread, comes back through {@link #done}, and never touches what the log remembers: it
 * reads sealed segments and writes copies. Only then, on the shard again, are segments exchanged
 * ({@link SegmentSwap}), oldest first, unless the log was truncated or restarted meanwhile.
 *
 * <p>Segments are exchanged oldest first so that no tombstone goes before what it is about.
 */
public final class Cleaning {

    /** What became of it. */
    public enum State {
        RUNNING,
        /** All that was planned, or as much as the memory allowed. */
        DONE,
        /** The log was truncated or closed meanwhile: what was not exchanged yet stays. */
        VOID,
        /** See {@link #failure}. The log goes on, as it was. */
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

    /** Segments that become one. */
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
        this.limits = parts.gate.limits(parts, rules, nowMs);
        this.keys = new KeyScan(plan, map, limits);
        this.work = new CleanWork(parts.disk, parts.directory, interval(), keys, parts.producers.tail(), rules, nowMs);
    }

    private int interval() {
        return parts.config.indexIntervalBytes();
    }

    /**
     * The next piece of work, or null when there is none: then {@link #state} tells the rest.
     *
     * @throws LogException when the log itself has failed
     */
    public @Nullable CleaningStep next() throws LogException {
        Invariants.check(running == null, "a cleaning step is under way: " + parts.directory);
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
            running = step(this::cleanUp);
        }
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
            case SETTLE -> throw new IllegalStateException("settled by its step");
            case CLEANUP -> finalState == State.DONE ? null : step(this::cleanUp);
        };
    }

    private static CleaningStep step(CleaningStep.Work work) {
        return new CleaningStep(work);
    }

    /** Takes a step back that {@link #next} gave and that has run. */
    public void done(CleaningStep step) throws LogException {
        Invariants.check(step == running, "a cleaning step that was not given out");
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
            case SWAP -> requireDurable(error);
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
                    parts.gate.scanned(work.to(), keys, limits);
                }
                if (!stalled) {
                    parts.gate.withheld(work.lastWithheld());
                }
                phase = Phase.CLEANUP;
                return null;
            }
            Group next = groupFrom(first);
            for (int i = 0; i < next.bases.size(); i++) {
                var _ = parts.segments.get(first + i, interval()); // A cold one ends this before any is held.
            }
            parts.gaps.allowBelow(next.end); // Durable with the copy.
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

    /** Recovery may start from any snapshot. A transaction that is open there would stay open for ever without its marker. */
    private void keepMarkersFor(List<Long> snapshots) throws IOException {
        for (long offset : snapshots) {
            for (ProducerSnapshot.Producer producer : ProducerSnapshotFiles.read(parts.disk, parts.directory, offset)) {
                if (producer.transactionStart() >= 0) {
                    work.keepMarker(producer.producerId(), offset);
                }
            }
        }
    }

    /** The first segment that begins at or above {@code offset}: retention may have taken some. */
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
        return new SourceFile(segment.path(), segment.sharedFile().retain(), segment.sizeInBytes());
    }

    // ------------------------------------------------------------------ the exchange

    private CleaningStep announce() throws IOException {
        work.taken();
        Group copied = currentGroup();
        if (parts.segments.find(copied.bases, copied.end) < 0) {
            return skip(copied);
        }
        SegmentSwap swap = new SegmentSwap(parts.disk, parts.directory, copied.bases, copied.end);
        parts.swap = swap;
        announced = swap;
        swap.announce();
        phase = Phase.SWAP;
        return step(() -> {
            parts.disk.syncDirectory(parts.directory);
            return 0;
        });
    }

    private CleaningStep swapSegments() throws IOException {
        Group copied = currentGroup();
        SegmentSwap swap = swap();
        int first = parts.segments.find(copied.bases, copied.end);
        if (first < 0) {
            swap.withdraw();
            announced = null;
            parts.swap = null;
            return skip(copied);
        }
        announced = null;
        try {
            swap.rename();
            parts.dirty.sealed.removeAll(parts.segments.replace(first, copied.bases.size()));
            parts.snapshots.deleteAt(mergedBaseOffsets(copied));
        } catch (IOException e) {
            throw parts.health.failedPermanently(e, "exchange segments of");
        }
        phase = Phase.SETTLE;
        return step(() -> {
            swap.settle();
            return 0;
        });
    }

    /** Where segments began that are in the first of their group now; the last checkpoint stays. */
    private List<Long> mergedBaseOffsets(Group copied) {
        return copied.bases.stream()
                .skip(1)
                .filter(base -> base != parts.offsets.savedRecoveryPoint())
                .toList();
    }

    /** Retention has deleted some of its segments, so the copy is of no use. The others still have to be compacted. */
    private CleaningStep skip(Group copied) {
        work.restartCopies();
        cursor = parts.segments.baseOffset(0);
        group = null;
        phase = Phase.COPY;
        long base = copied.bases.getFirst();
        return step(() -> work.discard(base));
    }

    private Group currentGroup() {
        if (group == null) {
            throw new IllegalStateException("no group was copied");
        }
        return group;
    }

    private SegmentSwap swap() {
        if (parts.swap == null) {
            throw new IllegalStateException("no swap was announced");
        }
        return parts.swap;
    }

    // ------------------------------------------------------------------ ends

    /** Stops it soon: steps given out end early, and there will be no more but a last one. */
    public void cancel() {
        cancelled = true;
        work.cancel();
    }

    /** Gives up its files without touching the disk: the log is closed, and no step is running. */
    public void abandon() {
        Invariants.check(running == null, "a cleaning step is under way: " + parts.directory);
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

    /** Which names the disk has must be known. */
    private void requireDurable(@Nullable Exception error) throws LogException {
        if (error instanceof IOException e) {
            throw parts.health.failedPermanently(e, "sync the directory of");
        }
        if (error instanceof RuntimeException e) {
            throw e;
        }
    }

    public State state() {
        return state;
    }

    /** Why it {@link State#FAILED}. */
    public @Nullable Exception failure() {
        return failure;
    }

    /** Where the next one begins, if this one is {@link State#DONE}. */
    public long cleanedTo() {
        return parts.cleaned.cleanedTo();
    }

    public long recordsRemoved() {
        return work.recordsRemoved();
    }

    /** Batches that do not unpack: they stay as they are. */
    public long unreadableBatches() {
        return work.unreadable();
    }
}
