package io.odradek.broker.api.txn;

import io.odradek.wire.api.ErrorCode;

/** How a producer is told that another has taken its place: by a name that its version knows. */
final class ProducerFencedErrors {
    private ProducerFencedErrors() {}

    /**
     * @param minVersion the first version that knows PRODUCER_FENCED
     */
    static short code(ErrorCode error, short version, int minVersion) {
        return (error == ErrorCode.PRODUCER_FENCED && version < minVersion ? ErrorCode.INVALID_PRODUCER_EPOCH : error)
                .code();
    }
}
