package io.odradek.common.objectstore;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * A bucket of immutable objects: S3, Azure Blob Storage or a directory in production, a simulated store in tests. Thread-safe.
 *
 * <p>No method blocks. Every future completes within the store's request timeout, on any thread, and fails only with an
 * {@link ObjectStoreException}. A failed write or deletion may still take effect, even much later. There are no
 * conditional writes, so a key must never be written with two different contents. Callers verify the bytes that they
 * read, and bound the number of their requests in flight.
 *
 * <p>Keys are relative to the configured prefix. They consist of non-empty parts separated by {@code /}. A part has at
 * most 200 characters from {@code [A-Za-z0-9._-]} and does not begin with a dot. No key is a directory of another.
 */
public interface ObjectStore extends AutoCloseable {
    /** The maximum number of entries in a page, and of keys in a deletion. */
    int MAX_KEYS = 1_000;

    /** A listed object. */
    record Entry(String key, long size) {}

    /**
     * Part of a listing, in ascending order of keys.
     *
     * @param truncated whether more may follow the last entry; a truncated page can be short, but is never empty
     */
    record Page(List<Entry> entries, boolean truncated) {}

    /**
     * Atomically and durably stores the concatenation of {@code content}. The buffers are not modified, and the caller
     * must never modify or reuse them.
     */
    CompletableFuture<Void> put(String key, List<ByteBuffer> content);

    /**
     * Reads exactly {@code length} bytes from {@code position} into a new heap buffer; fails as corrupt if the object
     * is too short.
     */
    CompletableFuture<ByteBuffer> get(String key, long position, int length);

    /**
     * Like {@link #get}, but overwrites the start of {@code target}, and returns a view of that part. If the request
     * fails, the store may still write to the array, so the caller must drop it.
     */
    default CompletableFuture<ByteBuffer> getInto(String key, long position, int length, byte[] target) {
        return get(key, position, length)
                .thenApply(bytes -> ByteBuffer.wrap(target).put(bytes).flip());
    }

    /** Reads a whole object into a new heap buffer; fails as corrupt if it is larger than {@code maxLength}. */
    CompletableFuture<ByteBuffer> getAll(String key, int maxLength);

    /** Lists the keys that begin with {@code prefix} and sort after {@code startAfter}, which may be empty. */
    CompletableFuture<Page> list(String prefix, String startAfter);

    /**
     * Lists the names of the subdirectories of {@code directory}, which is empty or ends with {@code /}, in ascending
     * order and without slashes.
     */
    CompletableFuture<List<String>> listDirectories(String directory);

    /** Deletes up to {@link #MAX_KEYS} objects. A missing object is not an error, and a refused one keeps no other. */
    CompletableFuture<Void> delete(List<String> keys);

    /** How many reads run at a time. Further ones wait, and that time counts towards their timeout. */
    default int concurrentReads() {
        return ObjectStoreConfig.DEFAULT_CONCURRENT_READS;
    }

    /** The location for messages, such as {@code s3://bucket/prefix}; never contains credentials. */
    String location();

    /** Fails the pending requests and releases threads and connections. */
    @Override
    void close();
}
