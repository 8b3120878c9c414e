package io.odradek.log.io;

import static io.odradek.log.io.ObjectStoreConformance.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.common.objectstore.ObjectStore;
import io.odradek.common.objectstore.ObjectStoreException;
import io.odradek.common.objectstore.ObjectStoreException.Kind;
import io.odradek.common.objectstore.RetryingReads;
import io.odradek.common.objectstore.StoreRetries;
import io.odradek.common.objectstore.WrappedStore;
import io.odradek.log.io.SimObjectStore.Fault;
import io.odradek.log.io.SimObjectStore.Operation;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Which failed reads are blamed on their object. */
final class RetryingReadsTest {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private final SimObjectStore store = new SimObjectStore();
    private long nowNanos;

    RetryingReadsTest() {
        store.bucket().write("object", ByteBuffer.allocate(100));
    }

    private ObjectStore retrying(ObjectStore backend, long outageSeconds) {
        StoreRetries.Timer timer = (task, delayNanos) -> {
            nowNanos += delayNanos;
            task.run();
        };
        var retries = new StoreRetries(timer, () -> nowNanos, _ -> SECOND, outageSeconds * SECOND, _ -> {});
        return new RetryingReads(backend, retries, _ -> "witness");
    }

    @Test
    void anOutageIsWaitedOutAndNeverBlamedOnTheObject() {
        store.faults().outage(Fault.THROTTLED);
        assertFails(Kind.UNAVAILABLE, retrying(store, 60).getAll("object", 100));
        assertEquals(60 * SECOND, nowNanos);
    }

    @Test
    void heavyThrottlingIsNotBlamedOnTheObject() {
        store.faults().probability(Fault.THROTTLED, 0.5);
        ObjectStore reads = retrying(store, 60);
        for (int i = 0; i < 1_000; i++) {
            assertEquals(100, reads.getAll("object", 100).join().remaining());
        }
    }

    /** Amazon S3 throttles by key prefix. */
    @Test
    void aThrottledDirectoryIsNotBlamedOnItsObjects() {
        var throttling = new WrappedStore(store) {
            @Override
            public CompletableFuture<ByteBuffer> get(String key, long position, int length) {
                return key.startsWith("busy/")
                        ? CompletableFuture.failedFuture(new ObjectStoreException(Kind.UNAVAILABLE, "503 SlowDown"))
                        : super.get(key, position, length);
            }
        };
        assertFails(Kind.UNAVAILABLE, retrying(throttling, 60).get("busy/object", 0, 100));
    }

    @Test
    void anObjectWithServerErrorsGetsAsMuchTimeAsAnOutage() {
        store.bucket().setState("object", ObjectState.ROTTEN);
        assertFails(Kind.UNREADABLE, retrying(store, 60).getAll("object", 100));
        assertEquals(60 * SECOND, nowNanos);
    }

    @Test
    void anObjectThatIsTooLargeForTheLinkIsNotUnreadable() {
        var slowLink = new WrappedStore(store) {
            @Override
            public CompletableFuture<ByteBuffer> getAll(String key, int maxLength) {
                return CompletableFuture.failedFuture(ObjectStoreException.timeout("too slow"));
            }
        };
        assertFails(Kind.UNAVAILABLE, retrying(slowLink, 60).getAll("object", 100));
    }

    private long requestsUntilUnreadable(ObjectStore reads, String key) {
        long before = store.requests(Operation.GET);
        assertEquals(key, assertFails(Kind.UNREADABLE, reads.getAll(key, 100)).key());
        return store.requests(Operation.GET) - before;
    }

    @Test
    void aKnownObjectIsNotExaminedAgainUntilItHasBeenRead() {
        ObjectStore reads = retrying(store, 0);
        store.bucket().setState("object", ObjectState.HUNG);
        // Each attempt also reads the witness, the absent key and the object's first byte.
        assertEquals(5 * 4, requestsUntilUnreadable(reads, "object"));
        assertEquals(3, requestsUntilUnreadable(reads, "object"));

        store.bucket().clear(ObjectState.HUNG);
        assertEquals(100, reads.getAll("object", 100).join().remaining());
        store.bucket().setState("object", ObjectState.ROTTEN);
        assertEquals(10 * 3, requestsUntilUnreadable(reads, "object"));
    }

    @Test
    void theFirstOfManyUnreadableObjectsIsForgotten() {
        var refusal = new ObjectStoreException(Kind.MISCONFIGURED, "forbidden");
        store.bucket().write("witness", ByteBuffer.allocate(1));
        var forbidding = new WrappedStore(store) {
            @Override
            public CompletableFuture<ByteBuffer> getAll(String key, int maxLength) {
                return CompletableFuture.failedFuture(refusal);
            }
        };
        ObjectStore reads = retrying(forbidding, 0);
        for (int i = 0; i < 10_240; i++) {
            assertEquals(20, requestsUntilUnreadable(reads, "bad" + i));
        }
        assertEquals(2, requestsUntilUnreadable(reads, "bad10239"));
        assertEquals(20, requestsUntilUnreadable(reads, "bad0"));
    }
}
