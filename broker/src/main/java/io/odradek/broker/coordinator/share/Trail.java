package io.odradek.broker.coordinator.share;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/**
 * Where a share partition's state has changed lately. Confined to its coordinator.
 *
 * <p>A mark names a moment of the state: the epoch of its snapshot, and how many spans were replayed since. So it means
 * the same to every coordinator that replays the log.
 */
final class Trail {
    /** @param mark of the state after it */
    record Step(long mark, long first, long last) {}

    private final ArrayDeque<Step> steps = new ArrayDeque<>(0);
    private long mark;

    /** All steps after this mark are kept. */
    private long oldest;

    Trail(int snapshotEpoch) {
        restated(snapshotEpoch);
        oldest = mark;
    }

    /** The state was written anew as it is. */
    void restated(int snapshotEpoch) {
        mark = (long) snapshotEpoch << Integer.SIZE;
    }

    void add(long first, long last) {
        steps.add(new Step(++mark, first, last));
    }

    void keep(int most) {
        while (steps.size() > most) {
            oldest = steps.remove().mark;
        }
    }

    long mark() {
        return mark;
    }

    /** Empty if the trail does not go back so far. */
    Optional<List<Step>> since(long known) {
        if (known < 0 || known < oldest || known > mark) {
            return Optional.empty();
        }
        List<Step> later = new ArrayList<>();
        for (Iterator<Step> back = steps.descendingIterator(); back.hasNext(); ) {
            Step step = back.next();
            if (step.mark <= known) {
                break;
            }
            later.add(step);
        }
        return Optional.of(later);
    }
}
