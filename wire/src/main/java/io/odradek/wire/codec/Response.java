package io.odradek.wire.codec;

import io.odradek.wire.api.ApiKey;
import java.util.function.IntConsumer;

/** The body of a response. */
public interface Response extends Message {
    ApiKey apiKey();

    /** How long it tells the client to wait, in milliseconds. */
    default int throttleTimeMs() {
        return 0;
    }

    /** The same, telling the client to wait for so long; itself where it has no place for that. */
    default Response throttled(int milliseconds) {
        return this;
    }

    /** Tells its own error code and those of its topics, partitions and other parts; 0, too. */
    default void errorCodes(IntConsumer each) {}
}
