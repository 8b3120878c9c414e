package io.odradek.broker.convert;

import io.odradek.wire.api.ErrorCode;

/**
 * Maps error codes to those that older Produce and Fetch versions define. An old client would treat an unknown code as
 * fatal, or wrongly as retriable.
 */
public final class LegacyErrorCodes {
    private static final short PRODUCE_STORAGE_ERROR_VERSION = 4;
    private static final short PRODUCE_INVALID_RECORD_VERSION = 3;
    private static final short PRODUCE_ABORTABLE_VERSION = 11;
    private static final short FETCH_STORAGE_ERROR_VERSION = 6;

    private LegacyErrorCodes() {}

    public static ErrorCode produce(short version, ErrorCode error) {
        if (version < PRODUCE_STORAGE_ERROR_VERSION && error == ErrorCode.KAFKA_STORAGE_ERROR) {
            return ErrorCode.NOT_LEADER_OR_FOLLOWER;
        }
        if (version < PRODUCE_ABORTABLE_VERSION && error == ErrorCode.TRANSACTION_ABORTABLE) {
            return ErrorCode.INVALID_TXN_STATE;
        }
        if (version < PRODUCE_INVALID_RECORD_VERSION) {
            return switch (error) {
                case INVALID_RECORD -> ErrorCode.CORRUPT_MESSAGE;
                case UNSUPPORTED_COMPRESSION_TYPE -> ErrorCode.UNKNOWN_SERVER_ERROR;
                default -> error;
            };
        }
        return error;
    }

    public static ErrorCode fetch(short version, ErrorCode error) {
        return version < FETCH_STORAGE_ERROR_VERSION && error == ErrorCode.KAFKA_STORAGE_ERROR
                ? ErrorCode.NOT_LEADER_OR_FOLLOWER
                : error;
    }
}
