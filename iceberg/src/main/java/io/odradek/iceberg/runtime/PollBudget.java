package io.odradek.iceberg.runtime;

import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.Deserializer;
import org.jspecify.annotations.Nullable;

/**
 * Copies keys and values, and ends a poll once they exceed a size. The consumer limits a poll only by its number of records,
 * and a small fetch can decompress to any size. When a deserializer fails, the consumer returns the earlier records, and begins
 * the next poll with the same one. Confined to the worker's thread.
 */
final class PollBudget implements Deserializer<byte[]> {
    private final long bytesMax;
    private long bytes;

    /** Tells the key and the value of one record from those of the next. */
    private @Nullable Headers current;

    PollBudget(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** Call it before each poll. */
    void reset() {
        bytes = 0;
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public byte[] deserialize(String topic, Headers headers, byte[] data) {
        if (headers != current) {
            if (bytes > bytesMax) {
                throw new SerializationException("The poll is full");
            }
            current = headers;
            for (Header header : headers) {
                bytes += header.value() == null ? 0 : header.value().length;
            }
        }
        bytes += data.length;
        return data;
    }

    @Override
    public byte[] deserialize(String topic, byte[] data) {
        return data;
    }
}
