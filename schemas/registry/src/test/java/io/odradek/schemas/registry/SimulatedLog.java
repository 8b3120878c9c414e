package io.odradek.schemas.registry;

import io.odradek.common.schemas.LogRecord;
import io.odradek.common.schemas.SchemaLog;
import io.odradek.schemas.registry.log.InMemorySchemaLog;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * A replicated log in {@link VirtualTime}. A batch is appended first and committed later; a change of leader may drop it in
 * between. Requests and responses are delayed and lost.
 */
final class SimulatedLog {
    final InMemorySchemaLog committed = new InMemorySchemaLog();

    /** Every record that was ever committed, whatever compaction has done since. */
    final List<LogRecord> history = new ArrayList<>();

    double faultRate;
    int conflicts;
    int lostAfterCommit;

    private record Uncommitted(List<LogRecord> records, CompletableFuture<SchemaLog.AppendResult> response) {}

    private final VirtualTime time;
    private final Random random;
    private final Deque<Uncommitted> uncommitted = new ArrayDeque<>();

    SimulatedLog(VirtualTime time, Random random) {
        this.time = time;
        this.random = random;
    }

    /** A node's connection, on which each message takes between {@code latencyMs} and twice that. */
    SchemaLog connect(int latencyMs) {
        return new SchemaLog() {
            @Override
            public CompletableFuture<AppendResult> append(long expectedEnd, List<LogRecord> records) {
                return exchange(latencyMs, () -> appendAtLeader(expectedEnd, records));
            }

            @Override
            public CompletableFuture<Long> committedEnd() {
                return exchange(latencyMs, committed::committedEnd);
            }

            @Override
            public CompletableFuture<Chunk> read(long offset) {
                return exchange(latencyMs, () -> committed.read(offset));
            }
        };
    }

    private CompletableFuture<SchemaLog.AppendResult> appendAtLeader(long expectedEnd, List<LogRecord> records) {
        if (expectedEnd
                != committed.end()
                        + uncommitted.stream()
                                .mapToInt(batch -> batch.records().size())
                                .sum()) {
            conflicts++;
            return CompletableFuture.completedFuture(new SchemaLog.AppendResult.Conflict());
        }
        Uncommitted batch = new Uncommitted(records, new CompletableFuture<>());
        uncommitted.add(batch);
        time.after(2 + stall(), this::commitOrDrop);
        return batch.response();
    }

    private void commitOrDrop() {
        if (fault()) {
            uncommitted.forEach(batch -> batch.response().completeExceptionally(new IOException("the leader changed")));
            uncommitted.clear();
        } else if (!uncommitted.isEmpty()) {
            Uncommitted batch = uncommitted.remove();
            history.addAll(batch.records());
            batch.response()
                    .complete(committed.append(committed.end(), batch.records()).join());
        }
    }

    private <T> CompletableFuture<T> exchange(int latencyMs, Supplier<CompletableFuture<T>> request) {
        CompletableFuture<T> response = new CompletableFuture<>();
        send(latencyMs, response, () -> {
            var _ = request.get().whenComplete((result, failure) -> {
                boolean sent = send(latencyMs, response, () -> {
                    if (failure == null) {
                        response.complete(result);
                    } else {
                        response.completeExceptionally(failure);
                    }
                });
                if (!sent && result instanceof SchemaLog.AppendResult.Committed) {
                    lostAfterCommit++;
                }
            });
        });
        return response;
    }

    /** A lost message mostly breaks the connection, and sometimes goes unnoticed. */
    private boolean send(int latencyMs, CompletableFuture<?> response, Runnable delivery) {
        if (!fault()) {
            time.after(latencyMs + random.nextLong(latencyMs + 1L) + stall(), delivery);
            return true;
        }
        if (random.nextInt(10) > 0) {
            time.after(latencyMs, () -> response.completeExceptionally(new IOException("connection reset")));
        }
        return false;
    }

    private long stall() {
        return fault() && random.nextInt(10) == 0 ? random.nextLong(SimulatedNode.TIMEOUT_MS / 2) : 0;
    }

    private boolean fault() {
        return random.nextDouble() < faultRate;
    }
}
