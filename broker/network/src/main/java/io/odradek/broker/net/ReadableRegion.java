package io.odradek.broker.net;

import io.netty.channel.FileRegion;
import java.io.IOException;
import java.nio.ByteBuffer;

/** A file region that is normally sent by zero-copy transfer, but can also be read into memory for TLS to encrypt. */
public interface ReadableRegion extends FileRegion {

    /**
     * Reads part of the region.
     *
     * @param from the position relative to the start of the region
     * @return the number of bytes read, or -1 if the data ends before {@code from}
     */
    int read(ByteBuffer target, long from) throws IOException;
}
