package io.odradek.common.objectstore;

import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The backend of an {@link ObjectStore}, with the same contract, except that its methods block and throw
 * {@link ObjectStoreException}. The caller has validated the arguments. Thread-safe.
 */
public interface BlockingStore extends AutoCloseable {
    void put(String key, List<ByteBuffer> content);

    /** @param target the array to read into; null for a new one */
    ByteBuffer get(String key, long position, int length, byte @Nullable [] target);

    ByteBuffer getAll(String key, int maxLength);

    ObjectStore.Page list(String prefix, String startAfter);

    List<String> listDirectories(String directory);

    void delete(List<String> keys);

    @Override
    void close();
}
