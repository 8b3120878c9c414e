package io.odradek.log.batch;

import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One record. Its buffers share memory with the batch, or with the batch's decompressed copy. */
public record LogRecord(
        long offset,
        long timestamp,
        @Nullable ByteBuffer key,
        @Nullable ByteBuffer value,
        List<Header> headers) {

    /** A record header. */
    public record Header(String key, @Nullable ByteBuffer value) {}
}
