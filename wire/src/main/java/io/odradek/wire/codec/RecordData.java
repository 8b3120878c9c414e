package io.odradek.wire.codec;

import java.nio.ByteBuffer;

/**
 * Record batches in a protocol message: opaque bytes of known length. A parsed message holds {@link ByteRecords}, a
 * slice of its frame. For zero-copy fetch responses, the server supplies its own implementation (a file region, several
 * buffers) and receives it back from {@link WireWriter#drainTo}.
 */
public interface RecordData {
    int sizeInBytes();

    /**
     * Puts all the bytes at the target's position. For callers that need one contiguous buffer; it
     * may read from a file.
     */
    void copyTo(ByteBuffer target);
}
