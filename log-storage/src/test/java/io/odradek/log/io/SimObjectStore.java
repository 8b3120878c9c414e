package io.odradek.log.io;

import io.odradek.common.objectstore.ObjectKeys;
import io.odradek.common.objectstore.ObjectStore;
import io.odradek.common.objectstore.ObjectStoreConfig;
import io.odradek.common.objectstore.ObjectStoreException;
import io.odradek.common.objectstore.ObjectStoreException.Kind;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A deterministic in-memory {@link ObjectStore}: one client's view of a {@link SimBucket}. {@link #newView} gives each
 * process its own, which {@link #kill} ends. A malformed key, or a second content for a key, throws an
 * {@link AssertionError}.
 *
 * <p>There are three modes: {@link #SimObjectStore()} completes each request before it returns, {@link #manual} waits
 * for {@link #step}, and {@link #SimObjectStore(Scheduler, RandomGenerator)} runs on a simulator's clock. In the first
 * two, {@link Fault#LATE} requests take effect in {@link #landLateRequests}.
 *
 * <p>Not thread-safe.
 */
public final class SimObjectStore implements ObjectStore {
    /** Runs tasks in simulated time. It must outlive every process, because their requests do. */
    public interface Scheduler {
        void schedule(long delayMs, Runnable task);
    }

    /** The kinds of requests. */
    public enum Operation {
        PUT,
        GET,
        LIST,
        DELETE
    }

    /** What can go wrong with a request. */
    public enum Fault {
        /** A 503 response; the request has no effect. */
        THROTTLED,
        /** A 403 response; the request has no effect. */
        DENIED,
        /** The request times out and has no effect. */
        STALL,
        /** The request takes effect, and then its connection breaks. */
        LOST_RESPONSE,
        /** A PUT or DELETE times out, and takes effect later. */
        LATE,
        /** A DELETE removes only some of its objects, and fails. */
        PARTIAL_DELETE,
        /** A response body ends early: {@code get} fails, and {@code getAll} returns too few bytes. */
        CUT_BODY,
        /** A response body has one wrong bit; the stored object is intact. */
        FLIPPED_BIT,
        /** A page has at most 3 entries. */
        SHORT_PAGE;

        public boolean appliesTo(Operation operation) {
            return switch (this) {
                case THROTTLED, DENIED, STALL, LOST_RESPONSE -> true;
                case LATE -> operation == Operation.PUT || operation == Operation.DELETE;
                case PARTIAL_DELETE -> operation == Operation.DELETE;
                case CUT_BODY, FLIPPED_BIT -> operation == Operation.GET;
                case SHORT_PAGE -> operation == Operation.LIST;
            };
        }
    }

    /** The state that all views share. */
    private static final class Service {
        final SimBucket bucket = new SimBucket();
        final Map<Operation, Long> requests = new EnumMap<>(Operation.class);
        final Queue<Runnable> steps = new ArrayDeque<>();
        final Queue<Runnable> late = new ArrayDeque<>();
        final SimStoreFaults faults;
        Scheduler scheduler = (_, task) -> task.run();
        Scheduler lateScheduler = (_, task) -> late.add(task);
        int unfinished;

        Service(RandomGenerator random) {
            faults = new SimStoreFaults(random);
        }
    }

    private final Service service;
    private final Map<Long, CompletableFuture<?>> pending = new LinkedHashMap<>();
    private long nextRequestId;
    private @Nullable Fault outage;
    private boolean closed;
    private boolean dead;
    private int concurrentReads = ObjectStoreConfig.DEFAULT_CONCURRENT_READS;

    /** Creates a store that completes each request before it returns. */
    public SimObjectStore() {
        this(new SplittableRandom(1));
    }

    /** Creates a store that completes each request before it returns, and chooses faults with {@code random}. */
    public SimObjectStore(RandomGenerator random) {
        this(new Service(random));
    }

    public SimObjectStore(Scheduler scheduler, RandomGenerator random) {
        this(random);
        service.scheduler = scheduler;
        service.lateScheduler = scheduler;
    }

    private SimObjectStore(Service service) {
        this.service = service;
    }

    /** Creates a store in which a request takes two {@link #step}s: one takes effect, and one responds. */
    public static SimObjectStore manual() {
        var store = new SimObjectStore();
        store.service.scheduler = (_, task) -> store.service.steps.add(task);
        return store;
    }

    /** Returns another client of the same bucket, with the same faults and counters. */
    public SimObjectStore newView() {
        return new SimObjectStore(service);
    }

    public SimBucket bucket() {
        return service.bucket;
    }

    public SimStoreFaults faults() {
        return service.faults;
    }

    /** Injects {@code fault} into every request of this view to which it applies; null ends the outage. */
    public void outage(@Nullable Fault fault) {
        outage = fault;
    }

    /** Ends this view's process: its futures never complete, but the requests that it has sent still take effect. */
    public void kill() {
        dead = true;
        pending.clear();
    }

    /** Returns the number of requests of all views, including failed ones. */
    public long requests(Operation operation) {
        return service.requests.getOrDefault(operation, 0L);
    }

    /** Returns the number of this view's requests that await a response. */
    public int pendingRequests() {
        return pending.size();
    }

    /** Returns whether no request of any view can still take effect. */
    public boolean isQuiet() {
        return service.unfinished == 0;
    }

    /** Runs the oldest step of a {@link #manual} store; returns false if there is none. */
    public boolean step() {
        Runnable step = service.steps.poll();
        if (step != null) {
            step.run();
        }
        return step != null;
    }

    /** Runs steps until none is left; returns whether there was any. */
    public boolean stepAll() {
        boolean any = false;
        while (step()) {
            any = true;
        }
        return any;
    }

    /** Lets the {@link Fault#LATE} requests take effect, unless the store has a scheduler. */
    public void landLateRequests() {
        while (!service.late.isEmpty()) {
            service.late.remove().run();
        }
    }

    @Override
    public CompletableFuture<Void> put(String key, List<ByteBuffer> content) {
        var joined = ByteBuffer.allocate(
                content.stream().mapToInt(ByteBuffer::remaining).sum());
        content.forEach(buffer -> joined.put(buffer.duplicate()));
        @SuppressWarnings("ByteBufferBackingArray") // The buffer was allocated above.
        byte[] bytes = joined.array();
        bucket().checkPut(key, bytes);
        return request(Operation.PUT, key, _ -> {
            bucket().put(key, bytes);
            return null;
        });
    }

    @Override
    public CompletableFuture<ByteBuffer> get(String key, long position, int length) {
        bucket().checkKey(key);
        bucket().require(position >= 0 && length >= 0, "Negative range", key);
        return request(Operation.GET, key, fault -> {
            ByteBuffer object = stored(key, position, length);
            if (position > object.remaining() - length || fault == Fault.CUT_BODY) {
                throw new ObjectStoreException(Kind.CORRUPT, key + " ends before byte " + (position + length));
            }
            return body(object.slice((int) position, length), fault);
        });
    }

    /** Sets what the store reports; it does not enforce it. */
    public void concurrentReads(int count) {
        concurrentReads = count;
    }

    @Override
    public int concurrentReads() {
        return concurrentReads;
    }

    @Override
    public CompletableFuture<ByteBuffer> getAll(String key, int maxLength) {
        bucket().checkKey(key);
        return request(Operation.GET, key, fault -> {
            ByteBuffer object = stored(key, 0, maxLength);
            if (object.remaining() > maxLength) {
                throw new ObjectStoreException(Kind.CORRUPT, key + " is larger than " + maxLength + " bytes");
            }
            if (fault == Fault.CUT_BODY && object.hasRemaining()) {
                object.limit(faults().nextInt(object.limit()));
            }
            return body(object, fault);
        });
    }

    @Override
    public CompletableFuture<Page> list(String prefix, String startAfter) {
        bucket().require(ObjectKeys.isPrefix(prefix), "Malformed prefix", prefix);
        return request(
                Operation.LIST, prefix, fault -> bucket().page(prefix, startAfter, faults().nextPageSize(fault)));
    }

    @Override
    public CompletableFuture<List<String>> listDirectories(String directory) {
        bucket().require(ObjectKeys.isDirectory(directory), "Malformed directory", directory);
        return request(Operation.LIST, directory, _ -> bucket().directories(directory));
    }

    @Override
    public CompletableFuture<Void> delete(List<String> keys) {
        List<String> copy = List.copyOf(keys);
        bucket().require(copy.size() <= MAX_KEYS, "Too many keys in a deletion", copy.size());
        copy.forEach(bucket()::checkKey);
        return request(Operation.DELETE, copy.size() + " keys", fault -> {
            for (String key : copy) {
                if (!isIn(key, ObjectState.LOCKED) && (fault != Fault.PARTIAL_DELETE || faults().nextInt(2) == 0)) {
                    bucket().delete(key);
                }
            }
            // Nobody hears the refusal of a late request.
            if (fault != Fault.LATE && copy.stream().anyMatch(key -> isIn(key, ObjectState.LOCKED))) {
                throw failure(Fault.DENIED, Operation.DELETE, "a locked object");
            }
            return null;
        });
    }

    @Override
    public String location() {
        return "sim://bucket";
    }

    @Override
    public void close() {
        closed = true;
        List<CompletableFuture<?>> failed = List.copyOf(pending.values());
        pending.clear();
        failed.forEach(future -> future.completeExceptionally(closedException()));
    }

    private <T> CompletableFuture<T> request(
            Operation operation, String subject, Function<@Nullable Fault, @Nullable T> effect) {
        var future = new CompletableFuture<T>();
        if (dead || closed) {
            return dead ? future : CompletableFuture.failedFuture(closedException());
        }
        service.requests.merge(operation, 1L, Long::sum);
        long id = nextRequestId++;
        pending.put(id, future);
        Fault fault = operation == Operation.GET && isIn(subject, ObjectState.HUNG)
                ? Fault.STALL
                : faults().next(operation, subject, outage);
        long latencyMs = faults().nextLatencyMs();
        if (fault == Fault.LATE) {
            service.unfinished++;
            service.lateScheduler.schedule(faults().nextLateMs(), () -> {
                service.unfinished--;
                var _ = effect.apply(fault);
            });
        }
        if (fault == Fault.THROTTLED || fault == Fault.DENIED || fault == Fault.STALL || fault == Fault.LATE) {
            long delayMs = fault == Fault.STALL || fault == Fault.LATE ? faults().timeoutMs() : latencyMs;
            respond(id, delayMs, () -> future.completeExceptionally(failure(fault, operation, subject)));
            return future;
        }
        service.unfinished++;
        service.scheduler.schedule(latencyMs / 2, () -> {
            service.unfinished--;
            Runnable response;
            try {
                T result = effect.apply(fault);
                response = () -> future.complete(result);
            } catch (ObjectStoreException e) {
                response = () -> future.completeExceptionally(operation == Operation.GET ? e.inReadOf(subject) : e);
            }
            if (fault == Fault.LOST_RESPONSE || fault == Fault.PARTIAL_DELETE) {
                response = () -> future.completeExceptionally(failure(fault, operation, subject));
            }
            respond(id, latencyMs - latencyMs / 2, response);
        });
        return future;
    }

    private void respond(long id, long delayMs, Runnable response) {
        service.scheduler.schedule(delayMs, () -> {
            if (pending.remove(id) != null) {
                response.run();
            }
        });
    }

    private boolean isIn(String key, ObjectState state) {
        return bucket().stateOf(key).equals(Optional.of(state));
    }

    private ByteBuffer stored(String key, long position, int length) {
        ByteBuffer object = bucket().read(key)
                .filter(_ -> !isIn(key, ObjectState.ONLY_LISTED))
                .orElseThrow(() -> new ObjectStoreException(Kind.NOT_FOUND, key + " does not exist"));
        long middle = object.remaining() / 2;
        if (isIn(key, ObjectState.ARCHIVED)) {
            throw new ObjectStoreException(Kind.UNREADABLE, key + " is archived");
        } else if (isIn(key, ObjectState.FORBIDDEN)) {
            throw failure(Fault.DENIED, Operation.GET, key);
        } else if (isIn(key, ObjectState.ROTTEN)
                || (isIn(key, ObjectState.BAD_BLOCK) && position <= middle && middle < position + length)) {
            throw failure(Fault.THROTTLED, Operation.GET, key);
        }
        return object;
    }

    private ByteBuffer body(ByteBuffer range, @Nullable Fault fault) {
        byte[] bytes = new byte[range.remaining()];
        range.get(bytes);
        if (fault == Fault.FLIPPED_BIT && bytes.length > 0) {
            bytes[faults().nextInt(bytes.length)] ^= (byte) (1 << faults().nextInt(8));
        }
        return ByteBuffer.wrap(bytes);
    }

    private static ObjectStoreException failure(Fault fault, Operation operation, String subject) {
        String message = operation + " of " + subject + " failed: simulated " + fault;
        ObjectStoreException failure = switch (fault) {
            case DENIED -> new ObjectStoreException(Kind.MISCONFIGURED, message);
            case STALL, LATE -> ObjectStoreException.timeout(message);
            default -> new ObjectStoreException(Kind.UNAVAILABLE, message);
        };
        return operation == Operation.GET ? failure.inReadOf(subject) : failure;
    }

    private static ObjectStoreException closedException() {
        return new ObjectStoreException(Kind.UNAVAILABLE, "The object store is closed");
    }
}
