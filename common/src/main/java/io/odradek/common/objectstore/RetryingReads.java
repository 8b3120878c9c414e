package io.odradek.common.objectstore;

import io.odradek.common.objectstore.ObjectStoreException.Kind;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * A store that tells a read that fails because of its object from one that fails because of the store, which the error
 * does not: MinIO reports bit rot as throttling. After each failure it reads one byte of a witness, another object. If only
 * the object keeps failing, the read ends as {@link Kind#UNREADABLE}. So a read can take longer than the request timeout.
 * Thread-safe.
 */
public class RetryingReads extends WrappedStore {
    /** Chance hardly explains so many failures in a row, if the store has served another object after each. */
    private static final int OBJECT_FAILURES = 10;

    /** Attempts that time out are slow, so a few of them are enough once they have taken this long. */
    private static final long OBJECT_FAILURE_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** The store responds in that case, so the backoff stops growing at this many failures. */
    private static final int OBJECT_BACKOFF_STEPS = 5;

    private final ObjectStore store;
    private final StoreRetries retries;
    private final UnaryOperator<String> witnessOf;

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

    /** Its steps run one after the other, on any thread. */
    private final class Read {
        private final String key;
        private final long position;
        private final Supplier<CompletableFuture<ByteBuffer>> request;
        private final CompletableFuture<ByteBuffer> result = new CompletableFuture<>();
        private final long startNanos = retries.nanoTime().getAsLong();
        private int attempts;
        private int objectFailures;
        private long objectFailingSinceNanos;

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
            return responds(witness, 0)
                    .thenCompose(responds -> responds && failure.isTimeout()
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
            long now = retries.nanoTime().getAsLong();
            if (!objectAtFault) {
                objectFailures = 0;
                boolean waits = now - startNanos < retries.outageNanos();
                retryIf(waits && retries.isRetried(failure, attempts, startNanos), failure, attempts);
                return;
            }
            if (objectFailures++ == 0) {
                objectFailingSinceNanos = now;
            }
            boolean lasting = now - objectFailingSinceNanos >= OBJECT_FAILURE_NANOS;
            if (objectFailures < (lasting ? StoreRetries.ATTEMPTS_MIN : OBJECT_FAILURES)) {
                retryIf(true, failure, Math.min(objectFailures, OBJECT_BACKOFF_STEPS));
            } else {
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
