package io.odradek.broker.replica.rules;

import io.odradek.wire.api.ErrorCode;

/** The result of validating a fetch against the replica's state, before the log is read. */
public sealed interface FetchValidation {
    record Rejected(ErrorCode error) implements FetchValidation {}

    /** The follower's log diverges from the leader's here (KIP-595). */
    record Diverging(EpochEnd end) implements FetchValidation {}

    /** Records below {@code limit} may be sent; there are none if it equals {@code offset}. */
    record Granted(long offset, long limit) implements FetchValidation {}
}
