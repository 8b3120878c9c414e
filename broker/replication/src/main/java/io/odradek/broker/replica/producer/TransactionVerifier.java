package io.odradek.broker.replica.producer;

import io.odradek.wire.api.ErrorCode;
import java.util.function.Consumer;

/** Verifies with a transaction's coordinator that a partition is part of the transaction (KIP-890). */
@FunctionalInterface
public interface TransactionVerifier {
    /**
     * @param startedMs the transaction's start time, by which the coordinator distinguishes it from the
     *     producer's other transactions; -1 if not provided
     */
    public record VerificationResult(ErrorCode error, long startedMs) {}

    /** Calls back exactly once, now or later, on the caller's event loop. */
    public void verify(
            TransactionalClient client,
            TransactionalWriter writer,
            String topic,
            int partition,
            Consumer<VerificationResult> callback);
}
