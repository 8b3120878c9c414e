package io.odradek.broker.api.txn;

import io.odradek.wire.api.ErrorCode;

/** Maps PRODUCER_FENCED to INVALID_PRODUCER_EPOCH for request versions that do not support it. */
final class ProducerFencedErrors {
    private ProducerFencedErrors() {}

    /**
     * @param minVersion the first version that supports PRODUCER_FENCED
     */
    static short code(ErrorCode error, short version, int minVersion) {
        return (error == ErrorCode.PRODUCER_FENCED && version < minVersion ? ErrorCode.INVALID_PRODUCER_EPOCH : error)
                .code();
    }
}
