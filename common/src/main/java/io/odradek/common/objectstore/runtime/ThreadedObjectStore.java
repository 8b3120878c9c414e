package io.odradek.common.objectstore.runtime;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.odradek.common.objectstore.BlockingStore;
import io.odradek.common.objectstore.ObjectKeys;
import io.odradek.common.objectstore.ObjectStore;
import io.odradek.common.objectstore.ObjectStoreConfig;
import io.odradek.common.objectstore.ObjectStoreException;
import io.odradek.common.objectstore.ObjectStoreException.Kind;
import io.odradek.common.objectstore.StoreLocation;
import io.odradek.common.objectstore.StoreSetting;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs a {@link BlockingStore} on three thread pools, so that reads, writes, and listings with deletions cannot starve
 * each other. A request fails at its timeout even if its thread is stuck, as on a hung mount. Threads are never
 * interrupted, and idle ones exit. Thread-safe.
 */
final class ThreadedObjectStore implements ObjectStore {
    private static final long IDLE_MS = 60_000;

    private final ObjectStoreConfig config;
    private final Supplier<BlockingStore> factory;
    private final ThreadPoolExecutor reads;
    private final ThreadPoolExecutor writes;
    private final ThreadPoolExecutor maintenance;
    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1, threads("timer"));
    private final Set<Request<?>> pending = ConcurrentHashMap.newKeySet();
    private volatile @Nullable BlockingStore backend;
    private volatile boolean closed;

    private final class Request<T> implements Runnable {
        final CompletableFuture<T> result = new CompletableFuture<>();
        final Function<BlockingStore, @Nullable T> call;

        Request(Function<BlockingStore, @Nullable T> call) {
            this.call = call;
        }

        @Override
        public void run() {
            try {
                BlockingStore store = backend();
                // The SDK finds its services through the context class loader.
                Thread.currentThread().setContextClassLoader(store.getClass().getClassLoader());
                if (!result.isDone()) {
                    result.complete(call.apply(store));
                }
            } catch (RuntimeException | LinkageError e) {
                result.completeExceptionally(ObjectStoreException.of(e));
            }
        }
    }

    ThreadedObjectStore(ObjectStoreConfig config, Supplier<BlockingStore> factory) {
        this.config = config;
        this.factory = factory;
        reads = pool("read", config.concurrentReads());
        writes = pool("write", ObjectStoreConfig.CONCURRENT_WRITES);
        maintenance = pool("maintenance", ObjectStoreConfig.CONCURRENT_MAINTENANCE);
        timer.setRemoveOnCancelPolicy(true);
    }

    private static ThreadPoolExecutor pool(String name, int size) {
        var pool =
                new ThreadPoolExecutor(size, size, IDLE_MS, MILLISECONDS, new LinkedBlockingQueue<>(), threads(name));
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    private static ThreadFactory threads(String name) {
        return Thread.ofPlatform()
                .name("odradek-store-" + name + "-", 0)
                .daemon(true)
                .factory();
    }

    @Override
    public CompletableFuture<Void> put(String key, List<ByteBuffer> content) {
        var views = new PutContent(content);
        CompletableFuture<Void> result = submit(writes, "write", ObjectKeys.isKey(key), store -> {
            store.put(key, views);
            return null;
        });
        var _ = result.whenComplete((_, _) -> views.release());
        return result;
    }

    @Override
    public CompletableFuture<ByteBuffer> get(String key, long position, int length) {
        return read(key, position, length, null);
    }

    @Override
    public CompletableFuture<ByteBuffer> getInto(String key, long position, int length, byte[] target) {
        return read(key, position, length, target);
    }

    private CompletableFuture<ByteBuffer> read(String key, long position, int length, byte @Nullable [] target) {
        boolean valid = ObjectKeys.isKey(key) && position >= 0 && length >= 0 && position + length >= 0;
        return read(key, valid, store -> store.get(key, position, length, target));
    }

    @Override
    public CompletableFuture<ByteBuffer> getAll(String key, int maxLength) {
        return read(key, ObjectKeys.isKey(key), store -> store.getAll(key, maxLength));
    }

    private CompletableFuture<ByteBuffer> read(
            String key, boolean valid, Function<BlockingStore, @Nullable ByteBuffer> call) {
        var result = new CompletableFuture<ByteBuffer>();
        var _ = submit(reads, "read", valid, call).whenComplete((bytes, failure) -> {
            if (failure == null) {
                result.complete(bytes);
            } else {
                result.completeExceptionally(ObjectStoreException.of(failure).inReadOf(key));
            }
        });
        return result;
    }

    @Override
    public CompletableFuture<Page> list(String prefix, String startAfter) {
        return submit(maintenance, "listing", ObjectKeys.isPrefix(prefix), store -> store.list(prefix, startAfter));
    }

    @Override
    public CompletableFuture<List<String>> listDirectories(String directory) {
        return submit(
                maintenance, "listing", ObjectKeys.isDirectory(directory), store -> store.listDirectories(directory));
    }

    @Override
    public CompletableFuture<Void> delete(List<String> keys) {
        List<String> copy = List.copyOf(keys);
        boolean valid = copy.size() <= MAX_KEYS && copy.stream().allMatch(ObjectKeys::isKey);
        return submit(maintenance, "deletion", valid, store -> {
            if (!copy.isEmpty()) {
                store.delete(copy);
            }
            return null;
        });
    }

    @Override
    public int concurrentReads() {
        return config.concurrentReads();
    }

    @Override
    public String location() {
        return config.location().toString();
    }

    @Override
    public void close() {
        closed = true;
        List.of(reads, writes, maintenance).forEach(pool -> {
            pool.shutdown();
            pool.getQueue().clear();
        });
        timer.shutdownNow();
        pending.forEach(request -> request.result.completeExceptionally(closedException()));
        BlockingStore store = backend;
        if (store != null) {
            // Closing a connection can block.
            threads("close").newThread(store::close).start();
        }
    }

    /** @param valid false if an argument is malformed, which can only have come from a corrupt object */
    private <T> CompletableFuture<T> submit(
            ThreadPoolExecutor pool, String what, boolean valid, Function<BlockingStore, @Nullable T> call) {
        if (!valid) {
            return CompletableFuture.failedFuture(new ObjectStoreException(
                    Kind.CORRUPT, "Refused a %s in %s: its key or range is malformed".formatted(what, location())));
        }
        var request = new Request<>(call);
        pending.add(request);
        var _ = request.result.whenComplete((_, _) -> pending.remove(request));
        try {
            Future<?> timeout = timer.schedule(
                    () -> {
                        pool.remove(request);
                        request.result.completeExceptionally(timeoutException(what));
                    },
                    config.requestTimeoutMs(),
                    MILLISECONDS);
            var _ = request.result.whenComplete((_, _) -> timeout.cancel(false));
            pool.execute(request);
        } catch (RejectedExecutionException e) {
            request.result.completeExceptionally(closedException());
        }
        return request.result;
    }

    private BlockingStore backend() {
        BlockingStore store = backend;
        return store != null ? store : createBackend();
    }

    private synchronized BlockingStore createBackend() {
        BlockingStore store = backend;
        if (store == null && !closed) {
            store = factory.get();
            backend = store;
            if (closed) {
                store.close();
            }
        }
        if (store == null || closed) {
            throw closedException();
        }
        return store;
    }

    private ObjectStoreException timeoutException(String what) {
        String address = switch (config.location()) {
            case StoreLocation.S3 _ -> config.keyOf(StoreSetting.ENDPOINT);
            case StoreLocation.Azure _ -> config.keyOf(StoreSetting.AZURE_ENDPOINT);
            case StoreLocation.Directory directory -> directory.configKey();
        };
        return ObjectStoreException.timeout("A %s in %s timed out after %d ms: check the store, %s and %s"
                .formatted(
                        what,
                        location(),
                        config.requestTimeoutMs(),
                        address,
                        config.keyOf(StoreSetting.REQUEST_TIMEOUT_MS)));
    }

    private static ObjectStoreException closedException() {
        return new ObjectStoreException(Kind.UNAVAILABLE, "The object store is closed");
    }
}
