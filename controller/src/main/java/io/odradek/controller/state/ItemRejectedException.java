package io.odradek.controller.state;

import io.odradek.wire.api.ErrorCode;

/** Rejects one item of a request during validation; the other items proceed. Never escapes this package. */
@SuppressWarnings("serial")
final class ItemRejectedException extends Exception {
    private final transient ApiError error;

    ItemRejectedException(ErrorCode code, String message) {
        super(message, null, false, false);
        this.error = new ApiError(code, message);
    }

    ApiError error() {
        return error;
    }
}
