package io.odradek.common.objectstore;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** An {@link ObjectStore} that passes every request through {@link #send} to another, which it does not close. */
public class WrappedStore implements ObjectStore {
    private final ObjectStore delegate;

    protected WrappedStore(ObjectStore delegate) {
        this.delegate = delegate;
    }

    /** @param bytes the most that the request transfers, as far as that is known */
    protected <T> CompletableFuture<T> send(long bytes, Supplier<CompletableFuture<T>> request) {
        return request.get();
    }

    @Override
    public CompletableFuture<Void> put(String key, List<ByteBuffer> content) {
        return send(content.stream().mapToLong(ByteBuffer::remaining).sum(), () -> delegate.put(key, content));
    }

    @Override
    public CompletableFuture<ByteBuffer> get(String key, long position, int length) {
        return send(length, () -> delegate.get(key, position, length));
    }

    @Override
    public CompletableFuture<ByteBuffer> getAll(String key, int maxLength) {
        return send(maxLength, () -> delegate.getAll(key, maxLength));
    }

    @Override
    public CompletableFuture<Page> list(String prefix, String startAfter) {
        return send(0, () -> delegate.list(prefix, startAfter));
    }

    @Override
    public CompletableFuture<List<String>> listDirectories(String directory) {
        return send(0, () -> delegate.listDirectories(directory));
    }

    @Override
    public CompletableFuture<Void> delete(List<String> keys) {
        return send(0, () -> delegate.delete(keys));
    }

    @Override
    public int concurrentReads() {
        return delegate.concurrentReads();
    }

    @Override
    public String location() {
        return delegate.location();
    }

    @Override
    public void close() {}
}
