package io.odradek.broker.coordinator.txn;

import io.odradek.broker.coordinator.runtime.CoordinatorEffects;
import io.odradek.broker.coordinator.runtime.CoordinatorTimers;
import io.odradek.broker.coordinator.runtime.ReplyTo;
import io.odradek.broker.coordinator.runtime.StepTime;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Holds back the markers of newly decided transactions while a backup or a mirror takes its cut, so that each transaction has either
 * all its markers or none. A hold ends by itself when its lease expires. Confined to its coordinator.
 */
final class MarkerHold {

    private static final long NONE = -1;

    private final ReplyTo<PendingMarkers> markers;
    private final CoordinatorTimers timers;
    private final List<PendingMarkers> held = new ArrayList<>(0);

    /** The transactional ids whose markers were sent before the hold, and are not all written. */
    private final Set<String> completing = new HashSet<>(0);

    private long backupId = NONE;
    private @Nullable ReplyTo<Boolean> drained;

    MarkerHold(ReplyTo<PendingMarkers> markers, CoordinatorTimers timers) {
        this.markers = markers;
        this.timers = timers;
    }

    /** Sends the markers once the decision is committed, or holds them. */
    void send(PendingMarkers order, CoordinatorEffects out) {
        if (backupId == NONE) {
            out.reply(markers, order);
        } else {
            held.add(order);
        }
    }

    /**
     * @param preparing the transactional ids that are decided but not complete
     * @param to receives true when they are all complete, or false if the hold ends first
     */
    void begin(
            long id, long leaseMs, Set<String> preparing, ReplyTo<Boolean> to, StepTime now, CoordinatorEffects out) {
        end(backupId, out);
        backupId = id;
        drained = to;
        completing.addAll(preparing);
        timers.set(this, now.monotonicMs() + leaseMs, (_, effects) -> end(id, effects));
        replyIfDrained(out);
    }

    boolean isActive() {
        return backupId != NONE;
    }

    void onComplete(String transactionalId, CoordinatorEffects out) {
        if (drained != null && completing.remove(transactionalId)) {
            replyIfDrained(out);
        }
    }

    private void replyIfDrained(CoordinatorEffects out) {
        if (drained != null && completing.isEmpty()) {
            out.reply(drained, true);
            drained = null;
        }
    }

    /** Returns whether that hold was still in effect. */
    boolean end(long id, CoordinatorEffects out) {
        if (id != backupId || id == NONE) {
            return false;
        }
        backupId = NONE;
        timers.cancel(this);
        completing.clear();
        held.forEach(order -> out.reply(markers, order));
        held.clear();
        if (drained != null) {
            out.reply(drained, false);
            drained = null;
        }
        return true;
    }
}
