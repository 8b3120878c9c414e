package io.odradek.broker.net;

import io.odradek.wire.codec.RecordData;
import java.util.function.IntPredicate;

/**
 * Record data of a response that brings its own way onto the wire: a slice of a file, or memory
 * that somebody counts. Other kinds are copied or wrapped by what they are.
 */
public interface OutboundRecords extends RecordData {

    /**
     * A Netty {@code ByteBuf} or a {@link ReadableRegion} with exactly {@link #sizeInBytes} bytes. Called
     * once, on the connection's shard; the channel releases it once it is written, or at once when
     * the connection is gone.
     *
     * @param reserveMemory whether so many bytes may be copied into memory, where they stay until the client
     *     has taken them; they are charged by asking
     */
    Object toMessage(IntPredicate reserveMemory);

    /** Lets go of what is held; nothing more if that was done or {@link #toMessage} called. */
    void drop();
}
