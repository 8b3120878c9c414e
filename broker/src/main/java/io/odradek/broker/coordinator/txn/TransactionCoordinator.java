package io.odradek.broker.coordinator.txn;

import io.odradek.broker.coordinator.runtime.Effects;
import io.odradek.broker.coordinator.runtime.Now;
import io.odradek.broker.coordinator.runtime.ReplicatedState;
import io.odradek.broker.coordinator.runtime.ReplyTo;
import io.odradek.broker.coordinator.runtime.Timers;
import io.odradek.broker.limit.CoordinatorBudget;
import io.odradek.broker.limit.Demand;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ImageDelta;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.coordinator.CoordinatorRecord;
import io.odradek.wire.coordinator.TransactionLogKey;
import io.odradek.wire.coordinator.TransactionLogValue;
import io.odradek.wire.message.DescribeTransactionsResponse;
import io.odradek.wire.message.ListTransactionsResponse;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The transactional ids of one partition of {@code __transaction_state}. Pure; confined to its
 * instance.
 *
 * <p>A transaction ends in two steps. First its end is decided and committed here, and from then on
 * nothing changes it; then its partitions get their markers, however often that must be tried.
 */
public final class TransactionCoordinator implements ReplicatedState {
    /** What clients speak that keep their epoch from transaction to transaction. */
    public static final short BEFORE_KIP_890 = 1;

    public static final short SINCE_KIP_890 = 2;

    private static final Object EXPIRY = new Object();
    private static final int POSTPONED_MAX = 100;

    /** One transactional id. */
    private static final class Entry {
        Transaction now;

        /** The producer's epoch before its own last InitProducerId or EndTxn, whose response may be lost. */
        Producer before = Producer.NONE;

        /** Partitions of the ending transaction that have no marker yet. */
        SortedMap<String, SortedSet<Integer>> unmarked = new TreeMap<>();

        /** Requests that came while it was ending. */
        List<Postponed> postponed = new ArrayList<>(0);

        Entry(Transaction now) {
            this.now = now;
        }
    }

    /**
     * A request that is made again when the transaction has ended.
     *
     * @param refuse when that takes too long
     */
    private record Postponed(Timers.Action again, Timers.Action refuse) {}

    /** The deadline of what was postponed. */
    private record Patience(String id) {}

    /**
     * Who writes, or why not. A new producer id is needed, and the request is to be made again with
     * one, where both are missing.
     */
    public record Identity(ErrorCode error, Producer producer) {
        public static Identity refused(ErrorCode error) {
            return new Identity(error, Producer.NONE);
        }

        public boolean needsProducerId() {
            return error == ErrorCode.NONE && producer.id() < 0;
        }
    }

    private static final Identity NEEDS_PRODUCER_ID = new Identity(ErrorCode.NONE, Producer.NONE);

    private final TransactionSettings settings;
    private final ReplyTo<MarkerOrder> markers;
    private final Map<String, Entry> entries = new HashMap<>();
    private final Timers timers = new Timers();
    private final CoordinatorBudget.Account memory;

    /** Without a heap budget. */
    public TransactionCoordinator(TransactionSettings settings, ReplyTo<MarkerOrder> markers) {
        this(settings, markers, CoordinatorBudget.unlimited());
    }

    /**
     * @param markers told to write markers, when that is committed
     */
    public TransactionCoordinator(
            TransactionSettings settings, ReplyTo<MarkerOrder> markers, CoordinatorBudget.Account memory) {
        this.memory = memory;
        this.settings = settings;
        this.markers = markers;
    }

    // ------------------------------------------------------------------ life

    @Override
    public void replay(CoordinatorRecord record) {
        if (!(record.key() instanceof TransactionLogKey(String id))) {
            return;
        }
        if (record.value() instanceof TransactionLogValue value) {
            Transaction transaction = Transaction.of(value);
            memory.charge(transaction.heapBytes(id));
            release(id, entries.put(id, new Entry(transaction)));
        } else {
            release(id, entries.remove(id));
        }
    }

    private void release(String id, @Nullable Entry entry) {
        if (entry != null) {
            memory.charge(-entry.now.heapBytes(id));
        }
    }

    @Override
    public void loaded(ClusterImage image, Now now, Effects out) {
        memory.activate(image);
        entries.forEach((id, entry) -> {
            if (entry.now.state().isEnding()) {
                mark(id, entry, out);
            } else {
                watch(id, entry.now, now);
            }
        });
        expireLater(now);
    }

    @Override
    public void unloaded() {
        memory.close();
    }

    @Override
    public void onMetadata(ClusterImage image, ImageDelta delta, Now now, Effects out) {
        // Whoever writes markers finds out which topics are gone.
    }

    @Override
    public OptionalLong nextDeadlineMs() {
        return timers.nextMs();
    }

    @Override
    public void onTime(Now now, Effects out) {
        timers.fire(now, out);
    }

    private void put(String id, Entry entry, Transaction next, Now now, Effects out) {
        memory.charge(next.heapBytes(id) - entry.now.heapBytes(id));
        entry.now = next;
        out.append(next.record(id));
        watch(id, next, now);
    }

    /** An open transaction ends when its time is up. */
    private void watch(String id, Transaction transaction, Now now) {
        if (transaction.state() == TransactionState.ONGOING) {
            long left = transaction.startedMs() + transaction.timeoutMs() - now.wallMs();
            timers.set(
                    id,
                    now.monotonicMs() + Math.clamp(left, 0, transaction.timeoutMs()),
                    (at, out) -> timedOut(id, at, out));
        } else {
            timers.cancel(id);
        }
    }

    private void timedOut(String id, Now now, Effects out) {
        @Nullable Entry entry = entries.get(id);
        if (entry != null && entry.now.state() == TransactionState.ONGOING) {
            fence(id, entry, now, out);
        }
    }

    /** Aborts it, and shuts out who has written. */
    private void fence(String id, Entry entry, Now now, Effects out) {
        entry.before = Producer.NONE;
        end(id, entry, entry.now.ending(false, entry.now.producer().next(), Producer.NONE, now.wallMs()), now, out);
    }

    // ------------------------------------------------------------------ who writes

    /**
     * Gives a transactional id to who asks, and shuts out who had it.
     *
     * @param claimed who it was, as a client says that goes on after an error (KIP-360); {@link
     *     Producer#NONE} from one that begins
     * @param newId an unused producer id, if there is one at hand
     */
    public void take(
            String id,
            int timeoutMs,
            Producer claimed,
            OptionalLong newId,
            ReplyTo<Identity> to,
            Now now,
            Effects out) {
        if (timeoutMs <= 0 || timeoutMs > settings.timeoutMaxMs()) {
            out.reply(to, Identity.refused(ErrorCode.INVALID_TRANSACTION_TIMEOUT));
            return;
        }
        @Nullable Entry entry = entries.get(id);
        if (entry == null) {
            if (newId.isEmpty()) {
                out.reply(to, NEEDS_PRODUCER_ID);
                return;
            }
            Transaction fresh = Transaction.fresh(newId.getAsLong(), timeoutMs, now.wallMs());
            if (!memory.allows(Demand.NEW, fresh.heapBytes(id))) {
                memory.refuse("new transactional id " + id);
                out.reply(to, Identity.refused(ErrorCode.POLICY_VIOLATION));
                return;
            }
            memory.charge(fresh.heapBytes(id));
            Entry added = new Entry(fresh);
            entries.put(id, added);
            put(id, added, fresh, now, out);
            out.reply(to, new Identity(ErrorCode.NONE, fresh.producer()));
            return;
        }
        Identity taken = take(id, entry, timeoutMs, claimed, newId, now, out);
        if (taken.error() != ErrorCode.CONCURRENT_TRANSACTIONS) {
            out.reply(to, taken);
            return;
        }
        postpone(
                id,
                entry,
                (at, effects) -> take(id, timeoutMs, claimed, newId, to, at, effects),
                (_, effects) -> effects.reply(to, taken),
                now,
                out);
    }

    private Identity take(
            String id, Entry entry, int timeoutMs, Producer claimed, OptionalLong newId, Now now, Effects out) {
        Producer current = entry.now.writer();
        boolean begins = claimed.id() < 0;
        boolean repeated = !begins && claimed.equals(entry.before);
        if (!begins && !repeated && !claimed.equals(current)) {
            return Identity.refused(ErrorCode.PRODUCER_FENCED);
        }
        if (entry.now.state().isEnding()) {
            return Identity.refused(ErrorCode.CONCURRENT_TRANSACTIONS);
        }
        if (entry.now.state() == TransactionState.ONGOING) {
            if (repeated) {
                return Identity.refused(ErrorCode.PRODUCER_FENCED);
            }
            fence(id, entry, now, out);
            // The abort took a new epoch, which must not fence the retry of this request.
            entry.before = begins ? Producer.NONE : claimed;
            return Identity.refused(ErrorCode.CONCURRENT_TRANSACTIONS);
        }
        if (repeated && entry.now.state() == TransactionState.EMPTY) {
            return new Identity(ErrorCode.NONE, current);
        }
        Producer next = repeated ? current : current.next();
        if (current.isExhausted()) {
            if (newId.isEmpty()) {
                return NEEDS_PRODUCER_ID;
            }
            next = new Producer(newId.getAsLong(), (short) 0);
        }
        put(id, entry, entry.now.taken(next, timeoutMs, now.wallMs()), now, out);
        entry.before = begins ? Producer.NONE : claimed;
        return new Identity(ErrorCode.NONE, next);
    }

    // ------------------------------------------------------------------ partitions

    /** Makes partitions part of the transaction; begins one if none is open. */
    public void add(
            String id,
            Producer by,
            Map<String, List<Integer>> partitions,
            short version,
            ReplyTo<Verified> to,
            Now now,
            Effects out) {
        @Nullable Entry entry = entries.get(id);
        ErrorCode refusal = refusal(entry, by);
        if (entry == null || refusal != ErrorCode.NONE) {
            out.reply(to, new Verified(refusal, -1));
            return;
        }
        if (entry.now.state().isEnding()) {
            postpone(
                    id,
                    entry,
                    (at, effects) -> add(id, by, partitions, version, to, at, effects),
                    (_, effects) -> effects.reply(to, new Verified(ErrorCode.CONCURRENT_TRANSACTIONS, -1)),
                    now,
                    out);
            return;
        }
        if (entry.now.state() != TransactionState.ONGOING || !entry.now.has(partitions)) {
            entry.before = Producer.NONE;
            put(id, entry, entry.now.with(partitions, version, now.wallMs()), now, out);
        }
        out.reply(to, new Verified(ErrorCode.NONE, entry.now.startedMs()));
    }

    /**
     * What a partition's leader is told before it takes the first records of a transaction.
     *
     * @param startedMs see {@link MarkerOrder#startedMs}
     */
    public record Verified(ErrorCode error, long startedMs) {}

    /** Whether the producer's open transaction has the partitions. */
    public void verify(
            String id, Producer by, Map<String, List<Integer>> partitions, ReplyTo<Verified> to, Effects out) {
        @Nullable Entry entry = entries.get(id);
        ErrorCode refusal = refusal(entry, by);
        if (entry == null || refusal != ErrorCode.NONE) {
            out.reply(to, new Verified(refusal, -1));
            return;
        }
        boolean has = entry.now.state() == TransactionState.ONGOING && entry.now.has(partitions);
        out.reply(to, new Verified(has ? ErrorCode.NONE : ErrorCode.TRANSACTION_ABORTABLE, entry.now.startedMs()));
    }

    private static ErrorCode refusal(@Nullable Entry entry, Producer by) {
        if (entry == null || entry.now.writer().id() != by.id()) {
            return ErrorCode.INVALID_PRODUCER_ID_MAPPING;
        }
        return entry.now.writer().epoch() == by.epoch() ? ErrorCode.NONE : ErrorCode.PRODUCER_FENCED;
    }

    private void postpone(String id, Entry entry, Timers.Action again, Timers.Action refuse, Now now, Effects out) {
        if (settings.patienceMs() <= 0 || entry.postponed.size() >= POSTPONED_MAX) {
            refuse.run(now, out);
            return;
        }
        if (entry.postponed.isEmpty()) {
            timers.set(
                    new Patience(id),
                    now.monotonicMs() + settings.patienceMs(),
                    (at, effects) -> takePostponed(entry).forEach(one -> one.refuse.run(at, effects)));
        }
        entry.postponed.add(new Postponed(again, refuse));
    }

    private static List<Postponed> takePostponed(Entry entry) {
        List<Postponed> all = entry.postponed;
        entry.postponed = new ArrayList<>(0);
        return all;
    }

    /** All of the transaction's partitions have their markers. */
    private void ended(String id, Entry entry, Now now, Effects out) {
        put(id, entry, entry.now.ended(now.wallMs()), now, out);
        if (!entry.postponed.isEmpty()) {
            timers.cancel(new Patience(id));
            takePostponed(entry).forEach(one -> one.again.run(now, out));
        }
    }

    // ------------------------------------------------------------------ the end

    /**
     * @param newEpoch whether the client expects a new epoch in the answer (KIP-890)
     */
    public void end(
            String id,
            Producer by,
            boolean commit,
            boolean newEpoch,
            OptionalLong newId,
            ReplyTo<Identity> to,
            Now now,
            Effects out) {
        @Nullable Entry entry = entries.get(id);
        if (entry == null) {
            out.reply(to, Identity.refused(ErrorCode.INVALID_PRODUCER_ID_MAPPING));
            return;
        }
        Ending ending = newEpoch
                ? Ending.since2(entry.now, by, commit, newId, now.wallMs())
                : Ending.before2(entry.now, by, commit, now.wallMs());
        out.reply(
                to,
                switch (ending) {
                    case Ending.Refused(ErrorCode error) -> Identity.refused(error);
                    case Ending.Done(Producer producer) -> new Identity(ErrorCode.NONE, producer);
                    case Ending.NeedsProducerId() -> NEEDS_PRODUCER_ID;
                    case Ending.Decided(Transaction next, Producer answer) -> {
                        end(id, entry, next, now, out);
                        entry.before = newEpoch ? by : Producer.NONE;
                        yield new Identity(ErrorCode.NONE, answer);
                    }
                });
    }

    private void end(String id, Entry entry, Transaction next, Now now, Effects out) {
        if (next.partitions().isEmpty()) { // Nothing was written, nobody is to be told.
            put(id, entry, next.ended(now.wallMs()), now, out);
            return;
        }
        put(id, entry, next, now, out);
        mark(id, entry, out);
    }

    private void mark(String id, Entry entry, Effects out) {
        entry.unmarked = new TreeMap<>();
        entry.now.partitions().forEach((topic, ids) -> entry.unmarked.put(topic, new TreeSet<>(ids)));
        Transaction now = entry.now;
        boolean commit = now.state() == TransactionState.PREPARE_COMMIT;
        out.reply(
                markers, new MarkerOrder(id, now.producer(), commit, now.startedMs(), now.version(), now.partitions()));
    }

    /** Partitions of a topic have the markers that were ordered, or are gone. */
    public void marked(MarkerOrder order, String topic, Collection<Integer> partitions, Now now, Effects out) {
        String id = order.transactionalId();
        @Nullable Entry entry = entries.get(id);
        boolean current = entry != null
                && entry.now.state().isEnding()
                && entry.now.producer().equals(order.producer())
                && entry.now.startedMs() == order.startedMs();
        if (entry == null || !current) {
            return; // That transaction has ended since.
        }
        @Nullable SortedSet<Integer> left = entry.unmarked.get(topic);
        if (left != null && left.removeAll(partitions) && left.isEmpty()) {
            entry.unmarked.remove(topic);
        }
        if (entry.unmarked.isEmpty()) {
            ended(id, entry, now, out);
        }
    }

    // ------------------------------------------------------------------ questions

    public void describe(String id, ReplyTo<DescribeTransactionsResponse.TransactionState> to, Effects out) {
        @Nullable Entry entry = entries.get(id);
        out.reply(to, entry == null ? TransactionQueries.missing(id) : TransactionQueries.describe(id, entry.now));
    }

    /** Those that pass the request's filters. */
    public void list(
            TransactionFilter filter,
            ReplyTo<List<ListTransactionsResponse.TransactionState>> to,
            Now now,
            Effects out) {
        List<ListTransactionsResponse.TransactionState> found = new ArrayList<>();
        entries.forEach((id, entry) -> {
            if (filter.passes(id, entry.now, now.wallMs())) {
                found.add(new ListTransactionsResponse.TransactionState(
                        id, entry.now.producer().id(), entry.now.state().title()));
            }
        });
        out.reply(to, found);
    }

    // ------------------------------------------------------------------ housekeeping

    private void expireLater(Now now) {
        timers.set(EXPIRY, now.monotonicMs() + settings.expiryIntervalMs(), (at, out) -> {
            expire(at, out);
            expireLater(at);
        });
    }

    private void expire(Now now, Effects out) {
        entries.entrySet().removeIf(named -> {
            Transaction transaction = named.getValue().now;
            boolean old = !transaction.state().isEnding()
                    && transaction.state() != TransactionState.ONGOING
                    && now.wallMs() - transaction.updatedMs() >= settings.idExpirationMs();
            if (old) {
                release(named.getKey(), named.getValue());
                out.append(CoordinatorRecord.tombstone(new TransactionLogKey(named.getKey())));
            }
            return old;
        });
    }
}
