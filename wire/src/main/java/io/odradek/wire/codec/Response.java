package io.odradek.wire.codec;

import io.odradek.wire.api.ApiKey;
import java.util.function.IntConsumer;

/** The body of a response. */
public interface Response extends Message {
    ApiKey apiKey();

    /** The response's {@code throttle_time_ms}. */
    default int throttleTimeMs() {
        return 0;
    }

    /** A copy with this throttle time, or this response if it has no such field. */
    default Response throttled(int milliseconds) {
        return this;
    }

    /** Reports its top-level error code and those of its topics, partitions and other parts, including 0. */
    default void errorCodes(IntConsumer each) {}
}
