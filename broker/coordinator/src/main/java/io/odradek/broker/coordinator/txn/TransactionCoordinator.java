package io.odradek.broker.coordinator.txn;

import io.odradek.broker.coordinator.runtime.CoordinatorEffects;
import io.odradek.broker.coordinator.runtime.CoordinatorStateMachine;
import io.odradek.broker.coordinator.runtime.CoordinatorTimers;
import io.odradek.broker.coordinator.runtime.ReplyTo;
import io.odradek.broker.coordinator.runtime.StepTime;
import io.odradek.broker.coordinator.runtime.TransactionTopics;
import io.odradek.broker.limit.AllocationKind;
import io.odradek.broker.limit.CoordinatorBudget;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ImageDelta;
import io.odradek.controller.image.owner.ProducerIdRanges;
import io.odradek.controller.image.owner.TopicOwners;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.coordinator.CoordinatorRecord;
import io.odradek.wire.coordinator.TransactionLogKey;
import io.odradek.wire.coordinator.TransactionLogValue;
import io.odradek.wire.message.DescribeTransactionsResponse;
import io.odradek.wire.message.ListTransactionsResponse;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state machine for the transactional ids of one partition of {@code __transaction_state}. Pure; confined to its
 * coordinator partition.
 *
 * <p>A transaction ends in two phases. First its outcome is committed to this log, after which it cannot change. Then
 * its partitions receive their markers, with as many retries as necessary.
 */
public final class TransactionCoordinator implements CoordinatorStateMachine {
    /** The transaction version of clients that keep their epoch across transactions. */
    public static final short BEFORE_KIP_890 = 1;

    public static final short SINCE_KIP_890 = 2;

    private static final Object EXPIRY = new Object();
    private static final int POSTPONED_MAX = 100;

    /** A transaction that has been completing for this long waits for an offline partition, so a hold would be futile. */
    private static final long STUCK_MS = 5_000;

    /** A mirror's cut does without the topics of a transaction that has been completing for this long. */
    private static final long SLOW_MS = 500;

    /** A transaction that can no longer write to one of its topics has this long to commit what it has written. */
    private static final long FENCED_GRACE_MS = 1_000;

    /** One transactional id. */
    private static final class Entry {
        TransactionMetadata metadata;

        /** The producer's epoch before its own last InitProducerId or EndTxn, whose response may be lost. */
        ProducerIdAndEpoch lastProducer = ProducerIdAndEpoch.NONE;

        /** The partitions of the completing transaction that have no marker yet. */
        SortedMap<String, SortedSet<Integer>> unmarked = new TreeMap<>();

        /** Requests that arrived while the transaction was completing. */
        List<Postponed> postponed = new ArrayList<>(0);

        Entry(TransactionMetadata metadata) {
            this.metadata = metadata;
        }
    }

    /**
     * A request that is retried when the transaction has completed.
     *
     * @param reject runs instead if that takes too long
     */
    private record Postponed(CoordinatorTimers.Action retry, CoordinatorTimers.Action reject) {}

    /** The timer key for postponed requests. */
    private record PostponeTimeoutKey(String id) {}

    /** The producer id and epoch, or an error. If it has neither, the caller must retry with a new producer id. */
    public record ProducerResult(ErrorCode error, ProducerIdAndEpoch producer) {
        public static ProducerResult failed(ErrorCode error) {
            return new ProducerResult(error, ProducerIdAndEpoch.NONE);
        }

        public boolean needsProducerId() {
            return error == ErrorCode.NONE && producer.id() < 0;
        }
    }

    private static final ProducerResult NEEDS_PRODUCER_ID = new ProducerResult(ErrorCode.NONE, ProducerIdAndEpoch.NONE);

    private final TransactionSettings settings;
    private final MarkerHold markers;
    private final Map<String, Entry> entries = new HashMap<>();
    private final CoordinatorTimers timers = new CoordinatorTimers();
    private final CoordinatorBudget.Account memory;
    private final TransactionTopics committed = new TransactionTopics();
    private TopicOwners owners = new TopicOwners(ClusterImage.EMPTY);

    /**
     * @param markers receives the markers to write, once the decision is committed
     */
    public TransactionCoordinator(
            TransactionSettings settings, ReplyTo<PendingMarkers> markers, CoordinatorBudget.Account memory) {
        this.memory = memory;
        this.settings = settings;
        this.markers = new MarkerHold(markers, timers);
    }

    // Lifecycle.

    @Override
    public void replay(CoordinatorRecord record) {
        if (!(record.key() instanceof TransactionLogKey(String id))) {
            return;
        }
        if (record.value() instanceof TransactionLogValue value) {
            TransactionMetadata transaction = TransactionMetadata.of(value);
            memory.charge(transaction.heapBytes(id));
            @Nullable Entry previous = entries.put(id, new Entry(transaction));
            release(id, previous);
            noteCommit(previous == null ? transaction : previous.metadata, transaction);
        } else {
            release(id, entries.remove(id));
        }
    }

    /** Its markers are written between these two states. */
    private void noteCommit(TransactionMetadata before, TransactionMetadata after) {
        TransactionMetadata commit = after.state() == TransactionState.PREPARE_COMMIT ? after : before;
        if (commit.state() == TransactionState.PREPARE_COMMIT
                && !commit.partitions().isEmpty()) {
            committed.onCommit(commit.producer().id(), commit.partitions().keySet(), after.updatedMs());
        }
    }

    @Override
    public void onCompactedUntil(long timestampMs) {
        committed.onMissingUntil(timestampMs);
    }

    private void release(String id, @Nullable Entry entry) {
        if (entry != null) {
            memory.charge(-entry.metadata.heapBytes(id));
        }
    }

    @Override
    public void loaded(ClusterImage image, StepTime now, CoordinatorEffects out) {
        memory.activate(image);
        owners = new TopicOwners(image);
        entries.forEach((id, entry) -> {
            if (entry.metadata.state().isPreparing()) {
                sendMarkers(id, entry, out);
            } else {
                updateTimeout(id, entry.metadata, now);
            }
        });
        expireLater(now);
    }

    @Override
    public void unloaded() {
        memory.close();
    }

    @Override
    public void onMetadata(ClusterImage image, ImageDelta delta, StepTime now, CoordinatorEffects out) {
        // The marker sender detects deleted topics.
        owners = new TopicOwners(image);
        if (delta.mirrorTopics().stream().anyMatch(owners::isFenced)) {
            entries.forEach((id, entry) -> updateTimeout(id, entry.metadata, now));
        }
    }

    @Override
    public OptionalLong nextDeadlineMs() {
        return timers.nextMs();
    }

    @Override
    public void onTime(StepTime now, CoordinatorEffects out) {
        timers.fire(now, out);
    }

    private void put(String id, Entry entry, TransactionMetadata next, StepTime now, CoordinatorEffects out) {
        memory.charge(next.heapBytes(id) - entry.metadata.heapBytes(id));
        noteCommit(entry.metadata, next);
        entry.metadata = next;
        out.append(next.record(id));
        updateTimeout(id, next, now);
    }

    /** Schedules the abort of an ongoing transaction at its timeout. */
    private void updateTimeout(String id, TransactionMetadata transaction, StepTime now) {
        if (transaction.state() == TransactionState.ONGOING) {
            long remaining = transaction.startedMs() + transaction.timeoutMs() - now.wallMs();
            if (topicIds(transaction.partitions().keySet()).anyMatch(owners::isFenced)) {
                remaining = Math.min(remaining, FENCED_GRACE_MS);
            }
            timers.set(
                    id,
                    now.monotonicMs() + Math.clamp(remaining, 0, transaction.timeoutMs()),
                    (at, out) -> timedOut(id, at, out));
        } else {
            timers.cancel(id);
        }
    }

    /** Empty unless some topic has changed its owner. */
    private Stream<UUID> topicIds(Set<String> names) {
        return owners.image().mirrors().owners().isEmpty()
                ? Stream.empty()
                : names.stream()
                        .flatMap(name ->
                                Stream.ofNullable(owners.image().topicIds().get(name)));
    }

    /** A new InitProducerId replaces an id that a topic's former owner may have given out too. */
    private ErrorCode validateTopics(Set<String> topics, long producerId, StepTime now) {
        return topicIds(topics)
                .map(topic -> {
                    ErrorCode error = owners.coordinatorError(topic, now.wallMs());
                    return error == ErrorCode.NONE && owners.mayShareProducerId(topic, producerId)
                            ? ErrorCode.INVALID_PRODUCER_ID_MAPPING
                            : error;
                })
                .filter(error -> error != ErrorCode.NONE)
                .findFirst()
                .orElse(ErrorCode.NONE);
    }

    private void timedOut(String id, StepTime now, CoordinatorEffects out) {
        @Nullable Entry entry = entries.get(id);
        if (entry != null && entry.metadata.state() == TransactionState.ONGOING) {
            out.report(TransactionEvents.timedOut(id, entry.metadata));
            fence(id, entry, now, out);
        }
    }

    /** Aborts the transaction and fences its producer. */
    private void fence(String id, Entry entry, StepTime now, CoordinatorEffects out) {
        entry.lastProducer = ProducerIdAndEpoch.NONE;
        end(
                id,
                entry,
                entry.metadata.prepare(false, entry.metadata.producer().next(), ProducerIdAndEpoch.NONE, now.wallMs()),
                now,
                out);
    }

    // InitProducerId.

    /**
     * Assigns the transactional id to the requester, and fences its previous producer.
     *
     * @param claimed the id and epoch of a client that reinitializes after an error (KIP-360);
     *     {@link ProducerIdAndEpoch#NONE} for a new instance
     * @param newId an unused producer id, if one is available
     */
    public void initProducerId(
            String id,
            int timeoutMs,
            ProducerIdAndEpoch claimed,
            OptionalLong newId,
            ReplyTo<ProducerResult> to,
            StepTime now,
            CoordinatorEffects out) {
        if (timeoutMs <= 0 || timeoutMs > settings.timeoutMaxMs()) {
            out.reply(to, ProducerResult.failed(ErrorCode.INVALID_TRANSACTION_TIMEOUT));
            return;
        }
        @Nullable Entry entry = entries.get(id);
        if (entry == null) {
            if (newId.isEmpty()) {
                out.reply(to, NEEDS_PRODUCER_ID);
                return;
            }
            TransactionMetadata created = TransactionMetadata.create(newId.getAsLong(), timeoutMs, now.wallMs());
            if (!memory.allows(AllocationKind.NEW, created.heapBytes(id))) {
                memory.refuse("new transactional id " + id);
                out.reply(to, ProducerResult.failed(ErrorCode.POLICY_VIOLATION));
                return;
            }
            memory.charge(created.heapBytes(id));
            Entry added = new Entry(created);
            entries.put(id, added);
            put(id, added, created, now, out);
            out.reply(to, new ProducerResult(ErrorCode.NONE, created.producer()));
            return;
        }
        ProducerResult result = initProducerId(id, entry, timeoutMs, claimed, newId, now, out);
        if (result.error() != ErrorCode.CONCURRENT_TRANSACTIONS) {
            out.reply(to, result);
            return;
        }
        postpone(
                id,
                entry,
                (at, effects) -> initProducerId(id, timeoutMs, claimed, newId, to, at, effects),
                (_, effects) -> effects.reply(to, result),
                now,
                out);
    }

    private ProducerResult initProducerId(
            String id,
            Entry entry,
            int timeoutMs,
            ProducerIdAndEpoch claimed,
            OptionalLong newId,
            StepTime now,
            CoordinatorEffects out) {
        ProducerIdAndEpoch current = entry.metadata.writer();
        boolean isNewInstance = claimed.id() < 0;
        boolean isRetry = !isNewInstance && claimed.equals(entry.lastProducer);
        if (!isNewInstance && !isRetry && !claimed.equals(current)) {
            return ProducerResult.failed(ErrorCode.PRODUCER_FENCED);
        }
        if (entry.metadata.state().isPreparing()) {
            return ProducerResult.failed(ErrorCode.CONCURRENT_TRANSACTIONS);
        }
        if (entry.metadata.state() == TransactionState.ONGOING) {
            if (isRetry) {
                return ProducerResult.failed(ErrorCode.PRODUCER_FENCED);
            }
            out.report(TransactionEvents.fenced(id, entry.metadata, isNewInstance));
            fence(id, entry, now, out);
            // The abort took a new epoch, which must not fence the retry of this request.
            entry.lastProducer = isNewInstance ? ProducerIdAndEpoch.NONE : claimed;
            return ProducerResult.failed(ErrorCode.CONCURRENT_TRANSACTIONS);
        }
        if (isRetry && entry.metadata.state() == TransactionState.EMPTY) {
            return new ProducerResult(ErrorCode.NONE, current);
        }
        ProducerIdAndEpoch next = isRetry ? current : current.next();
        if (current.isExhausted() || ProducerIdRanges.isOutsideOwn(owners.image(), current.id())) {
            if (newId.isEmpty()) {
                return NEEDS_PRODUCER_ID;
            }
            next = new ProducerIdAndEpoch(newId.getAsLong(), (short) 0);
        }
        put(id, entry, entry.metadata.initialized(next, timeoutMs, now.wallMs()), now, out);
        entry.lastProducer = isNewInstance ? ProducerIdAndEpoch.NONE : claimed;
        return new ProducerResult(ErrorCode.NONE, next);
    }

    // AddPartitionsToTxn.

    /** Adds partitions to the transaction, and begins one if none is ongoing. */
    public void addPartitions(
            String id,
            ProducerIdAndEpoch requester,
            Map<String, List<Integer>> partitions,
            short version,
            ReplyTo<VerificationResult> to,
            StepTime now,
            CoordinatorEffects out) {
        @Nullable Entry entry = entries.get(id);
        ErrorCode error = validateProducer(entry, requester);
        if (error == ErrorCode.NONE) {
            error = validateTopics(partitions.keySet(), requester.id(), now);
        }
        if (entry == null || error != ErrorCode.NONE) {
            out.reply(to, new VerificationResult(error, -1));
            return;
        }
        if (entry.metadata.state().isPreparing()) {
            postpone(
                    id,
                    entry,
                    (at, effects) -> addPartitions(id, requester, partitions, version, to, at, effects),
                    (_, effects) -> effects.reply(to, new VerificationResult(ErrorCode.CONCURRENT_TRANSACTIONS, -1)),
                    now,
                    out);
            return;
        }
        if (entry.metadata.state() != TransactionState.ONGOING || !entry.metadata.containsAll(partitions)) {
            entry.lastProducer = ProducerIdAndEpoch.NONE;
            put(id, entry, entry.metadata.with(partitions, version, now.wallMs()), now, out);
        }
        out.reply(to, new VerificationResult(ErrorCode.NONE, entry.metadata.startedMs()));
    }

    /**
     * The result that a partition leader needs before it accepts the first records of a transaction.
     *
     * @param startedMs see {@link PendingMarkers#startedMs}
     */
    public record VerificationResult(ErrorCode error, long startedMs) {}

    /** Checks that the producer's ongoing transaction includes the partitions. */
    public void verify(
            String id,
            ProducerIdAndEpoch requester,
            Map<String, List<Integer>> partitions,
            ReplyTo<VerificationResult> to,
            CoordinatorEffects out) {
        @Nullable Entry entry = entries.get(id);
        ErrorCode error = validateProducer(entry, requester);
        if (entry == null || error != ErrorCode.NONE) {
            out.reply(to, new VerificationResult(error, -1));
            return;
        }
        boolean has = entry.metadata.state() == TransactionState.ONGOING && entry.metadata.containsAll(partitions);
        out.reply(
                to,
                new VerificationResult(
                        has ? ErrorCode.NONE : ErrorCode.TRANSACTION_ABORTABLE, entry.metadata.startedMs()));
    }

    private static ErrorCode validateProducer(@Nullable Entry entry, ProducerIdAndEpoch requester) {
        if (entry == null || entry.metadata.writer().id() != requester.id()) {
            return ErrorCode.INVALID_PRODUCER_ID_MAPPING;
        }
        return entry.metadata.writer().epoch() == requester.epoch() ? ErrorCode.NONE : ErrorCode.PRODUCER_FENCED;
    }

    private void postpone(
            String id,
            Entry entry,
            CoordinatorTimers.Action retry,
            CoordinatorTimers.Action reject,
            StepTime now,
            CoordinatorEffects out) {
        if (settings.completionWaitMs() <= 0 || entry.postponed.size() >= POSTPONED_MAX) {
            reject.run(now, out);
            return;
        }
        if (entry.postponed.isEmpty()) {
            timers.set(
                    new PostponeTimeoutKey(id),
                    now.monotonicMs() + settings.completionWaitMs(),
                    (at, effects) -> takePostponed(entry).forEach(one -> one.reject.run(at, effects)));
        }
        entry.postponed.add(new Postponed(retry, reject));
    }

    private static List<Postponed> takePostponed(Entry entry) {
        List<Postponed> all = entry.postponed;
        entry.postponed = new ArrayList<>(0);
        return all;
    }

    /** Completes the transaction once all its partitions have their markers. */
    private void onTransactionEnd(String id, Entry entry, StepTime now, CoordinatorEffects out) {
        put(id, entry, entry.metadata.complete(now.wallMs()), now, out);
        markers.onComplete(id, out);
        if (!entry.postponed.isEmpty()) {
            timers.cancel(new PostponeTimeoutKey(id));
            takePostponed(entry).forEach(one -> one.retry.run(now, out));
        }
    }

    // EndTxn.

    /**
     * @param newEpoch whether the client expects a new epoch in the response (KIP-890)
     */
    public void end(
            String id,
            ProducerIdAndEpoch requester,
            boolean commit,
            boolean newEpoch,
            OptionalLong newId,
            ReplyTo<ProducerResult> to,
            StepTime now,
            CoordinatorEffects out) {
        @Nullable Entry entry = entries.get(id);
        if (entry == null) {
            out.reply(to, ProducerResult.failed(ErrorCode.INVALID_PRODUCER_ID_MAPPING));
            return;
        }
        EndTxnDecision decision = newEpoch
                ? EndTxnDecision.forV2(entry.metadata, requester, commit, newId, now.wallMs())
                : EndTxnDecision.forV1(entry.metadata, requester, commit, now.wallMs());
        out.reply(
                to,
                switch (decision) {
                    case EndTxnDecision.Rejected(ErrorCode error) -> ProducerResult.failed(error);
                    case EndTxnDecision.AlreadyCompleted(ProducerIdAndEpoch producer) ->
                        new ProducerResult(ErrorCode.NONE, producer);
                    case EndTxnDecision.NeedsProducerId() -> NEEDS_PRODUCER_ID;
                    case EndTxnDecision.Accepted(TransactionMetadata next, ProducerIdAndEpoch responseProducer) -> {
                        end(id, entry, next, now, out);
                        entry.lastProducer = newEpoch ? requester : ProducerIdAndEpoch.NONE;
                        yield new ProducerResult(ErrorCode.NONE, responseProducer);
                    }
                });
    }

    private void end(String id, Entry entry, TransactionMetadata next, StepTime now, CoordinatorEffects out) {
        if (next.partitions().isEmpty()) { // The transaction has no partitions, so it needs no markers.
            put(id, entry, next.complete(now.wallMs()), now, out);
            return;
        }
        put(id, entry, next, now, out);
        sendMarkers(id, entry, out);
    }

    private void sendMarkers(String id, Entry entry, CoordinatorEffects out) {
        entry.unmarked = new TreeMap<>();
        entry.metadata.partitions().forEach((topic, ids) -> entry.unmarked.put(topic, new TreeSet<>(ids)));
        TransactionMetadata now = entry.metadata;
        boolean commit = now.state() == TransactionState.PREPARE_COMMIT;
        markers.send(
                new PendingMarkers(id, now.producer(), commit, now.startedMs(), now.version(), now.partitions()), out);
    }

    /**
     * Holds back the markers of the transactions that are decided from now on, for a backup's cut.
     *
     * @param to receives true once all earlier transactions are complete, or false if that takes too long
     */
    public void holdMarkers(long backupId, long leaseMs, ReplyTo<Boolean> to, StepTime now, CoordinatorEffects out) {
        Set<String> preparing = new HashSet<>();
        for (Map.Entry<String, Entry> entry : entries.entrySet()) {
            TransactionMetadata transaction = entry.getValue().metadata;
            if (transaction.state().isPreparing()) {
                if (now.wallMs() - transaction.updatedMs() > STUCK_MS) {
                    out.reply(to, false);
                    return;
                }
                preparing.add(entry.getKey());
            }
        }
        markers.begin(backupId, leaseMs, preparing, to, now, out);
    }

    /**
     * Like {@link #holdMarkers}, but does not wait for the transactions that are slow to complete.
     *
     * @return the producer ids of the committed ones among them
     */
    public List<Long> holdMarkersExceptStuck(
            long id, long leaseMs, ReplyTo<Boolean> to, StepTime now, CoordinatorEffects out) {
        Set<String> awaited = new HashSet<>();
        List<Long> stuck = new ArrayList<>();
        entries.forEach((name, entry) -> {
            if (entry.metadata.state() != TransactionState.PREPARE_COMMIT) {
                return;
            }
            var _ = now.wallMs() - entry.metadata.updatedMs() > SLOW_MS
                    ? stuck.add(entry.metadata.producer().id())
                    : awaited.add(name);
        });
        markers.begin(id, leaseMs, awaited, to, now, out);
        return stuck;
    }

    /** A transaction that lacks markers counts as committed just now. */
    public TransactionTopics.History history(long windowMs, StepTime now) {
        for (Entry entry : entries.values()) {
            if (entry.metadata.state() == TransactionState.PREPARE_COMMIT
                    && !entry.metadata.partitions().isEmpty()) {
                committed.onCommit(
                        entry.metadata.producer().id(),
                        entry.metadata.partitions().keySet(),
                        now.wallMs());
            }
        }
        return committed.history(windowMs, now.wallMs());
    }

    /** Whether a hold is in effect, which {@link #holdMarkers} would end. */
    public boolean isHoldingMarkers() {
        return markers.isActive();
    }

    /** Ends a hold, and returns whether it was in effect without interruption. */
    public boolean releaseMarkers(long backupId, CoordinatorEffects out) {
        return markers.end(backupId, out);
    }

    /** Whether the transaction of these markers is the current one, and still waits for some of them. */
    public boolean isCompleting(PendingMarkers order) {
        @Nullable Entry entry = entries.get(order.transactionalId());
        return entry != null
                && entry.metadata.state().isPreparing()
                && entry.metadata.producer().equals(order.producer())
                && entry.metadata.startedMs() == order.startedMs();
    }

    /** Records that partitions of a topic have their markers or were deleted. */
    public void onMarkersWritten(
            PendingMarkers order, String topic, Collection<Integer> partitions, StepTime now, CoordinatorEffects out) {
        String id = order.transactionalId();
        @Nullable Entry entry = entries.get(id);
        if (entry == null || !isCompleting(order)) {
            return; // That transaction has already completed.
        }
        @Nullable SortedSet<Integer> remaining = entry.unmarked.get(topic);
        if (remaining != null && remaining.removeAll(partitions) && remaining.isEmpty()) {
            entry.unmarked.remove(topic);
        }
        if (entry.unmarked.isEmpty()) {
            onTransactionEnd(id, entry, now, out);
        }
    }

    // Queries.

    public void describe(String id, ReplyTo<DescribeTransactionsResponse.TransactionState> to, CoordinatorEffects out) {
        @Nullable Entry entry = entries.get(id);
        out.reply(
                to,
                entry == null ? TransactionDescriber.missing(id) : TransactionDescriber.describe(id, entry.metadata));
    }

    /** Lists the transactions that match the request's filters. */
    public void list(
            TransactionFilter filter,
            ReplyTo<List<ListTransactionsResponse.TransactionState>> to,
            StepTime now,
            CoordinatorEffects out) {
        List<ListTransactionsResponse.TransactionState> found = new ArrayList<>();
        entries.forEach((id, entry) -> {
            if (filter.matches(id, entry.metadata, now.wallMs())) {
                found.add(new ListTransactionsResponse.TransactionState(
                        id,
                        entry.metadata.producer().id(),
                        entry.metadata.state().displayName()));
            }
        });
        out.reply(to, found);
    }

    /** The producer ids of the transactions that are open, or whose markers are still being written. */
    public List<Long> unfinishedProducerIds() {
        return entries.values().stream()
                .filter(entry -> !entry.metadata.partitions().isEmpty())
                .map(entry -> entry.metadata.producer().id())
                .toList();
    }

    // Expiration.

    private void expireLater(StepTime now) {
        timers.set(EXPIRY, now.monotonicMs() + settings.expiryIntervalMs(), (at, out) -> {
            expire(at, out);
            expireLater(at);
        });
    }

    private void expire(StepTime now, CoordinatorEffects out) {
        entries.entrySet().removeIf(named -> {
            TransactionMetadata transaction = named.getValue().metadata;
            boolean old = !transaction.state().isPreparing()
                    && transaction.state() != TransactionState.ONGOING
                    && now.wallMs() - transaction.updatedMs() >= settings.idExpirationMs();
            if (old) {
                release(named.getKey(), named.getValue());
                out.append(CoordinatorRecord.tombstone(new TransactionLogKey(named.getKey())));
                out.report(TransactionEvents.expired(named.getKey(), transaction, settings.idExpirationMs()));
            }
            return old;
        });
    }
}
