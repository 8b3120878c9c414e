package io.odradek.broker.replica.schedule;

import io.odradek.log.shard.Shard;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Keeps an event loop's logs in one log directory within its {@link RecoveryBudget}: writes recovery marks for those with the most
 * unverified bytes, and delays appends while the disk does not keep up with that or with their tails. Each delayed append belongs to an
 * in-flight request or to one partition's fetch, which bounds their number. Confined to its event loop.
 */
public final class RecoveryMarkScheduler {
    /** Catches what triggers no call: a failed flush, a role change, or bytes that another event loop has freed. */
    private static final long REVIEW_NANOS = 100_000_000;

    /** The scheduler's view of a log. */
    public interface MarkableLog {
        long unverifiedBytes();

        int producerCount();

        /** Writes a recovery mark with the next flush, and starts that. */
        void mark();

        /** Whether a flush is in flight that writes the mark, or that it waits for. */
        boolean isMarking();

        /** Whether too many of its records wait to be written. */
        boolean isTailFull();
    }

    private final Shard shard;
    private final RecoveryBudget budget;

    /** The charges of the logs that count, without those in {@link #marking}. */
    private final Map<MarkableLog, Long> unmarked = new LinkedHashMap<>();

    private final Map<MarkableLog, Long> marking = new LinkedHashMap<>();
    private final Map<MarkableLog, List<Runnable>> delayed = new LinkedHashMap<>();
    private long unmarkedBytes;
    private boolean reviewScheduled;
    private boolean settleQueued;

    public RecoveryMarkScheduler(Shard shard, RecoveryBudget budget) {
        this.shard = shard;
        this.budget = budget;
    }

    /** Whether the log has enough unverified bytes to count. */
    public boolean counts(MarkableLog log) {
        return budget.charge(log.unverifiedBytes(), log.producerCount()) > 0;
    }

    /** The log was opened or appended to. */
    public void appended(MarkableLog log) {
        long charge = budget.charge(log.unverifiedBytes(), log.producerCount());
        if (charge > 0
                && recharge(log, charge)
                && marking.size() < budget.concurrentMarks()
                && budget.needsMark(unmarkedBytes)) {
            settleSoon();
        }
    }

    /** A flush of the log has completed. A checkpoint may have included a mark. */
    public void flushed(MarkableLog log) {
        if (marking.containsKey(log)) {
            settleSoon();
        } else if (!unmarked.isEmpty() && unmarked.containsKey(log)) {
            var _ = recharge(log, budget.charge(log.unverifiedBytes(), log.producerCount()));
        }
    }

    /** A tail has been written. */
    public void written() {
        if (!delayed.isEmpty()) {
            settleSoon();
        }
    }

    /** The log has gone offline. */
    public void forget(MarkableLog log) {
        var _ = recharge(log, 0);
        marking.remove(log);
    }

    /** Returns whether the charge has changed. */
    private boolean recharge(MarkableLog log, long charge) {
        boolean isMarking = marking.containsKey(log);
        Map<MarkableLog, Long> charges = isMarking ? marking : unmarked;
        long change = charge - charges.getOrDefault(log, 0L);
        if (change == 0) {
            return false;
        }
        if (charge == 0 && !isMarking) {
            charges.remove(log);
        } else {
            charges.put(log, charge);
        }
        unmarkedBytes += isMarking ? 0 : change;
        budget.add(change);
        return true;
    }

    /** Whether an append to the log must be {@link #delay delayed}. */
    public boolean mustDelay(MarkableLog log) {
        return (!delayed.isEmpty() && delayed.containsKey(log)) || isBlocked(log);
    }

    private boolean isBlocked(MarkableLog log) {
        return log.isTailFull() || (budget.isExhausted() && (unmarked.containsKey(log) || marking.containsKey(log)));
    }

    /** Runs {@code retry} later, in order for each log. It must check {@link #mustDelay} again. */
    public void delay(MarkableLog log, Runnable retry) {
        delayed.computeIfAbsent(log, _ -> new ArrayList<>()).add(retry);
        if (marking.isEmpty()) {
            settleSoon();
        }
        reviewLater();
    }

    /** In a task of its own, because it starts flushes and appends, from which it is called. */
    private void settleSoon() {
        if (!settleQueued) {
            settleQueued = true;
            shard.execute(() -> {
                settleQueued = false;
                settle(false);
            });
        }
    }

    private void settle(boolean retryAll) {
        for (MarkableLog log : List.copyOf(marking.keySet())) {
            if (!log.isMarking()) {
                forget(log);
                var _ = recharge(log, budget.charge(log.unverifiedBytes(), log.producerCount()));
            }
        }
        while (marking.size() < budget.concurrentMarks() && budget.needsMark(unmarkedBytes)) {
            markLargest();
        }
        for (MarkableLog log : List.copyOf(delayed.keySet())) {
            @Nullable List<Runnable> retries = retryAll || !isBlocked(log) ? delayed.remove(log) : null;
            if (retries != null) {
                retries.forEach(Runnable::run);
            }
        }
        reviewLater();
    }

    private void markLargest() {
        Map.Entry<MarkableLog, Long> largest =
                unmarked.entrySet().stream().max(Map.Entry.comparingByValue()).orElseThrow();
        MarkableLog log = largest.getKey();
        long charge = largest.getValue();
        unmarked.remove(log);
        unmarkedBytes -= charge;
        marking.put(log, charge);
        log.mark();
        if (!log.isMarking()) {
            // It cannot flush now, and counts again with its next append.
            forget(log);
        }
    }

    private void reviewLater() {
        if (!reviewScheduled && !(marking.isEmpty() && delayed.isEmpty())) {
            reviewScheduled = true;
            Shard.Timer _ = shard.schedule(
                    () -> {
                        reviewScheduled = false;
                        settle(true);
                    },
                    REVIEW_NANOS);
        }
    }
}
