package io.odradek.common.objectstore.runtime;

import io.odradek.common.objectstore.ObjectStoreException;
import java.nio.ByteBuffer;
import java.util.AbstractList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The buffers of a PUT, until its request ends. After a timeout the caller reuses their share of its memory budget, so a
 * thread that is stuck must not keep them reachable. Thread-safe.
 */
final class PutContent extends AbstractList<ByteBuffer> {
    private final int size;
    private volatile @Nullable List<ByteBuffer> buffers;

    PutContent(List<ByteBuffer> content) {
        this.size = content.size();
        this.buffers = content.stream().map(ByteBuffer::slice).toList();
    }

    /** Later reads fail, so that a partial object is never stored. */
    void release() {
        buffers = null;
    }

    @Override
    public ByteBuffer get(int index) {
        @Nullable List<ByteBuffer> current = buffers;
        if (current == null) {
            throw new ObjectStoreException(ObjectStoreException.Kind.UNAVAILABLE, "The write was abandoned");
        }
        return current.get(index);
    }

    @Override
    public int size() {
        return size;
    }
}
