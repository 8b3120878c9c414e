package io.odradek.common.objectstore;

import io.odradek.common.objectstore.ObjectStoreException.Kind;
import java.nio.ByteBuffer;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * A store that tells a read that fails because of its object from one that fails because of the store, which the error
 * does not: MinIO reports bit rot as throttling. After each failure it reads one byte of a witness, another object, and asks
 * for an absent key beside the object, because stores throttle by prefix. If only the object keeps failing, the read ends as
 * {@link Kind#UNREADABLE}. So a read can take longer than the request timeout. Thread-safe.
 */
public class RetryingReads extends WrappedStore {
    /** Chance hardly explains so many failures in a row, if the store has served another object after each. */
    private static final int OBJECT_FAILURES = 10;

    /** An object that is forgotten is examined again. */
    private static final int UNREADABLE_KEYS_MAX = 1_024;

    /** The store responds in that case, so the backoff stops growing at this many failures. */
    private static final int OBJECT_BACKOFF_STEPS = 5;

    private final ObjectStore store;
    private final StoreRetries retries;
    private final UnaryOperator<String> witnessOf;

    /** Several jobs meet the same object. Until a read of it succeeds, one more failure is enough for each. Guarded by itself. */
    private final SequencedSet<String> unreadable = new LinkedHashSet<>();

    /** @param witnessOf by key, a key with the same permissions; its object need not exist */
    public RetryingReads(ObjectStore store, StoreRetries retries, UnaryOperator<String> witnessOf) {
        super(store);
        this.store = store;
        this.retries = retries;
        this.witnessOf = witnessOf;
    }

    @Override
    public CompletableFuture<ByteBuffer> get(String key, long position, int length) {
        return new Read(key, position, () -> store.get(key, position, length)).start();
    }

    @Override
    public CompletableFuture<ByteBuffer> getAll(String key, int maxLength) {
        return new Read(key, 0, () -> store.getAll(key, maxLength)).start();
    }

    private boolean isUnreadable(String key) {
        synchronized (unreadable) {
            return unreadable.contains(key);
        }
    }

    private void setUnreadable(String key, boolean value) {
        synchronized (unreadable) {
            if (!value) {
                unreadable.remove(key);
            } else if (unreadable.add(key) && unreadable.size() > UNREADABLE_KEYS_MAX) {
                unreadable.removeFirst();
            }
        }
    }

    /** Its steps run one after the other, on any thread. */
    private final class Read {
        private final String key;
        private final long position;
        private final Supplier<CompletableFuture<ByteBuffer>> request;
        private final CompletableFuture<ByteBuffer> result = new CompletableFuture<>();
        private final long startNanos = retries.nanoTime().getAsLong();
        private int attempts;
        private int objectFailures;

        Read(String key, long position, Supplier<CompletableFuture<ByteBuffer>> request) {
            this.key = key;
            this.position = position;
            this.request = request;
        }

        CompletableFuture<ByteBuffer> start() {
            attempt();
            return result;
        }

        private void attempt() {
            attempts++;
            var _ = request.get().whenComplete((bytes, thrown) -> {
                if (thrown == null) {
                    setUnreadable(key, false);
                    result.complete(bytes);
                    return;
                }
                ObjectStoreException failure = ObjectStoreException.of(thrown);
                if (failure.isDamage()) {
                    retryIf(retries.isRetried(failure, attempts, startNanos), failure, attempts);
                } else {
                    var _ = isObjectAtFault(failure).thenAccept(atFault -> onFailure(failure, atFault));
                }
            });
        }

        /** An object whose first byte arrives in time may just be too large for the link. */
        private CompletableFuture<Boolean> isObjectAtFault(ObjectStoreException failure) {
            String witness = witnessOf.apply(key);
            if (witness.equals(key)) {
                return CompletableFuture.completedFuture(false);
            }
            String neighbour = key.substring(0, key.lastIndexOf('/') + 1) + "absent";
            return responds(witness, 0)
                    .thenCompose(
                            responds -> responds ? responds(neighbour, 0) : CompletableFuture.completedFuture(false))
                    .thenCompose(responds -> responds && failure.isTimeout() && !isUnreadable(key)
                            ? responds(key, position).thenApply(arrives -> !arrives)
                            : CompletableFuture.completedFuture(responds));
        }

        private CompletableFuture<Boolean> responds(String object, long at) {
            return store.get(object, at, 1)
                    .handle((_, thrown) ->
                            thrown == null || ObjectStoreException.of(thrown).kind() == Kind.NOT_FOUND);
        }

        /** A broker's jobs have their own backoff for an outage, so they get no minimum of attempts. */
        private void onFailure(ObjectStoreException failure, boolean objectAtFault) {
            boolean waits = retries.nanoTime().getAsLong() - startNanos < retries.outageNanos()
                    && retries.isRetried(failure, attempts, startNanos);
            if (!objectAtFault) {
                objectFailures = 0;
                retryIf(waits, failure, attempts);
                return;
            }
            // After a timeout, the read of the first byte has failed too.
            objectFailures += failure.isTimeout() ? 2 : 1;
            if ((waits || objectFailures < OBJECT_FAILURES) && !isUnreadable(key)) {
                retryIf(true, failure, Math.min(objectFailures, OBJECT_BACKOFF_STEPS));
            } else {
                setUnreadable(key, true);
                String message = key + " cannot be read, although the store responds: " + failure.getMessage();
                result.completeExceptionally(new ObjectStoreException(Kind.UNREADABLE, message, failure).inReadOf(key));
            }
        }

        private void retryIf(boolean retried, ObjectStoreException failure, int failures) {
            if (retried) {
                retries.onRetry().accept(failure);
                retries.timer().schedule(this::attempt, retries.delayNanos().applyAsLong(failures));
            } else {
                result.completeExceptionally(failure);
            }
        }
    }
}
