package io.odradek.broker.queue.rules;

import io.odradek.broker.coordinator.runtime.Now;
import io.odradek.broker.coordinator.share.Delivery;
import io.odradek.broker.coordinator.share.Delivery.State;
import io.odradek.broker.coordinator.share.ShareState;
import io.odradek.broker.coordinator.share.Span;
import io.odradek.broker.coordinator.share.Spans;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The records of one share partition, on its leader or on a follower that stands by. Pure; confined to it.
 *
 * <pre>
 *  surveyed ─► delayed ─► available ─► held ─► done
 *                            ▲           │
 *                            └─ settling ◄┘ ─► letters ─► done
 * </pre>
 *
 * An offset below {@link #surveyed} is in one of these, and done if it is in none. Who holds a record is known here
 * alone. All else is written: a record that was released or given up <i>settles</i> until the coordinator has that, so
 * that no later leader counts fewer deliveries, or delivers what has a dead letter.
 */
public final class Ledger {
    /** Available records with no more offsets between them are read from the log in one piece. */
    private static final int NEAR = 8;

    private record Lock(String member, long endsMs, int count) {}

    /** What the coordinator knew of offsets that are not surveyed yet, in their order. */
    private final ArrayDeque<Span<Delivery>> ahead;

    /** What it has said later, while this stood by, of offsets that were not available here yet. */
    private final Spans<Delivery> heard = new Spans<>();

    private final DelayedRecords delayed = new DelayedRecords();

    /** These two with the number of deliveries so far. */
    private final Spans<Integer> available = new Spans<>();

    private final Spans<Integer> letters = new Spans<>();
    private final Spans<Lock> held = new Spans<>();
    private final Spans<Delivery> settling = new Spans<>();
    private final Spans<Delivery> unwritten = new Spans<>();
    private final Rescan rescan = new Rescan(this::nextUnfinished);
    private Visibility visibility = Visibility.ALL;
    private long surveyed;
    private long writtenStart;
    private long lockEndsMs = Long.MAX_VALUE;

    /** The time of the record at {@link #surveyed}, while there is no room to remember it. */
    private long blockedUntilMs = Long.MAX_VALUE;

    /** @param start where to begin if {@code kept} does not say */
    public Ledger(ShareState kept, long start) {
        writtenStart = kept.startOffset();
        surveyed = writtenStart == ShareState.UNBEGUN ? start : writtenStart;
        ahead = new ArrayDeque<>(kept.records());
        skipDone();
    }

    // ------------------------------------------------------------------ on a follower

    /** One that learns the state by {@link #follow} alone. */
    public static Ledger standingBy(long start) {
        return new Ledger(new ShareState(0, 0, start, List.of()), start);
    }

    /**
     * Takes in what another leader has had written.
     *
     * @param changes the present state of at least the records that have changed
     * @return false if that is not what comes after the state that this one knows
     */
    public boolean follow(ShareState changes, long wallMs) {
        if (changes.startOffset() < writtenStart) {
            return false;
        }
        takeDue(wallMs);
        writtenStart = changes.startOffset();
        logStarts(writtenStart);
        letters.removeBelow(writtenStart);
        heard.removeBelow(writtenStart);
        unwritten.removeBelow(writtenStart);
        for (Span<Delivery> span : changes.records()) {
            heard.put(span.first(), span.last(), span.value());
            available.within(span.first(), span.last()).forEach(here -> offer(here.first(), here.last()));
            if (span.value().state() != State.AVAILABLE) {
                unwritten.remove(span.first(), span.last());
                letters.remove(span.first(), span.last());
            }
            if (span.value().state() == State.ARCHIVING) {
                letters.put(span.first(), span.last(), span.value().count());
            }
        }
        return true;
    }

    /** Whether it has seen all the records in its log whose dead letters are owed. */
    public boolean canLead() {
        return letters.from(surveyed) == null;
    }

    /** The records are in the log and due: they are available, unless something else was heard of them. */
    private void offer(long first, long last) {
        available.put(first, last, 0);
        if (!heard.isEmpty()) {
            applyHeard(first, last);
        }
        dropHidden(first, last);
    }

    private void applyHeard(long first, long last) {
        for (Span<Delivery> known : heard.within(first, last)) {
            if (known.value().state() == State.AVAILABLE) {
                available.put(known.first(), known.last(), known.value().count());
            } else {
                available.remove(known.first(), known.last());
            }
        }
        heard.remove(first, last);
    }

    // ------------------------------------------------------------------ the log

    /** The first offset of which it is not known what the log has there. */
    public long surveyed() {
        return surveyed;
    }

    /** Where the next survey is to begin. */
    public long surveyFrom() {
        return Math.min(rescan.position(), surveyed);
    }

    /** What later surveys go by. If it differs from before, unfinished records are surveyed again before they are delivered. */
    public void visibility(Visibility current) {
        if (!current.equals(visibility)) {
            visibility = current;
            rescan.restart();
        }
    }

    private long nextUnfinished(long offset) {
        long next = delayed.firstFrom(offset);
        for (Spans<?> records : List.of(available, held, settling)) {
            @Nullable Span<?> span = records.from(offset);
            if (span != null) {
                next = Math.min(next, Math.max(offset, span.first()));
            }
        }
        return next;
    }

    /** For records that have just become available: a rescan may have found them aborted meanwhile. */
    private void dropHidden(long first, long last) {
        rescan.hiddenWithin(first, last).forEach(hidden -> vanished(hidden.first(), hidden.last()));
    }

    /** Whether more of the log should be looked at. */
    public boolean wantsSurvey(ShareRules rules) {
        return rescan.isRunning() || (available.offsets() < rules.locks() && blockedUntilMs == Long.MAX_VALUE);
    }

    /** @param delayRoom how many more times of delayed records may be remembered */
    public void learn(Survey survey, long wallMs, int delayRoom) {
        if (rescan.isRunning()) {
            rescan.advance(survey).forEach(hidden -> vanished(hidden.first(), hidden.last()));
            return;
        }
        long delayedMax = (long) delayed.size() + delayRoom;
        for (Span<Long> records : survey.records()) {
            passOver(records.first());
            while (surveyed <= records.last()) {
                @Nullable Span<Delivery> known = nextKnown();
                if (known != null && known.first() <= surveyed) {
                    resume(Math.min(known.last(), records.last()), known.value());
                    continue;
                }
                long last = known == null ? records.last() : Math.min(known.first() - 1, records.last());
                if (records.value() <= wallMs) {
                    offer(surveyed, last);
                } else if (delayed.size() < delayedMax) {
                    delayed.add(surveyed, last, records.value());
                } else {
                    blockedUntilMs = records.value();
                    return;
                }
                surveyed = last + 1;
            }
        }
        passOver(survey.next());
        skipDone();
    }

    private void resume(long last, Delivery known) {
        switch (known.state()) {
            case AVAILABLE -> available.put(surveyed, last, known.count());
            case ARCHIVING -> letters.put(surveyed, last, known.count());
            case DONE -> {}
        }
        surveyed = last + 1;
    }

    /** There is nothing to deliver below {@code offset}. */
    private void passOver(long offset) {
        if (surveyed < offset) {
            // A letter is owed even for a record that is gone.
            unwritten.put(surveyed, offset - 1, Delivery.DONE);
            letters.within(surveyed, offset - 1).forEach(owed -> unwritten.remove(owed.first(), owed.last()));
            for (Span<Delivery> known = nextKnown();
                    known != null && surveyed < offset && known.first() < offset;
                    known = nextKnown()) {
                long first = Math.max(surveyed, known.first());
                long last = Math.min(offset - 1, known.last());
                if (known.value().state() != State.AVAILABLE) {
                    unwritten.remove(first, last);
                }
                if (known.value().state() == State.ARCHIVING) {
                    letters.put(first, last, known.value().count());
                }
                surveyed = last + 1;
            }
            surveyed = offset;
        }
    }

    private void skipDone() {
        @Nullable Span<Delivery> next = nextKnown();
        if (next != null && next.first() <= surveyed && next.value().equals(Delivery.DONE)) {
            surveyed = next.last() + 1;
        }
    }

    /** What the coordinator knew of the offset that is to be surveyed, or else of the next; null if nothing. */
    private @Nullable Span<Delivery> nextKnown() {
        while (!ahead.isEmpty() && ahead.element().last() < surveyed) {
            ahead.remove();
        }
        return ahead.peek();
    }

    /** The log starts at {@code offset}. What members hold, they may still acknowledge. */
    public void logStarts(long offset) {
        available.removeBelow(offset);
        delayed.removeBelow(offset);
        rescan.forgetBelow(offset);
        if (surveyed < offset) {
            blockedUntilMs = Long.MAX_VALUE;
            passOver(offset);
            skipDone();
        }
    }

    /** The log has nothing any more where these records were. */
    public void vanished(long first, long last) {
        for (Span<Integer> span : available.within(first, last)) {
            unwritten.put(span.first(), span.last(), Delivery.DONE);
        }
        available.remove(first, last);
    }

    // ------------------------------------------------------------------ members

    /** How many records may be acquired now, if there are so many. */
    public int room(ShareRules rules) {
        long taken = held.offsets() + settling.offsets() + letters.offsets();
        return available.firstOr(Long.MAX_VALUE) >= rescan.position() ? 0 : (int) Math.max(0, rules.locks() - taken);
    }

    /**
     * The next available records from {@code from} on that lie near each other, at most {@code most}; null if there are
     * none. Its value says whether it is one record before its last delivery, which is to have it alone: else a record
     * that makes consumers crash takes its neighbours along.
     */
    public @Nullable Span<Boolean> next(long from, int most, ShareRules rules) {
        @Nullable Span<Integer> span = available.from(from);
        if (span == null || Math.max(from, span.first()) >= rescan.position()) {
            return null;
        }
        long first = Math.max(from, span.first());
        if (isSuspect(span.value(), rules)) {
            return new Span<>(first, first, true);
        }
        long last = first - 1;
        long left = most;
        while (span != null && left > 0 && span.first() <= last + 1 + NEAR && !isSuspect(span.value(), rules)) {
            long begins = Math.max(first, span.first());
            last = Math.min(span.last(), begins + left - 1);
            left -= last - begins + 1;
            span = available.from(last + 1);
        }
        return new Span<>(first, Math.min(last, rescan.position() - 1), false);
    }

    private static boolean isSuspect(int deliveries, ShareRules rules) {
        return deliveries >= Math.max(2, rules.deliveries() - 1);
    }

    /** Locks what is available from {@code first} to {@code last}, at most {@code most}; returns it with its delivery counts. */
    public List<Span<Integer>> acquire(String member, long first, long last, int most, ShareRules rules, long nowMs) {
        List<Span<Integer>> acquired = new ArrayList<>(1);
        long left = most;
        for (Span<Integer> span : available.within(first, Math.min(last, rescan.position() - 1))) {
            if (left == 0 || (span.first() > first && isSuspect(span.value(), rules))) {
                break;
            }
            long to = Math.min(span.last(), span.first() + left - 1);
            available.remove(span.first(), to);
            lock(span.first(), to, new Lock(member, nowMs + rules.lockMs(), span.value() + 1));
            acquired.add(new Span<>(span.first(), to, span.value() + 1));
            left -= to - span.first() + 1;
        }
        return acquired;
    }

    private void lock(long first, long last, Lock lock) {
        held.put(first, last, lock);
        lockEndsMs = Math.min(lockEndsMs, lock.endsMs);
    }

    /** What was acquired could not be sent, so it does not count as a delivery. */
    public void unsent(String member, List<Span<Integer>> acquired) {
        for (Span<Integer> span : acquired) {
            for (Span<Lock> lock : held.within(span.first(), span.last())) {
                if (lock.value().member.equals(member) && lock.value().count == span.value()) {
                    held.remove(lock.first(), lock.last());
                    available.put(lock.first(), lock.last(), span.value() - 1);
                    dropHidden(lock.first(), lock.last());
                }
            }
        }
    }

    /** All of it or nothing: false if the member does not hold each of the records. */
    public boolean acknowledge(String member, List<Span<Acknowledgement.Type>> said, ShareRules rules, long nowMs) {
        if (!said.stream().allMatch(span -> holds(member, span))) {
            return false;
        }
        for (Span<Acknowledgement.Type> span : said) {
            for (Span<Lock> lock : held.within(span.first(), span.last())) {
                switch (span.value()) {
                    case GAP, ACCEPT -> end(lock, Delivery.DONE);
                    case RELEASE -> release(lock, rules);
                    case REJECT -> giveUp(lock, rules);
                    case RENEW ->
                        lock(lock.first(), lock.last(), new Lock(member, nowMs + rules.lockMs(), lock.value().count));
                }
            }
        }
        return true;
    }

    private boolean holds(String member, Span<?> records) {
        long own = 0;
        for (Span<Lock> lock : held.within(records.first(), records.last())) {
            own += lock.value().member.equals(member) ? lock.size() : 0;
        }
        return own == records.size();
    }

    public void releaseAll(String member, ShareRules rules) {
        for (Span<Lock> lock : held.all()) {
            if (lock.value().member.equals(member)) {
                release(lock, rules);
            }
        }
    }

    private void release(Span<Lock> lock, ShareRules rules) {
        if (lock.value().count >= rules.deliveries()) {
            giveUp(lock, rules);
        } else {
            end(lock, new Delivery(State.AVAILABLE, lock.value().count));
        }
    }

    private void giveUp(Span<Lock> lock, ShareRules rules) {
        end(
                lock,
                rules.deadLetterTopic().isEmpty() ? Delivery.DONE : new Delivery(State.ARCHIVING, lock.value().count));
    }

    private void end(Span<Lock> lock, Delivery next) {
        held.remove(lock.first(), lock.last());
        unwritten.put(lock.first(), lock.last(), next);
        if (next.state() != State.DONE) {
            settling.put(lock.first(), lock.last(), next);
        }
    }

    // ------------------------------------------------------------------ time

    /** Ends the locks that are over, and makes available what has come due. Returns how many records lost their lock. */
    public long advance(Now now, ShareRules rules) {
        takeDue(now.wallMs());
        long expired = 0;
        if (lockEndsMs <= now.monotonicMs()) {
            lockEndsMs = Long.MAX_VALUE;
            for (Span<Lock> lock : held.all()) {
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
        delayed.takeDue(wallMs, due -> offer(due.first(), due.last()));
        if (blockedUntilMs <= wallMs) {
            blockedUntilMs = Long.MAX_VALUE;
        }
    }

    /** There may be room for more delayed records. */
    public void unblock() {
        blockedUntilMs = Long.MAX_VALUE;
    }

    public boolean isBlocked() {
        return blockedUntilMs != Long.MAX_VALUE;
    }

    /** In how many milliseconds {@link #advance} may have something to do; {@link Long#MAX_VALUE} for never. */
    public long quietMs(Now now) {
        long dueMs = Math.min(delayed.nextMs(), blockedUntilMs);
        return Math.min(
                lockEndsMs == Long.MAX_VALUE ? Long.MAX_VALUE : lockEndsMs - now.monotonicMs(),
                dueMs == Long.MAX_VALUE ? Long.MAX_VALUE : dueMs - now.wallMs());
    }

    // ------------------------------------------------------------------ the coordinator

    /** Everything below it is done. */
    public long start() {
        return delayed.firstOr(available.firstOr(held.firstOr(settling.firstOr(letters.firstOr(surveyed)))));
    }

    public boolean hasChanges() {
        return !unwritten.isEmpty() || start() > writtenStart;
    }

    /** What the coordinator does not know yet. It is to be written until it does. */
    public ShareState takeChanges(int stateEpoch, int leaderEpoch) {
        writtenStart = start();
        unwritten.removeBelow(writtenStart);
        heard.removeBelow(writtenStart);
        rescan.forgetBelow(writtenStart);
        ShareState changes = new ShareState(stateEpoch, leaderEpoch, writtenStart, unwritten.all());
        unwritten.clear();
        return changes;
    }

    public void written(ShareState changes) {
        for (Span<Delivery> span : changes.records()) {
            Delivery now = span.value();
            if (now.state() != State.DONE) {
                settling.remove(span.first(), span.last());
                (now.state() == State.AVAILABLE ? available : letters).put(span.first(), span.last(), now.count());
                dropHidden(span.first(), span.last());
            }
        }
    }

    // ------------------------------------------------------------------ dead letters

    /** The first records, at most {@code most}, whose dead letters are to be written, with their delivery counts. */
    public List<Span<Integer>> owedLetters(int most) {
        List<Span<Integer>> owed = new ArrayList<>();
        long left = most;
        for (Span<Integer> span = letters.from(0); span != null && left > 0; span = letters.from(span.last() + 1)) {
            owed.add(new Span<>(span.first(), Math.min(span.last(), span.first() + left - 1), span.value()));
            left -= owed.getLast().size();
        }
        return owed;
    }

    public boolean owesLetters() {
        return !letters.isEmpty();
    }

    public void lettersWritten(List<Span<Integer>> written) {
        for (Span<Integer> span : written) {
            letters.remove(span.first(), span.last());
            unwritten.put(span.first(), span.last(), Delivery.DONE);
        }
    }

    // ------------------------------------------------------------------ figures

    /** Whether nothing would be lost or left undone without it. */
    public boolean isAtRest() {
        return held.isEmpty() && settling.isEmpty() && letters.isEmpty() && !hasChanges();
    }

    public long availableRecords() {
        return available.offsets();
    }

    public long heldRecords() {
        return held.offsets();
    }

    public long owedLetterCount() {
        return letters.offsets();
    }

    /** How many times of delayed records are remembered. */
    public int delayedTimes() {
        return delayed.size();
    }
}
