package io.odradek.broker.share.rules;

import io.odradek.broker.coordinator.runtime.StepTime;
import io.odradek.broker.coordinator.share.DeliveryStatus;
import io.odradek.broker.coordinator.share.DeliveryStatus.State;
import io.odradek.broker.coordinator.share.OffsetSpan;
import io.odradek.broker.coordinator.share.OffsetSpanMap;
import io.odradek.broker.coordinator.share.ShareState;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The delivery states and acquisition locks of one share partition's records, on its leader or on a standby. Pure;
 * confined to its share partition.
 *
 * <p>A scanned record is <i>delayed</i> until its delivery time, then <i>available</i>, then <i>locked</i> by a member,
 * and finally done. An offset below {@link #scannedOffset} that is in none of the collections is done.
 *
 * <p>Locks exist only in memory; everything else is persisted. A released or rejected record is <i>persisting</i> until
 * the share coordinator has stored that change, and only then becomes available again or <i>pending a dead-letter
 * record</i>. A later leader therefore never counts fewer deliveries, or delivers a record that was dead-lettered.
 */
public final class InFlightRecords {
    /** Available records with gaps of at most this many offsets are read from the log as one range. */
    private static final int MAX_GAP = 8;

    private record Lock(String member, long endsMs, int count) {}

    /** The state loaded from the coordinator for offsets that are not yet scanned, in order. */
    private final ArrayDeque<OffsetSpan<DeliveryStatus>> storedAhead;

    /** Later state changes, received as a standby, for offsets that were not yet available here. */
    private final OffsetSpanMap<DeliveryStatus> standbyUpdates = new OffsetSpanMap<>();

    private final DelayedRecords delayed = new DelayedRecords();

    /** The values of these two are the delivery counts so far. */
    private final OffsetSpanMap<Integer> available = new OffsetSpanMap<>();

    private final OffsetSpanMap<Integer> pendingDeadLetters = new OffsetSpanMap<>();
    private final OffsetSpanMap<Lock> locked = new OffsetSpanMap<>();
    private final OffsetSpanMap<DeliveryStatus> persisting = new OffsetSpanMap<>();
    private final OffsetSpanMap<DeliveryStatus> unwritten = new OffsetSpanMap<>();
    private final VisibilityRescan rescan = new VisibilityRescan(this::nextUnfinished);
    private RecordVisibility visibility = RecordVisibility.ALL;
    private long scannedOffset;
    private long writtenStart;
    private long lockEndsMs = Long.MAX_VALUE;

    /**
     * The delivery time of the record at {@link #scannedOffset}, while the limit on delayed records blocks the scan.
     */
    private long blockedUntilMs = Long.MAX_VALUE;

    /**
     * @param start the start offset if {@code stored} has none
     */
    public InFlightRecords(ShareState stored, long start) {
        writtenStart = stored.startOffset();
        scannedOffset = writtenStart == ShareState.UNINITIALIZED ? start : writtenStart;
        storedAhead = new ArrayDeque<>(stored.records());
        skipDone();
    }

    // Standby.

    /** Creates an instance that learns the state only through {@link #follow}. */
    public static InFlightRecords forStandby(long start) {
        return new InFlightRecords(new ShareState(0, 0, start, List.of()), start);
    }

    /**
     * Applies the changes that another broker has persisted as leader.
     *
     * @param changes the current state of at least the records that have changed
     * @return false if the changes do not follow the state known here
     */
    public boolean follow(ShareState changes, long wallMs) {
        if (changes.startOffset() < writtenStart) {
            return false;
        }
        takeDue(wallMs);
        writtenStart = changes.startOffset();
        onLogStart(writtenStart);
        pendingDeadLetters.removeBelow(writtenStart);
        standbyUpdates.removeBelow(writtenStart);
        unwritten.removeBelow(writtenStart);
        for (OffsetSpan<DeliveryStatus> span : changes.records()) {
            standbyUpdates.put(span.first(), span.last(), span.value());
            available.within(span.first(), span.last()).forEach(local -> makeAvailable(local.first(), local.last()));
            if (span.value().state() != State.AVAILABLE) {
                unwritten.remove(span.first(), span.last());
                pendingDeadLetters.remove(span.first(), span.last());
            }
            if (span.value().state() == State.ARCHIVING) {
                pendingDeadLetters.put(span.first(), span.last(), span.value().count());
            }
        }
        return true;
    }

    /** Whether it has scanned all records that have a pending dead-letter record. */
    public boolean canLead() {
        return pendingDeadLetters.from(scannedOffset) == null;
    }

    /** Makes scanned, due records available, unless a standby update gives them another state. */
    private void makeAvailable(long first, long last) {
        available.put(first, last, 0);
        if (!standbyUpdates.isEmpty()) {
            applyStandbyUpdates(first, last);
        }
        dropHidden(first, last);
    }

    private void applyStandbyUpdates(long first, long last) {
        for (OffsetSpan<DeliveryStatus> known : standbyUpdates.within(first, last)) {
            if (known.value().state() == State.AVAILABLE) {
                available.put(known.first(), known.last(), known.value().count());
            } else {
                available.remove(known.first(), known.last());
            }
        }
        standbyUpdates.remove(first, last);
    }

    // Scanning the log.

    /** The first offset that has not been scanned. */
    public long scannedOffset() {
        return scannedOffset;
    }

    /** The offset at which the next scan starts. */
    public long scanFrom() {
        return Math.min(rescan.position(), scannedOffset);
    }

    /**
     * Sets the visibility for later scans. If it has changed, unfinished records are rescanned before they are
     * delivered.
     */
    public void visibility(RecordVisibility current) {
        if (!current.equals(visibility)) {
            visibility = current;
            rescan.restart();
        }
    }

    private long nextUnfinished(long offset) {
        long next = delayed.firstFrom(offset);
        for (OffsetSpanMap<?> records : List.of(available, locked, persisting)) {
            @Nullable OffsetSpan<?> span = records.from(offset);
            if (span != null) {
                next = Math.min(next, Math.max(offset, span.first()));
            }
        }
        return next;
    }

    /** For records that have just become available: a rescan may have found them aborted meanwhile. */
    private void dropHidden(long first, long last) {
        rescan.hiddenWithin(first, last).forEach(hidden -> markDeleted(hidden.first(), hidden.last()));
    }

    /** Whether more of the log should be scanned. */
    public boolean needsScan(ShareGroupConfig rules) {
        return rescan.isRunning() || (available.offsets() < rules.maxLocks() && blockedUntilMs == Long.MAX_VALUE);
    }

    /**
     * @param delayCapacity how many more entries of delayed records may be added
     */
    public void applyScan(ReadAheadResult scan, long wallMs, int delayCapacity) {
        if (rescan.isRunning()) {
            rescan.advance(scan).forEach(hidden -> markDeleted(hidden.first(), hidden.last()));
            return;
        }
        long delayedMax = (long) delayed.size() + delayCapacity;
        for (OffsetSpan<Long> records : scan.records()) {
            skipTo(records.first());
            while (scannedOffset <= records.last()) {
                @Nullable OffsetSpan<DeliveryStatus> known = nextKnown();
                if (known != null && known.first() <= scannedOffset) {
                    resume(Math.min(known.last(), records.last()), known.value());
                    continue;
                }
                long last = known == null ? records.last() : Math.min(known.first() - 1, records.last());
                if (records.value() <= wallMs) {
                    makeAvailable(scannedOffset, last);
                } else if (delayed.size() < delayedMax) {
                    delayed.add(scannedOffset, last, records.value());
                } else {
                    blockedUntilMs = records.value();
                    return;
                }
                scannedOffset = last + 1;
            }
        }
        skipTo(scan.next());
        skipDone();
    }

    private void resume(long last, DeliveryStatus known) {
        switch (known.state()) {
            case AVAILABLE -> available.put(scannedOffset, last, known.count());
            case ARCHIVING -> pendingDeadLetters.put(scannedOffset, last, known.count());
            case DONE -> {}
        }
        scannedOffset = last + 1;
    }

    /** Advances the scan to {@code offset}; there is nothing to deliver below it. */
    private void skipTo(long offset) {
        if (scannedOffset < offset) {
            // A dead-letter record is still required if the original was deleted.
            unwritten.put(scannedOffset, offset - 1, DeliveryStatus.DONE);
            pendingDeadLetters
                    .within(scannedOffset, offset - 1)
                    .forEach(pending -> unwritten.remove(pending.first(), pending.last()));
            for (OffsetSpan<DeliveryStatus> known = nextKnown();
                    known != null && scannedOffset < offset && known.first() < offset;
                    known = nextKnown()) {
                long first = Math.max(scannedOffset, known.first());
                long last = Math.min(offset - 1, known.last());
                if (known.value().state() != State.AVAILABLE) {
                    unwritten.remove(first, last);
                }
                if (known.value().state() == State.ARCHIVING) {
                    pendingDeadLetters.put(first, last, known.value().count());
                }
                scannedOffset = last + 1;
            }
            scannedOffset = offset;
        }
    }

    private void skipDone() {
        @Nullable OffsetSpan<DeliveryStatus> next = nextKnown();
        if (next != null && next.first() <= scannedOffset && next.value().equals(DeliveryStatus.DONE)) {
            scannedOffset = next.last() + 1;
        }
    }

    /** The stored state of the next offset to scan, or else of the first one after it; null if there is none. */
    private @Nullable OffsetSpan<DeliveryStatus> nextKnown() {
        while (!storedAhead.isEmpty() && storedAhead.element().last() < scannedOffset) {
            storedAhead.remove();
        }
        return storedAhead.peek();
    }

    /** The log now starts at {@code offset}. Members may still acknowledge records that they have acquired. */
    public void onLogStart(long offset) {
        available.removeBelow(offset);
        delayed.removeBelow(offset);
        rescan.forgetBelow(offset);
        if (scannedOffset < offset) {
            blockedUntilMs = Long.MAX_VALUE;
            skipTo(offset);
            skipDone();
        }
    }

    /** Marks available records as done because the log no longer has them. */
    public void markDeleted(long first, long last) {
        for (OffsetSpan<Integer> span : available.within(first, last)) {
            unwritten.put(span.first(), span.last(), DeliveryStatus.DONE);
        }
        available.remove(first, last);
    }

    // Acquiring and acknowledging.

    /** How many more records the lock limit allows to be acquired now; 0 if none is deliverable. */
    public int acquirableCount(ShareGroupConfig rules) {
        long inUse = locked.offsets() + persisting.offsets() + pendingDeadLetters.offsets();
        return available.firstOr(Long.MAX_VALUE) >= rescan.position() ? 0 : (int) Math.max(0, rules.maxLocks() - inUse);
    }

    /**
     * The next range of nearby available records from {@code from} on, at most {@code maxRecords}; null if there are
     * none. Its value is true for a single record on its last delivery attempt, which is delivered alone so that a
     * poison record does not exhaust its neighbours' attempts.
     */
    public @Nullable OffsetSpan<Boolean> next(long from, int maxRecords, ShareGroupConfig rules) {
        @Nullable OffsetSpan<Integer> span = available.from(from);
        if (span == null || Math.max(from, span.first()) >= rescan.position()) {
            return null;
        }
        long first = Math.max(from, span.first());
        if (isNearDeliveryLimit(span.value(), rules)) {
            return new OffsetSpan<>(first, first, true);
        }
        long last = first - 1;
        long remaining = maxRecords;
        while (span != null
                && remaining > 0
                && span.first() <= last + 1 + MAX_GAP
                && !isNearDeliveryLimit(span.value(), rules)) {
            long begins = Math.max(first, span.first());
            last = Math.min(span.last(), begins + remaining - 1);
            remaining -= last - begins + 1;
            span = available.from(last + 1);
        }
        return new OffsetSpan<>(first, Math.min(last, rescan.position() - 1), false);
    }

    private static boolean isNearDeliveryLimit(int deliveries, ShareGroupConfig rules) {
        return deliveries >= Math.max(2, rules.deliveryLimit() - 1);
    }

    /**
     * Locks up to {@code maxRecords} available records from {@code first} to {@code last}, and returns them with their
     * delivery counts.
     */
    public List<OffsetSpan<Integer>> acquire(
            String member, long first, long last, int maxRecords, ShareGroupConfig rules, long nowMs) {
        List<OffsetSpan<Integer>> acquired = new ArrayList<>(1);
        long remaining = maxRecords;
        for (OffsetSpan<Integer> span : available.within(first, Math.min(last, rescan.position() - 1))) {
            if (remaining == 0 || (span.first() > first && isNearDeliveryLimit(span.value(), rules))) {
                break;
            }
            long to = Math.min(span.last(), span.first() + remaining - 1);
            available.remove(span.first(), to);
            lock(span.first(), to, new Lock(member, nowMs + rules.lockMs(), span.value() + 1));
            acquired.add(new OffsetSpan<>(span.first(), to, span.value() + 1));
            remaining -= to - span.first() + 1;
        }
        return acquired;
    }

    private void lock(long first, long last, Lock lock) {
        locked.put(first, last, lock);
        lockEndsMs = Math.min(lockEndsMs, lock.endsMs);
    }

    /** Undoes an acquisition whose records could not be sent, so that it does not count as a delivery. */
    public void undoAcquire(String member, List<OffsetSpan<Integer>> acquired) {
        for (OffsetSpan<Integer> span : acquired) {
            for (OffsetSpan<Lock> lock : locked.within(span.first(), span.last())) {
                if (lock.value().member.equals(member) && lock.value().count == span.value()) {
                    locked.remove(lock.first(), lock.last());
                    available.put(lock.first(), lock.last(), span.value() - 1);
                    dropHidden(lock.first(), lock.last());
                }
            }
        }
    }

    /** Applies all acknowledgements or none: returns false unless the member holds the lock on every record. */
    public boolean acknowledge(
            String member,
            List<OffsetSpan<Acknowledgement.Type>> acknowledgements,
            ShareGroupConfig rules,
            long nowMs) {
        if (!acknowledgements.stream().allMatch(span -> holds(member, span))) {
            return false;
        }
        for (OffsetSpan<Acknowledgement.Type> span : acknowledgements) {
            for (OffsetSpan<Lock> lock : locked.within(span.first(), span.last())) {
                switch (span.value()) {
                    case GAP, ACCEPT -> unlock(lock, DeliveryStatus.DONE);
                    case RELEASE -> release(lock, rules);
                    case REJECT -> archive(lock, rules);
                    case RENEW ->
                        lock(lock.first(), lock.last(), new Lock(member, nowMs + rules.lockMs(), lock.value().count));
                }
            }
        }
        return true;
    }

    private boolean holds(String member, OffsetSpan<?> records) {
        long own = 0;
        for (OffsetSpan<Lock> lock : locked.within(records.first(), records.last())) {
            own += lock.value().member.equals(member) ? lock.size() : 0;
        }
        return own == records.size();
    }

    public void releaseAll(String member, ShareGroupConfig rules) {
        for (OffsetSpan<Lock> lock : locked.all()) {
            if (lock.value().member.equals(member)) {
                release(lock, rules);
            }
        }
    }

    private void release(OffsetSpan<Lock> lock, ShareGroupConfig rules) {
        if (lock.value().count >= rules.deliveryLimit()) {
            archive(lock, rules);
        } else {
            unlock(lock, new DeliveryStatus(State.AVAILABLE, lock.value().count));
        }
    }

    private void archive(OffsetSpan<Lock> lock, ShareGroupConfig rules) {
        unlock(
                lock,
                rules.deadLetterTopic().isEmpty()
                        ? DeliveryStatus.DONE
                        : new DeliveryStatus(State.ARCHIVING, lock.value().count));
    }

    private void unlock(OffsetSpan<Lock> lock, DeliveryStatus next) {
        locked.remove(lock.first(), lock.last());
        unwritten.put(lock.first(), lock.last(), next);
        if (next.state() != State.DONE) {
            persisting.put(lock.first(), lock.last(), next);
        }
    }

    // Timers.

    /** Expires locks and makes due records available. Returns the number of records whose lock expired. */
    public long advance(StepTime now, ShareGroupConfig rules) {
        takeDue(now.wallMs());
        long expired = 0;
        if (lockEndsMs <= now.monotonicMs()) {
            lockEndsMs = Long.MAX_VALUE;
            for (OffsetSpan<Lock> lock : locked.all()) {
                if (lock.value().endsMs <= now.monotonicMs()) {
                    release(lock, rules);
                    expired += lock.size();
                } else {
                    lockEndsMs = Math.min(lockEndsMs, lock.value().endsMs);
                }
            }
        }
        return expired;
    }

    private void takeDue(long wallMs) {
        delayed.takeDue(wallMs, due -> makeAvailable(due.first(), due.last()));
        if (blockedUntilMs <= wallMs) {
            blockedUntilMs = Long.MAX_VALUE;
        }
    }

    /** Resumes scanning because there may be capacity for more delayed records. */
    public void unblock() {
        blockedUntilMs = Long.MAX_VALUE;
    }

    public boolean isBlocked() {
        return blockedUntilMs != Long.MAX_VALUE;
    }

    /** The milliseconds until {@link #advance} may have work; {@link Long#MAX_VALUE} for never. */
    public long idleMs(StepTime now) {
        long dueMs = Math.min(delayed.nextMs(), blockedUntilMs);
        return Math.min(
                lockEndsMs == Long.MAX_VALUE ? Long.MAX_VALUE : lockEndsMs - now.monotonicMs(),
                dueMs == Long.MAX_VALUE ? Long.MAX_VALUE : dueMs - now.wallMs());
    }

    // Persistence.

    /** The share partition start offset: all records below it are done. */
    public long start() {
        return delayed.firstOr(
                available.firstOr(locked.firstOr(persisting.firstOr(pendingDeadLetters.firstOr(scannedOffset)))));
    }

    public boolean hasChanges() {
        return !unwritten.isEmpty() || start() > writtenStart;
    }

    /** Removes and returns the unpersisted changes. The caller must retry writing them until they are stored. */
    public ShareState takeChanges(int stateEpoch, int leaderEpoch) {
        writtenStart = start();
        unwritten.removeBelow(writtenStart);
        standbyUpdates.removeBelow(writtenStart);
        rescan.forgetBelow(writtenStart);
        ShareState changes = new ShareState(stateEpoch, leaderEpoch, writtenStart, unwritten.all());
        unwritten.clear();
        return changes;
    }

    public void written(ShareState changes) {
        for (OffsetSpan<DeliveryStatus> span : changes.records()) {
            DeliveryStatus now = span.value();
            if (now.state() != State.DONE) {
                persisting.remove(span.first(), span.last());
                (now.state() == State.AVAILABLE ? available : pendingDeadLetters)
                        .put(span.first(), span.last(), now.count());
                dropHidden(span.first(), span.last());
            }
        }
    }

    // Dead-letter records.

    /** The first records, at most {@code maxRecords}, that need a dead-letter record, with their delivery counts. */
    public List<OffsetSpan<Integer>> pendingDeadLetters(int maxRecords) {
        List<OffsetSpan<Integer>> pending = new ArrayList<>();
        long remaining = maxRecords;
        for (OffsetSpan<Integer> span = pendingDeadLetters.from(0);
                span != null && remaining > 0;
                span = pendingDeadLetters.from(span.last() + 1)) {
            pending.add(
                    new OffsetSpan<>(span.first(), Math.min(span.last(), span.first() + remaining - 1), span.value()));
            remaining -= pending.getLast().size();
        }
        return pending;
    }

    public boolean hasPendingDeadLetters() {
        return !pendingDeadLetters.isEmpty();
    }

    public void deadLettersWritten(List<OffsetSpan<Integer>> written) {
        for (OffsetSpan<Integer> span : written) {
            pendingDeadLetters.remove(span.first(), span.last());
            unwritten.put(span.first(), span.last(), DeliveryStatus.DONE);
        }
    }

    // Statistics.

    /** Whether it can be discarded without losing state or pending work. */
    public boolean isIdle() {
        return locked.isEmpty() && persisting.isEmpty() && pendingDeadLetters.isEmpty() && !hasChanges();
    }

    public long availableRecords() {
        return available.offsets();
    }

    public long lockedRecords() {
        return locked.offsets();
    }

    public long pendingDeadLetterCount() {
        return pendingDeadLetters.offsets();
    }

    /** The number of entries of delayed records. */
    public int delayedTimes() {
        return delayed.size();
    }
}
