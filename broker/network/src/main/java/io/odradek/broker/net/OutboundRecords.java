package io.odradek.broker.net;

import io.odradek.wire.codec.RecordData;
import java.util.function.IntPredicate;

/**
 * Record data in a response that supplies its own outbound message: a file slice for zero-copy transfer, or memory that
 * is charged to a budget. Other record data is copied or wrapped according to its type.
 */
public interface OutboundRecords extends RecordData {

    /**
     * Returns a Netty {@code ByteBuf} or a {@link ReadableRegion} of exactly {@link #sizeInBytes} bytes. Called once,
     * on the connection's event loop. The channel releases the message once it is written, or immediately if the
     * connection is closed.
     *
     * @param reserveMemory tries to reserve that many bytes for an in-memory copy, which is held until the client
     *     has read it
     */
    Object toMessage(IntPredicate reserveMemory);

    /** Releases the held resources. Does nothing if already dropped or if {@link #toMessage} was called. */
    void drop();

    /** The memory that it occupies until it is sent, unless a cache can take that back. */
    default int heldBytes() {
        return 0;
    }
}
