package io.odradek.schemas.registry.store;

import io.odradek.common.retry.Backoff;
import io.odradek.common.schemas.SchemaLog;
import io.odradek.common.schemas.SchemaLogException;
import io.odradek.schemas.registry.model.RegistryError;
import io.odradek.schemas.registry.model.RegistryException;
import io.odradek.schemas.registry.state.RecordApplier;
import io.odradek.schemas.registry.state.RegistryState;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Confined to the store's event loop. Reads the log continuously, applies it, and completes read barriers. All barriers
 * that arrive while a request for the committed end is in flight share the next request.
 */
final class LogFollower {
    private static final Logger LOG = LoggerFactory.getLogger(LogFollower.class);
    private static final long PROBE_INTERVAL_MS = 1_000;

    /** While a cluster starts, it is normal for the topic to have no leader. */
    private static final long STARTUP_GRACE_MS = 10_000;

    /** Barriers that wait for the state to reach {@code end}, which was requested when {@code gaps} gaps had been seen. */
    private record Round(List<CompletableFuture<Void>> barriers, long end, long gaps) {}

    private final SchemaLog log;
    private final RegistryState state;
    private final RecordApplier applier;
    private final LogCalls calls;
    private final long heapBytesMax;
    private final Consumer<SchemaLog.Entry> listener;
    private final Backoff readBackoff = Backoff.exponential(10, 500);
    private final Backoff endBackoff = Backoff.exponential(10, 500);
    private final List<CompletableFuture<Void>> nextRound = new ArrayList<>();
    private final Deque<Round> rounds = new ArrayDeque<>();
    private boolean requestingEnd;
    private long gaps;
    private boolean full;
    private volatile @Nullable String problem;
    private volatile boolean loaded;

    LogFollower(
            SchemaLog log, RegistryState state, LogCalls calls, long heapBytesMax, Consumer<SchemaLog.Entry> listener) {
        this.log = log;
        this.state = state;
        this.applier = new RecordApplier(state);
        this.calls = calls;
        this.heapBytesMax = heapBytesMax;
        this.listener = listener;
    }

    void start() {
        read();
        catchUp(new CompletableFuture<>());
    }

    /** Whether the state has caught up once. Any thread may call this. */
    boolean isLoaded() {
        return loaded;
    }

    /** Why the log cannot be read at present. Any thread may call this. */
    Optional<String> problem() {
        return Optional.ofNullable(problem);
    }

    /** Why the log may be slow, for the message of a timeout. */
    String status() {
        return problem()
                .orElse(
                        loaded
                                ? "this node has read it up to offset " + state.nextOffset()
                                : "this node is still loading it");
    }

    /** Completes the barrier once the state has every record that is committed now. The caller may fail it earlier. */
    void catchUp(CompletableFuture<Void> barrier) {
        nextRound.add(barrier);
        requestEnd();
    }

    /** Applies committed entries, and skips those that the state already has. */
    void apply(List<SchemaLog.Entry> entries, long nextOffset) {
        for (SchemaLog.Entry entry : entries) {
            if (entry.offset() >= state.nextOffset()) {
                if (state.heapBytes() > heapBytesMax && entry.record().value() != null) {
                    stopAt(entry.offset());
                }
                if (full) {
                    return;
                }
                skipTo(entry.offset());
                applier.apply(entry.offset(), entry.record());
                listener.accept(entry);
            }
        }
        skipTo(nextOffset);
        completeRounds();
    }

    /** Skipping the record instead could give its id to another schema. */
    private void stopAt(long offset) {
        if (!full) {
            full = true;
            problem = "its contents exceed schema.registry.state.max.bytes at offset " + offset
                    + "; raise that setting or the heap, and restart the node";
            LOG.error("Stopped reading _schemas: {}", problem);
            probe();
        }
    }

    /** The log notices only during a call that its topic was replaced. */
    private void probe() {
        calls.after(PROBE_INTERVAL_MS, () -> calls.call(log::committedEnd, _ -> probe(), _ -> probe()));
    }

    private void skipTo(long offset) {
        if (!full && offset > state.nextOffset()) {
            gaps++;
            applier.advanceTo(offset);
        }
    }

    private void read() {
        calls.call(() -> log.read(state.nextOffset()), this::onChunk, this::onReadFailed);
    }

    private void onChunk(SchemaLog.Chunk chunk) {
        readBackoff.reset();
        if (!loaded && !full && !chunk.entries().isEmpty()) {
            problem = null;
        }
        if (problem != null && !requestingEnd && rounds.isEmpty()) {
            // Clears the problem without waiting for a request.
            catchUp(new CompletableFuture<>());
        }
        apply(chunk.entries(), chunk.nextOffset());
        if (!full) {
            read();
        }
    }

    private void onReadFailed(Throwable failure) {
        if (failure instanceof TimeoutException) {
            // The log may simply have had no new records.
            read();
        } else {
            report(LogCalls.describe(failure));
            calls.after(readBackoff.next(), this::read);
        }
    }

    private void requestEnd() {
        if (requestingEnd || nextRound.isEmpty()) {
            return;
        }
        requestingEnd = true;
        List<CompletableFuture<Void>> barriers = new ArrayList<>(nextRound);
        nextRound.clear();
        long knownOffset = state.nextOffset();
        long knownGaps = gaps;
        calls.call(
                log::committedEnd,
                end -> {
                    if (end < knownOffset) {
                        retryEnd(
                                barriers,
                                "it ends at offset " + end + ", but this node has read it up to " + knownOffset
                                        + "; if the topic was truncated or re-created, restore it and restart the node");
                    } else {
                        onEnd(new Round(barriers, end, knownGaps));
                    }
                },
                failure -> onEndFailed(barriers, failure));
    }

    private void onEnd(Round round) {
        requestingEnd = false;
        endBackoff.reset();
        rounds.removeIf(waiting -> waiting.barriers().stream().allMatch(CompletableFuture::isDone));
        rounds.add(round);
        completeRounds();
    }

    private void onEndFailed(List<CompletableFuture<Void>> barriers, Throwable failure) {
        String reason = LogCalls.describe(failure);
        if (failure instanceof SchemaLogException known && !known.isRetriable()) {
            var refusal = new RegistryException(RegistryError.STORE_ERROR, "Cannot use _schemas: " + reason);
            barriers.forEach(barrier -> barrier.completeExceptionally(refusal));
            // This barrier finishes the load, and clears the problem, once it has been fixed.
            retryEnd(List.of(new CompletableFuture<>()), reason);
        } else {
            retryEnd(barriers, reason);
        }
    }

    private void retryEnd(List<CompletableFuture<Void>> barriers, String reason) {
        report(reason);
        nextRound.addAll(0, barriers);
        nextRound.removeIf(CompletableFuture::isDone);
        calls.after(endBackoff.next(), () -> {
            requestingEnd = false;
            requestEnd();
        });
    }

    private void completeRounds() {
        while (!rounds.isEmpty() && rounds.element().end() <= state.nextOffset()) {
            Round round = rounds.remove();
            if (round.gaps() == gaps) {
                loaded = true;
                if (!full) {
                    problem = null;
                }
                round.barriers().forEach(barrier -> barrier.complete(null));
            } else {
                // Compaction may have dropped a record below that end in favour of one above it.
                nextRound.addAll(round.barriers());
            }
        }
        requestEnd();
    }

    private void report(String reason) {
        if (full) {
            return;
        }
        boolean first = problem == null;
        problem = reason;
        if (first && loaded) {
            warn();
        } else if (first) {
            warnAfterGrace();
        }
    }

    /** The registry starts before its node has joined the cluster, which may take any time. */
    private void warnAfterGrace() {
        boolean inService = log.isNodeInService();
        calls.after(STARTUP_GRACE_MS, () -> {
            if (inService) {
                warn();
            } else if (problem != null) {
                warnAfterGrace();
            }
        });
    }

    private void warn() {
        if (problem != null && !full) {
            LOG.warn("Failed to read _schemas; retrying: {}", problem);
        }
    }
}
