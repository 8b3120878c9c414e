package io.odradek.schemas.registry.store;

import io.odradek.common.schemas.SchemaLog;
import io.odradek.log.shard.Shard;
import io.odradek.schemas.registry.model.RegistryError;
import io.odradek.schemas.registry.model.RegistryException;
import io.odradek.schemas.registry.rules.Operation;
import io.odradek.schemas.registry.state.RegistryState;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a {@link RegistryState} current, and stores decisions. Every node writes for itself: an append succeeds only if
 * the log still ends where the decision saw it end, so all decisions are serialized and no id can be assigned twice.
 *
 * <p>Thread-safe: all work runs on one event loop, which also completes the futures. They fail with a {@link
 * RegistryException}.
 */
public final class SchemaStore {
    private static final int QUEUED_WRITES_MAX = 1000;
    private static final int CALLS_PER_TIMEOUT = 4;

    /** A node near the leader would win every race, so after this many writes it leaves the log to the others for a moment. */
    private static final int WRITES_BETWEEN_PAUSES = 32;

    private static final long PAUSE_MS = 20;

    private final SchemaLog log;
    private final RegistryState state;
    private final Shard loop;
    private final long timeoutMs;
    private final LogCalls calls;
    private final LogFollower follower;
    private final Set<CompletableFuture<?>> requests = ConcurrentHashMap.newKeySet();
    private final Deque<PendingWrite<?>> writes = new ArrayDeque<>();
    private @Nullable PendingWrite<?> current;
    private long finishedWrites;
    private volatile boolean closed;

    public SchemaStore(SchemaLog log, RegistryState state, Shard loop, long timeoutMs, long heapBytesMax) {
        this.log = log;
        this.state = state;
        this.loop = loop;
        this.timeoutMs = timeoutMs;
        this.calls = new LogCalls(loop, Math.ceilDiv(timeoutMs, CALLS_PER_TIMEOUT));
        this.follower = new LogFollower(log, state, calls, heapBytesMax, this::onApplied);
    }

    public void start() {
        loop.execute(follower::start);
    }

    /** Whether the state has caught up with the log at least once. */
    public boolean isLoaded() {
        return follower.isLoaded();
    }

    /** Why the log cannot be read at present. */
    public Optional<String> problem() {
        return follower.problem();
    }

    /** Completes once the state has every record that was committed before this call. */
    public CompletableFuture<Void> catchUp() {
        return submit(barrier -> {
            failAfterTimeout(barrier, () -> "Timed out reading _schemas: " + follower.status());
            follower.catchUp(barrier);
        });
    }

    /** Completes once the operation's records are committed and applied here. This node's writes run one at a time. */
    public <T> CompletableFuture<T> write(Operation<T> operation) {
        return submit(result -> {
            if (writes.size() >= QUEUED_WRITES_MAX) {
                result.completeExceptionally(new RegistryException(
                        RegistryError.STORE_ERROR,
                        QUEUED_WRITES_MAX + " changes are already waiting on this node; retry later"));
                return;
            }
            PendingWrite<T> write = new PendingWrite<>(operation, result, log, state, follower, calls, loop);
            failAfterTimeout(result, () -> "Timed out writing to _schemas: " + write.status());
            writes.add(write);
            if (current == null) {
                startNextWrite();
            }
        });
    }

    /** Fails the requests in flight and all later ones. */
    public void close() {
        closed = true;
        loop.execute(() -> {
            calls.close();
            writes.clear();
            requests.forEach(SchemaStore::failAsClosed);
        });
    }

    @SuppressWarnings("UndefinedEquals") // The set of requests is meant to compare by identity.
    private <T> CompletableFuture<T> submit(Consumer<CompletableFuture<T>> task) {
        CompletableFuture<T> request = new CompletableFuture<>();
        requests.add(request);
        var _ = request.whenComplete((_, _) -> requests.remove(request));
        if (closed) {
            failAsClosed(request);
        } else {
            loop.execute(() -> {
                if (!request.isDone()) {
                    task.accept(request);
                }
            });
        }
        return request;
    }

    private void failAfterTimeout(CompletableFuture<?> request, Supplier<String> message) {
        Shard.Timer timer = calls.after(
                timeoutMs,
                () -> request.completeExceptionally(new RegistryException(RegistryError.TIMEOUT, message.get())));
        var _ = request.whenComplete((_, _) -> timer.cancel());
    }

    private void startNextWrite() {
        PendingWrite<?> write = writes.poll();
        current = write;
        if (write != null) {
            var _ = write.result()
                    .whenComplete((_, _) -> calls.after(
                            ++finishedWrites % WRITES_BETWEEN_PAUSES == 0 ? PAUSE_MS : 0, this::startNextWrite));
            write.start();
        }
    }

    private void onApplied(SchemaLog.Entry entry) {
        if (current != null) {
            current.onApplied(entry);
        }
    }

    private static void failAsClosed(CompletableFuture<?> request) {
        request.completeExceptionally(new RegistryException(
                RegistryError.STORE_ERROR, "The registry is shutting down; a change may still be stored"));
    }
}
