package io.odradek.broker.coordinator.txn;

import io.odradek.broker.coordinator.runtime.Effects;
import io.odradek.broker.coordinator.runtime.Now;
import io.odradek.broker.coordinator.runtime.ReplyTo;
import io.odradek.broker.limit.CoordinatorBudget;
import io.odradek.broker.limit.HeapBudget;
import io.odradek.controller.image.ClusterImage;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.coordinator.CoordinatorRecord;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** A transaction coordinator whose records are committed at once, and written as bytes. */
final class LoneCoordinator {
    static final long ID_EXPIRATION_MS = 7 * 86_400_000L;

    private final TransactionSettings settings;

    /** Takes one answer. */
    static final class Box<R> implements ReplyTo<R> {
        @Nullable
        R answer;

        @Override
        public void send(R sent) {
            answer = sent;
        }

        @Override
        public void fail(ErrorCode why) {
            throw new AssertionError(why);
        }

        R get() {
            return Objects.requireNonNull(answer);
        }
    }

    /** What was ordered and is not carried out yet. */
    final Deque<MarkerOrder> orders = new ArrayDeque<>();

    private final List<CoordinatorRecord> log = new ArrayList<>();
    private final Effects effects = new Effects() {
        @Override
        public void append(CoordinatorRecord record) {
            log.add(CoordinatorRecord.readTransaction(record.keyBytes(), record.valueBytes())
                    .orElseThrow());
        }

        @Override
        public <R> void reply(ReplyTo<R> to, R answer) {
            to.send(answer);
        }
    };
    final HeapBudget budget = new HeapBudget("limit", 1 << 20);
    private TransactionCoordinator machine;
    private long nextId = 1000;
    long nowMs = 1_000_000;

    LoneCoordinator() {
        this(0);
    }

    /**
     * @param patienceMs how long a request waits while a transaction ends
     */
    LoneCoordinator(long patienceMs) {
        settings = new TransactionSettings(900_000, ID_EXPIRATION_MS, 3_600_000, patienceMs);
        machine = machine();
    }

    private TransactionCoordinator machine() {
        return new TransactionCoordinator(
                settings,
                new ReplyTo<>() {
                    @Override
                    public void send(MarkerOrder order) {
                        orders.add(order);
                    }

                    @Override
                    public void fail(ErrorCode why) {
                        throw new AssertionError(why);
                    }
                },
                new CoordinatorBudget(budget, "").newAccount());
    }

    Now now() {
        return new Now(nowMs, nowMs);
    }

    /** Another broker takes over: it knows what was committed. */
    void failOver() {
        orders.clear();
        machine.unloaded();
        machine = machine();
        log.forEach(machine::replay);
        machine.loaded(ClusterImage.EMPTY, now(), effects);
    }

    void pass(long ms) {
        nowMs += ms;
        OptionalLong due = machine.nextDeadlineMs();
        if (due.isPresent() && due.getAsLong() <= nowMs) {
            machine.onTime(now(), effects);
        }
    }

    TransactionCoordinator.Identity take(String id, Producer claimed) {
        return take(id, 60_000, claimed);
    }

    TransactionCoordinator.Identity take(String id, int timeoutMs, Producer claimed) {
        Box<TransactionCoordinator.Identity> box = new Box<>();
        machine.take(id, timeoutMs, claimed, OptionalLong.empty(), box, now(), effects);
        if (box.get().needsProducerId()) {
            machine.take(id, timeoutMs, claimed, OptionalLong.of(nextId++), box, now(), effects);
        }
        return box.get();
    }

    ErrorCode add(String id, Producer by, int version, String topic, Integer... partitions) {
        return ask(id, by, version, topic, partitions).get().error();
    }

    /** The answer to {@link #add}, which may come later. */
    Box<TransactionCoordinator.Verified> ask(String id, Producer by, int version, String topic, Integer... partitions) {
        Box<TransactionCoordinator.Verified> box = new Box<>();
        machine.add(id, by, Map.of(topic, List.of(partitions)), (short) version, box, now(), effects);
        return box;
    }

    TransactionCoordinator.Verified verify(String id, Producer by, String topic, Integer... partitions) {
        Box<TransactionCoordinator.Verified> box = new Box<>();
        machine.verify(id, by, Map.of(topic, List.of(partitions)), box, effects);
        return box.get();
    }

    TransactionCoordinator.Identity end(String id, Producer by, boolean commit, int version) {
        Box<TransactionCoordinator.Identity> box = new Box<>();
        machine.end(id, by, commit, version >= 2, OptionalLong.empty(), box, now(), effects);
        if (box.get().needsProducerId()) {
            machine.end(id, by, commit, version >= 2, OptionalLong.of(nextId++), box, now(), effects);
        }
        return box.get();
    }

    void marked(MarkerOrder order, String topic, Integer... partitions) {
        machine.marked(order, topic, List.of(partitions), now(), effects);
    }

    /** Carries out the oldest order; returns it. */
    MarkerOrder mark() {
        MarkerOrder order = orders.remove();
        order.partitions().forEach((topic, ids) -> marked(order, topic, ids.toArray(Integer[]::new)));
        return order;
    }
}
