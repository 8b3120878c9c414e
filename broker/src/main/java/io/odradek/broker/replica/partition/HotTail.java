package io.odradek.broker.replica.partition;

import java.util.ArrayDeque;

/**
 * From which offset on a log was written lately, so that reads find it in the page cache. What was
 * there when the process started counts as cold. Confined to its shard.
 */
final class HotTail {
    private static final int STEP_BYTES = 1 << 20;

    /** Where a step of the log begins, and {@link RecentWrites#written} when it did. */
    private record Step(long offset, long written) {}

    private final RecentWrites writes;
    private final ArrayDeque<Step> steps = new ArrayDeque<>(1);
    private long bytesInStep;

    HotTail(RecentWrites writes) {
        this.writes = writes;
    }

    /** So many bytes were appended; the log ended at {@code endBefore}. */
    void grew(long endBefore, int bytes) {
        // A step is as old as its beginning, so that of a slow log must not last.
        if (steps.isEmpty()
                || bytesInStep >= STEP_BYTES
                || writes.isAging(steps.getLast().written())) {
            forgetOld();
            steps.add(new Step(endBefore, writes.written()));
            bytesInStep = 0;
        }
        bytesInStep += bytes;
        writes.wrote(bytes);
    }

    boolean isCold(long offset) {
        forgetOld();
        return steps.isEmpty() || offset < steps.getFirst().offset();
    }

    private void forgetOld() {
        while (!steps.isEmpty() && !writes.holds(steps.getFirst().written())) {
            steps.remove();
        }
    }
}
