package io.odradek.broker.coordinator.txn;

import io.odradek.broker.coordinator.runtime.CoordinatorEffects;
import io.odradek.broker.coordinator.runtime.CoordinatorEvent;
import io.odradek.broker.coordinator.runtime.ReplyTo;
import io.odradek.broker.coordinator.runtime.StepTime;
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

/** A transaction coordinator whose records are serialized and committed immediately. */
final class TestTransactionCoordinator {
    static final long ID_EXPIRATION_MS = 7 * 86_400_000L;

    private final TransactionSettings settings;

    /** Captures one response. */
    static final class ResponseCaptor<R> implements ReplyTo<R> {
        @Nullable
        R response;

        @Override
        public void send(R sent) {
            response = sent;
        }

        @Override
        public void fail(ErrorCode error) {
            throw new AssertionError(error);
        }

        R get() {
            return Objects.requireNonNull(response);
        }
    }

    /** Markers that were requested and not yet written. */
    final Deque<PendingMarkers> pendingMarkers = new ArrayDeque<>();

    final List<CoordinatorEvent> events = new ArrayList<>();

    private final List<CoordinatorRecord> log = new ArrayList<>();
    private final CoordinatorEffects effects = new CoordinatorEffects() {
        @Override
        public void append(CoordinatorRecord record) {
            log.add(CoordinatorRecord.readTransaction(record.keyBytes(), record.valueBytes())
                    .orElseThrow());
        }

        @Override
        public <R> void reply(ReplyTo<R> to, R response) {
            to.send(response);
        }

        @Override
        public void report(CoordinatorEvent event) {
            events.add(event);
        }
    };
    final HeapBudget budget = new HeapBudget("limit", 1 << 20);
    private TransactionCoordinator machine;
    private long nextId = 1000;
    long nowMs = 1_000_000;

    TestTransactionCoordinator() {
        this(0);
    }

    /**
     * @param completionWaitMs how long a request waits while a transaction completes
     */
    TestTransactionCoordinator(long completionWaitMs) {
        settings = new TransactionSettings(900_000, ID_EXPIRATION_MS, 3_600_000, completionWaitMs);
        machine = machine();
    }

    private TransactionCoordinator machine() {
        return new TransactionCoordinator(
                settings,
                new ReplyTo<>() {
                    @Override
                    public void send(PendingMarkers order) {
                        pendingMarkers.add(order);
                    }

                    @Override
                    public void fail(ErrorCode error) {
                        throw new AssertionError(error);
                    }
                },
                new CoordinatorBudget(budget, "").newAccount());
    }

    StepTime now() {
        return new StepTime(nowMs, nowMs);
    }

    /** Fails over to another broker, which loads the committed records. */
    void failOver() {
        pendingMarkers.clear();
        machine.unloaded();
        machine = machine();
        log.forEach(machine::replay);
        machine.loaded(ClusterImage.EMPTY, now(), effects);
    }

    void advanceMs(long ms) {
        nowMs += ms;
        OptionalLong due = machine.nextDeadlineMs();
        if (due.isPresent() && due.getAsLong() <= nowMs) {
            machine.onTime(now(), effects);
        }
    }

    TransactionCoordinator.ProducerResult initProducerId(String id, ProducerIdAndEpoch claimed) {
        return initProducerId(id, 60_000, claimed);
    }

    TransactionCoordinator.ProducerResult initProducerId(String id, int timeoutMs, ProducerIdAndEpoch claimed) {
        ResponseCaptor<TransactionCoordinator.ProducerResult> responseCaptor = new ResponseCaptor<>();
        machine.initProducerId(id, timeoutMs, claimed, OptionalLong.empty(), responseCaptor, now(), effects);
        if (responseCaptor.get().needsProducerId()) {
            machine.initProducerId(id, timeoutMs, claimed, OptionalLong.of(nextId++), responseCaptor, now(), effects);
        }
        return responseCaptor.get();
    }

    ErrorCode add(String id, ProducerIdAndEpoch by, int version, String topic, Integer... partitions) {
        return submitAdd(id, by, version, topic, partitions).get().error();
    }

    /** Like {@link #add}, for a response that may be postponed. */
    ResponseCaptor<TransactionCoordinator.VerificationResult> submitAdd(
            String id, ProducerIdAndEpoch by, int version, String topic, Integer... partitions) {
        ResponseCaptor<TransactionCoordinator.VerificationResult> responseCaptor = new ResponseCaptor<>();
        machine.addPartitions(
                id, by, Map.of(topic, List.of(partitions)), (short) version, responseCaptor, now(), effects);
        return responseCaptor;
    }

    TransactionCoordinator.VerificationResult verify(
            String id, ProducerIdAndEpoch by, String topic, Integer... partitions) {
        ResponseCaptor<TransactionCoordinator.VerificationResult> responseCaptor = new ResponseCaptor<>();
        machine.verify(id, by, Map.of(topic, List.of(partitions)), responseCaptor, effects);
        return responseCaptor.get();
    }

    TransactionCoordinator.ProducerResult end(String id, ProducerIdAndEpoch by, boolean commit, int version) {
        ResponseCaptor<TransactionCoordinator.ProducerResult> responseCaptor = new ResponseCaptor<>();
        machine.end(id, by, commit, version >= 2, OptionalLong.empty(), responseCaptor, now(), effects);
        if (responseCaptor.get().needsProducerId()) {
            machine.end(id, by, commit, version >= 2, OptionalLong.of(nextId++), responseCaptor, now(), effects);
        }
        return responseCaptor.get();
    }

    ResponseCaptor<Boolean> hold(long backupId, long leaseMs) {
        ResponseCaptor<Boolean> drained = new ResponseCaptor<>();
        machine.holdMarkers(backupId, leaseMs, drained, now(), effects);
        return drained;
    }

    boolean release(long backupId) {
        return machine.releaseMarkers(backupId, effects);
    }

    void marked(PendingMarkers order, String topic, Integer... partitions) {
        machine.onMarkersWritten(order, topic, List.of(partitions), now(), effects);
    }

    /** Writes the oldest pending markers, and returns them. */
    PendingMarkers writeMarkers() {
        PendingMarkers order = pendingMarkers.remove();
        order.partitions().forEach((topic, ids) -> marked(order, topic, ids.toArray(Integer[]::new)));
        return order;
    }
}
