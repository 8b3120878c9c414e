package io.odradek.broker.coordinator.runtime;

import io.odradek.broker.replica.disk.IoExecutor;
import io.odradek.broker.replica.partition.LeaderPartition;
import io.odradek.broker.replica.producer.TransactionalWriter;
import io.odradek.common.retry.Backoff;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ImageDelta;
import io.odradek.log.partition.AppendOutcome;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.ReadOutcome;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.coordinator.CoordinatorRecord;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * One coordinator partition: runs a state machine over a partition for as long as this broker leads it. Confined to the
 * partition's event loop.
 *
 * <p>The steps of one event-loop iteration share a batch. A step completes before any of its records or responses are
 * released. If its records cannot be appended, the state machine is discarded and reloaded, so that it never serves
 * state that is not in the log.
 */
final class CoordinatorPartition<S extends CoordinatorStateMachine> {
    private static final Logger LOG = LoggerFactory.getLogger(CoordinatorPartition.class);

    /** Timers that fire while too few replicas are in sync are retried after this interval. */
    private static final long TIMER_RETRY_MS = 500;

    /** A failed load is retried with exponential backoff. */
    private static final long LOAD_BACKOFF_MIN_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final long LOAD_BACKOFF_MAX_NANOS = TimeUnit.MINUTES.toNanos(5);

    /** Consecutive reloads back off, because a full disk fails the first append of every reloaded coordinator. */
    private static final long RELOAD_BACKOFF_MIN_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private static final long RELOAD_BACKOFF_MAX_NANOS = TimeUnit.SECONDS.toNanos(1);

    private sealed interface Phase<S extends CoordinatorStateMachine> {
        record LoadInProgress<S extends CoordinatorStateMachine>(CoordinatorLoader<S> loader) implements Phase<S> {}

        record Active<S extends CoordinatorStateMachine>(S machine) implements Phase<S> {}

        /** Its log could not be read. */
        record Failed<S extends CoordinatorStateMachine>() implements Phase<S> {}

        record Closed<S extends CoordinatorStateMachine>() implements Phase<S> {}
    }

    private final Shard shard;
    private final IoExecutor io;
    private final LeaderPartition partition;
    private final CoordinatorKind<S> kind;
    private final CoordinatorRuntimeSettings settings;
    private final Supplier<ClusterImage> image;
    private final PendingReplies replies;
    private final CommittedEvents events;
    private final CoordinatorTimer timer;
    private Phase<S> phase = new Phase.Failed<>();
    private CoordinatorBatch batch;
    private long appendedEnd;
    private boolean stepping;
    private boolean appending;
    private boolean appendScheduled;
    private int loads;
    private long loadNanos;
    private final Backoff loadBackoff = Backoff.exponential(LOAD_BACKOFF_MIN_NANOS, LOAD_BACKOFF_MAX_NANOS);
    private final Backoff reloadBackoff = Backoff.exponential(RELOAD_BACKOFF_MIN_NANOS, RELOAD_BACKOFF_MAX_NANOS);
    private boolean reloadedSinceAppend;

    /**
     * @param image supplies the metadata for the state machine when it has loaded
     */
    CoordinatorPartition(
            Shard shard,
            IoExecutor io,
            LeaderPartition partition,
            CoordinatorKind<S> kind,
            CoordinatorRuntimeSettings settings,
            Supplier<ClusterImage> image) {
        this.shard = shard;
        this.io = io;
        this.partition = partition;
        this.kind = kind;
        this.settings = settings;
        this.image = image;
        this.replies = new PendingReplies(shard, TimeUnit.MILLISECONDS.toNanos(settings.replyTimeoutMs()));
        this.events = new CommittedEvents(shard, kind.events());
        this.timer = new CoordinatorTimer(shard, this::onTime);
        this.batch = new CoordinatorBatch(settings.compression());
    }

    // Lifecycle.

    void load() {
        resumeLoad(new CoordinatorLoader<>(shard, io, kind, settings.loadBytes(), partition.logStartOffset()));
    }

    /** Loads the records that {@code loader} has not yet replayed. */
    void resumeLoad(CoordinatorLoader<S> loader) {
        long startNanos = shard.nanoTime();
        loads++;
        phase = new Phase.LoadInProgress<>(loader);
        loader.readToEnd(new WholeLog(partition), new CoordinatorLoader.Listener<>() {
            @Override
            public void loaded(S machine, CoordinatorLoader<S> statistics) {
                // Fifty empty partitions at once are not worth logging.
                LOG.atLevel(statistics.isEmpty() ? Level.DEBUG : Level.INFO)
                        .log("Loaded the coordinator of {}: {}.", name(), statistics);
                loadNanos = shard.nanoTime() - startNanos;
                activate(machine);
            }

            @Override
            public void failed(String reason) {
                phase = new Phase.Failed<>();
                partition.verify(loader.offset());
                loadLater(reason);
            }
        });
    }

    /** Includes uncommitted records: a leader's log will be committed, and no response is sent before that. */
    private record WholeLog(LeaderPartition partition) implements CoordinatorLoader.Source {
        @Override
        public long end() {
            return partition.logEndOffset();
        }

        @Override
        public ReadOutcome read(long offset, int bytesMax) throws LogException {
            return partition.read(offset, bytesMax);
        }
    }

    private void loadLater(String reason) {
        LOG.error(
                "Failed to load the coordinator of {}: {}. Retrying in {} s; if the failure persists,"
                        + " move the leadership to another replica.",
                name(),
                reason,
                TimeUnit.NANOSECONDS.toSeconds(loadBackoff.peek()));
        Shard.Timer _ = shard.schedule(loadIfStillFailed(), loadBackoff.next());
    }

    private void activate(S machine) {
        loadBackoff.reset();
        appendedEnd = partition.logEndOffset();
        phase = new Phase.Active<>(machine);
        step(machine, out -> machine.loaded(image.get(), now(), out));
    }

    <R> CoordinatorStatus<R> status(Function<? super S, R> reader) {
        return switch (phase) {
            case Phase.Active<S>(S machine) ->
                new CoordinatorStatus<>(CoordinatorStatus.State.ACTIVE, loadNanos, reader.apply(machine));
            case Phase.LoadInProgress<S> _ -> new CoordinatorStatus<>(CoordinatorStatus.State.LOADING, 0, null);
            case Phase.Failed<S> _, Phase.Closed<S> _ ->
                new CoordinatorStatus<>(CoordinatorStatus.State.FAILED, 0, null);
        };
    }

    int leaderEpoch() {
        return partition.leaderEpoch();
    }

    private String name() {
        return partition.topic() + "-" + partition.key().partition();
    }

    /** Unloads the coordinator because this broker is no longer the leader. */
    void end() {
        unload(new Phase.Closed<>(), ErrorCode.NOT_COORDINATOR);
    }

    private void unload(Phase<S> next, ErrorCode error) {
        if (phase instanceof Phase.LoadInProgress<S>(CoordinatorLoader<S> loader)) {
            loader.cancel();
        } else if (phase instanceof Phase.Active<S>(S machine)) {
            machine.unloaded();
        }
        // Set first, so that a request triggered by one of the failed responses is rejected.
        phase = next;
        batch = new CoordinatorBatch(settings.compression());
        timer.cancel();
        replies.failAll(error);
    }

    private void reload(String reason) {
        LOG.warn("Reloading the coordinator of {}: {}", name(), reason);
        unload(new Phase.Failed<>(), ErrorCode.COORDINATOR_NOT_AVAILABLE);
        if (reloadedSinceAppend) {
            Shard.Timer _ = shard.schedule(loadIfStillFailed(), reloadBackoff.next());
        } else {
            reloadedSinceAppend = true;
            reloadBackoff.reset();
            shard.execute(loadIfStillFailed());
        }
    }

    private Runnable loadIfStillFailed() {
        int failed = loads;
        return () -> {
            if (phase instanceof Phase.Failed<S> && loads == failed) {
                load();
            }
        };
    }

    // Requests and events.

    <R> void submit(CoordinatorAccess access, CoordinatorStep<? super S, R> step, ReplyTo<R> to) {
        if (stepping) {
            shard.execute(() -> submit(access, step, to));
            return;
        }
        switch (phase) {
            case Phase.LoadInProgress<S> _ -> to.fail(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS);
            case Phase.Failed<S> _ -> to.fail(ErrorCode.COORDINATOR_NOT_AVAILABLE);
            case Phase.Closed<S> _ -> to.fail(ErrorCode.NOT_COORDINATOR);
            case Phase.Active<S>(S machine) -> {
                if (access == CoordinatorAccess.WRITE && !partition.hasMinIsr()) {
                    to.fail(ErrorCode.COORDINATOR_NOT_AVAILABLE);
                    return;
                }
                ReplyTo<R> tracked = replies.open(to);
                step(machine, out -> step.run(machine, tracked, now(), out), Integer.MAX_VALUE);
            }
        }
    }

    /**
     * Runs the step once the producer is verified for this partition, and appends its records as part of the
     * transaction.
     */
    <R> void submitTransactional(TransactionalWriter writer, CoordinatorStep<? super S, R> step, ReplyTo<R> to) {
        partition.verifyTransaction(writer, error -> {
            if (error != ErrorCode.NONE) {
                to.fail(error);
            } else if (phase instanceof Phase.Active<S>(S machine) && partition.hasMinIsr()) {
                ReplyTo<R> tracked = replies.open(to);
                StepEffects effects = new StepEffects(events);
                if (run(machine, out -> step.run(machine, tracked, now(), out), effects)) {
                    appendTransactional(writer, machine, effects);
                }
            } else {
                submit(CoordinatorAccess.WRITE, step, to); // Fails with the appropriate error.
            }
        });
    }

    /** Transactional and non-transactional records never share a batch. */
    private void appendTransactional(TransactionalWriter writer, S machine, StepEffects effects) {
        if (effects.records().isEmpty()) {
            respond(effects);
            return;
        }
        if (!batch.isEmpty() && !tryAppend()) {
            return;
        }
        effects.records().forEach(record -> machine.replayTransactional(writer.producerId(), record));
        batch = CoordinatorBatch.transactional(writer, partition.producer(writer.producerId()), settings.compression());
        long wallMs = shard.wallClockMs();
        effects.records().forEach(record -> batch.add(record, wallMs));
        batch.respondAfterCommit(effects.responses());
        appendBatch();
    }

    /** A marker is about to be appended: the records of earlier steps must precede it in the log. */
    void beforeMarker() {
        appendBatch();
    }

    void afterMarker(long producerId, boolean commit) {
        if (phase instanceof Phase.Active<S>(S machine)) {
            appendedEnd = partition.logEndOffset();
            step(machine, _ -> machine.onTransactionEnd(producerId, commit));
        }
    }

    void metadata(ClusterImage newer, ImageDelta delta) {
        if (phase instanceof Phase.Active<S>(S machine)) {
            step(machine, out -> machine.onMetadata(newer, delta, now(), out));
        }
    }

    private void onTime() {
        if (phase instanceof Phase.Active<S>(S machine)) {
            if (partition.hasMinIsr()) {
                step(machine, out -> machine.onTime(now(), out));
            } else {
                timer.set(now().monotonicMs() + TIMER_RETRY_MS);
            }
        }
    }

    void committed() {
        if (!appending) {
            replies.release(partition.highWatermark());
        }
    }

    private StepTime now() {
        return new StepTime(TimeUnit.NANOSECONDS.toMillis(shard.nanoTime()), shard.wallClockMs());
    }

    // Running a step.

    private interface Body {
        void run(CoordinatorEffects out);
    }

    /** Runs a step that no request has caused. A huge one is split: if it were refused, every reload would repeat it. */
    private void step(S machine, Body body) {
        step(machine, body, settings.stepBytesMax() / 2);
    }

    /** @param splitBytes the batch size at which the step's records continue in another batch */
    private void step(S machine, Body body, int splitBytes) {
        StepEffects effects = new StepEffects(events);
        if (!run(machine, body, effects)) {
            return;
        }
        if (!effects.records().isEmpty()) {
            addToBatch(effects, splitBytes);
        } else if (!effects.responses().isEmpty()) {
            respond(effects);
        }
        if (machine.needsSnapshot()) {
            writeSnapshot(machine);
        }
    }

    private void writeSnapshot(S machine) {
        appendBatch();
        if (phase instanceof Phase.Active<S>) {
            long from = partition.logEndOffset();
            step(machine, out -> {
                machine.writeSnapshot(now(), out);
                out.reply(ReplyTo.of(partition::deleteBefore, _ -> {}), from);
            });
        }
    }

    /** Returns false if the step threw and the state machine was discarded. */
    @SuppressWarnings("CatchingUnchecked") // The state that a failed step leaves behind must not be served.
    private boolean run(S machine, Body body, CoordinatorEffects effects) {
        stepping = true;
        try {
            body.run(effects);
        } catch (RuntimeException e) {
            LOG.error("Unexpected exception in the coordinator of {}; this is a bug.", name(), e);
            reload("its state may be inconsistent.");
            return false;
        } finally {
            stepping = false;
        }
        OptionalLong deadline = machine.nextDeadlineMs();
        if (deadline.isPresent()) {
            timer.set(deadline.getAsLong());
        }
        return true;
    }

    private void addToBatch(StepEffects effects, int splitBytes) {
        if (batch.isFull() && !tryAppend()) {
            return;
        }
        long wallMs = shard.wallClockMs();
        for (CoordinatorRecord record : effects.records()) {
            if (batch.uncompressedBytes() >= splitBytes && !tryAppend()) {
                return;
            }
            batch.add(record, wallMs);
        }
        batch.respondAfterCommit(effects.responses());
        if (!appendScheduled) {
            appendScheduled = true;
            shard.execute(() -> {
                appendScheduled = false;
                appendBatch();
            });
        }
    }

    private void respond(StepEffects effects) {
        if (!batch.isEmpty()) {
            batch.respondAfterCommit(effects.responses());
        } else if (appending || !replies.noneWaiting() || partition.highWatermark() < appendedEnd) {
            replies.await(appendedEnd, effects.responses());
        } else {
            effects.responses().forEach(StepEffects.PendingReply::send);
        }
    }

    private void appendBatch() {
        if (!batch.isEmpty() && tryAppend()) {
            replies.release(partition.highWatermark());
        }
    }

    /**
     * Returns false if the state machine was discarded. Releases no response, which could start a step whose records
     * overtake those of the current one.
     */
    private boolean tryAppend() {
        // The log checks only the compressed size, and would accept a batch that is too large to load.
        if (batch.uncompressedBytes() > settings.stepBytesMax()) {
            reload("its records take %d bytes, and a batch may have %d."
                    .formatted(batch.uncompressedBytes(), settings.stepBytesMax()));
            return false;
        }
        CoordinatorBatch due = batch;
        batch = new CoordinatorBatch(settings.compression());
        appending = true;
        try {
            switch (partition.append(due.build(), settings.stepBytesMax())) {
                case AppendOutcome.Appended done -> {
                    appendedEnd = done.lastOffset() + 1;
                    reloadedSinceAppend = false;
                    replies.await(appendedEnd, due.responses());
                }
                case AppendOutcome.Duplicate _ ->
                    throw new IllegalStateException("Unexpected duplicate of a coordinator batch");
                case AppendOutcome.Rejected(var _, String message, var _) ->
                    reload("failed to append its records: " + message);
            }
        } catch (LogException e) {
            reload("failed to append its records: " + e.getMessage());
        } finally {
            appending = false;
        }
        return phase instanceof Phase.Active<S>;
    }
}
