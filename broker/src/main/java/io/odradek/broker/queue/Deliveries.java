package io.odradek.broker.queue;

import io.odradek.broker.coordinator.runtime.Now;
import io.odradek.broker.coordinator.share.ShareKey;
import io.odradek.broker.coordinator.share.ShareState;
import io.odradek.broker.coordinator.share.Span;
import io.odradek.broker.fetch.Slices;
import io.odradek.broker.queue.rules.Acknowledgement;
import io.odradek.broker.queue.rules.Ledger;
import io.odradek.broker.queue.rules.ShareRules;
import io.odradek.broker.replica.partition.PartitionAccess;
import io.odradek.broker.replica.partition.PartitionRead;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.log.io.ColdRead;
import io.odradek.log.io.Impatience;
import io.odradek.log.partition.LogSlice;
import io.odradek.wire.api.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A share partition whose state is loaded: its ledger, and those who keep that up to date. Confined to its shard. */
final class Deliveries {
    /** At most so many places of a log are read for one answer. */
    private static final int SLICES_MAX = 64;

    private final QueueTools tools;
    private final ShareKey key;
    private final PartitionKey partition;
    private final int leaderEpoch;
    private final Ledger ledger;
    private final StateWriter writer;
    private final Surveyor surveyor;
    private final DeadLetters letters;
    private final Runnable changed;
    private final Impatience reader = new Impatience();

    /** What is to be delivered next is on its way from the disk. */
    private boolean bringing;

    /** Nothing is delivered before this write is done. */
    private long confirmation;

    /** When the followers are called next. */
    private long callMs;

    // What the broker's figures have of this one.
    private int shownDelayed;
    private long shownHeld;
    private long shownLetters;

    /**
     * @param ledger knows what was {@code kept}
     * @param listener told whenever {@link #go} is due
     */
    Deliveries(
            QueueTools tools,
            ShareKey key,
            String topic,
            ShareState kept,
            Ledger ledger,
            StateWriter.Listener listener) {
        this.tools = tools;
        this.key = key;
        this.callMs = tools.now().monotonicMs() + Standby.CALL_MS;
        this.partition = key.partitionKey();
        this.leaderEpoch = kept.leaderEpoch();
        this.ledger = ledger;
        this.changed = listener::changed;
        this.writer = new StateWriter(tools, key, kept.stateEpoch(), leaderEpoch, ledger, listener);
        this.surveyor = new Surveyor(tools, partition, leaderEpoch, ledger, Surveyor.Role.LEADER, listener::changed);
        this.letters = new DeadLetters(tools, key, topic, leaderEpoch, ledger, listener::changed);
        if (kept.startOffset() == ShareState.UNBEGUN) {
            // Else the next leader would choose a start of its own, behind what was delivered and released.
            confirm();
        }
    }

    /** Delivers nothing until the coordinator has taken another write. */
    void confirm() {
        confirmation = writer.demand();
    }

    /** Does what is due; returns in how many milliseconds more may be. */
    long go(ShareRules rules, boolean wanted) {
        Now now = tools.now();
        tools.figures().expired.add(ledger.advance(now, rules));
        show(ledger.delayedTimes(), ledger.heldRecords(), ledger.owedLetterCount());
        if (ledger.isBlocked()
                && tools.figures().delayed.get() < tools.settings().delayedMax() * 0.9) {
            ledger.unblock();
        }
        if (wanted) {
            surveyor.go(rules);
        }
        letters.go(rules);
        writer.go();
        long quietMs = Math.min(ledger.quietMs(now), callStandbys(now));
        // Others may make room for its delayed records.
        return ledger.isBlocked() ? Math.min(quietMs, 1_000) : quietMs;
    }

    /** Where a new leader would take long to find the delayed records. Returns in how many milliseconds again. */
    private long callStandbys(Now now) {
        if (ledger.delayedTimes() == 0
                || ledger.surveyed() - ledger.start() < tools.settings().standbyMin()) {
            return Long.MAX_VALUE;
        }
        if (callMs <= now.monotonicMs()) {
            callMs = now.monotonicMs() + Standby.CALL_MS;
            @Nullable PartitionAccess led = tools.replicas().access(partition);
            if (led != null) {
                led.replica().isr().stream()
                        .filter(broker -> broker != led.replica().leader())
                        .forEach(follower -> tools.states().callStandby(follower, key, leaderEpoch));
            }
        }
        return callMs - now.monotonicMs();
    }

    private void show(int delayed, long held, long owed) {
        QueueFigures figures = tools.figures();
        figures.delayed.addAndGet(delayed - shownDelayed);
        figures.held.addAndGet(held - shownHeld);
        figures.owedLetters.addAndGet(owed - shownLetters);
        shownDelayed = delayed;
        shownHeld = held;
        shownLetters = owed;
    }

    boolean canDeliver(ShareRules rules) {
        return !bringing && writer.isWritten(confirmation) && ledger.room(rules) > 0;
    }

    long deliverableRecords(ShareRules rules) {
        return canDeliver(rules) ? ledger.availableRecords() : 0;
    }

    /** The size of the batches with deliverable records, counted up to about {@code minBytes}. */
    int availableBytes(int minBytes, ShareRules rules) {
        if (!canDeliver(rules)) {
            return 0;
        }
        if (ledger.availableRecords() >= rules.locks()) {
            return MinBytesWait.ENOUGH; // No more is read ahead.
        }
        int bytes = 0;
        long from = 0;
        for (int slices = 0; slices < SLICES_MAX && bytes < minBytes; slices++) {
            @Nullable Span<Boolean> next = ledger.next(from, rules.locks(), rules);
            @Nullable PartitionRead read = next == null ? null : read(next, minBytes - bytes, true);
            if (read == null) {
                return bytes;
            }
            @Nullable LogSlice slice = read.slice();
            if (slice == null) {
                break; // An error, or deleted records: acquiring deals with both.
            }
            bytes += Math.min(slice.sizeInBytes(), minBytes - bytes);
            from = slice.nextOffset();
            Slices.close(slice);
        }
        return MinBytesWait.ENOUGH;
    }

    boolean isAtRest() {
        return ledger.isAtRest() && writer.isAtRest();
    }

    Taken take(String member, Want want, ShareRules rules) {
        surveyor.configure(rules);
        List<LogSlice> slices = new ArrayList<>(1);
        List<Span<Integer>> acquired = new ArrayList<>(1);
        long nowMs = tools.now().monotonicMs();
        boolean unchecked = false;
        Want left = want;
        long from = 0;
        int bytes = 0;
        while (!left.isMet() && canDeliver(rules) && slices.size() < SLICES_MAX) {
            int most = Math.min(left.records(), ledger.room(rules));
            @Nullable Span<Boolean> next = ledger.next(from, most, rules);
            boolean alone = next != null && next.value();
            if (next == null || (alone && !slices.isEmpty())) {
                break;
            }
            int bytesMax = slices.isEmpty() ? left.bytes() : Math.min(left.bytes(), Slices.JOINED_BYTES_MAX - bytes);
            @Nullable PartitionRead read = read(next, bytesMax, left.anyway());
            if (read == null) {
                break;
            }
            @Nullable LogSlice slice = read.slice();
            if (slice == null) {
                if (isGone(next, read, left)) {
                    continue;
                }
                return slices.isEmpty() ? Taken.failed(read.error()) : taken(slices, acquired, unchecked);
            }
            int limit = alone ? 1 : left.exact() ? most : Integer.MAX_VALUE;
            List<Span<Integer>> more =
                    ledger.acquire(member, next.first(), slice.nextOffset() - 1, limit, rules, nowMs);
            slices.add(slice);
            acquired.addAll(more);
            unchecked |= read.cold() && !surveyor.isFresh(next.first());
            bytes += slice.sizeInBytes();
            from = slice.nextOffset();
            left = alone
                    ? Want.NOTHING
                    : left.less(more.stream().mapToLong(Span::size).sum(), slice.sizeInBytes());
        }
        return taken(slices, acquired, unchecked);
    }

    /** Null where the disk is needed first: who waits is woken after that. */
    private @Nullable PartitionRead read(Span<?> records, int bytesMax, boolean anyway) {
        try {
            return tools.replicas()
                    .readBetween(partition, leaderEpoch, records.first(), records.last(), bytesMax, anyway, reader);
        } catch (ColdRead cold) {
            bringing = true;
            tools.replicas().bring(cold, () -> {
                bringing = false;
                changed.run();
            });
            return null;
        }
    }

    /** Whether nothing was read because retention or compaction has taken the records; the ledger knows it then. */
    private boolean isGone(Span<?> records, PartitionRead read, Want want) {
        if (read.error() == ErrorCode.OFFSET_OUT_OF_RANGE) {
            ledger.logStarts(read.logStartOffset());
            return true;
        }
        if (read.error() == ErrorCode.NONE && want.anyway()) {
            ledger.vanished(records.first(), records.last());
            return true;
        }
        return false;
    }

    private Taken taken(List<LogSlice> slices, List<Span<Integer>> acquired, boolean unchecked) {
        Taken taken = new Taken(ErrorCode.NONE, slices, acquired, unchecked);
        tools.figures().acquired.add(taken.records());
        return taken;
    }

    /** What was taken is not what was written, from {@code offset} on. */
    void damaged(String member, Taken taken, long offset) {
        ledger.unsent(member, taken.acquired());
        surveyor.damaged(offset);
    }

    void acknowledge(String member, List<Span<Acknowledgement.Type>> said, ShareRules rules, Consumer<ErrorCode> then) {
        long renewals = said.stream()
                .filter(span -> span.value() == Acknowledgement.Type.RENEW)
                .count();
        if ((renewals > 0 && !rules.renews())
                || !ledger.acknowledge(member, said, rules, tools.now().monotonicMs())) {
            then.accept(ErrorCode.INVALID_RECORD_STATE);
            return;
        }
        said.forEach(span -> tools.figures().acknowledged(span.value()).add(span.size()));
        if (renewals == said.size()) {
            then.accept(ErrorCode.NONE);
        } else {
            writer.await(then);
        }
    }

    void release(String member, ShareRules rules) {
        ledger.releaseAll(member, rules);
    }

    /** @param why what those hear whose acknowledgements are not kept yet */
    void end(ErrorCode why) {
        show(0, 0, 0);
        surveyor.end();
        letters.end();
        writer.end(why);
    }
}
