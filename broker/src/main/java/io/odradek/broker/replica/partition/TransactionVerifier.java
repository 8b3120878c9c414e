package io.odradek.broker.replica.partition;

import io.odradek.wire.api.ErrorCode;
import java.util.function.Consumer;

/** Asks the coordinator of a transaction whether a partition belongs to it (KIP-890). */
@FunctionalInterface
public interface TransactionVerifier {
    /**
     * @param startedMs when the transaction began, as its coordinator tells it from the others of
     *     its producer; -1 if it does not say
     */
    record VerificationResult(ErrorCode error, long startedMs) {}

    /** Answered once, now or later, on the shard that asks. */
    void verify(
            TransactionalClient client,
            TransactionalWriter writer,
            String topic,
            int partition,
            Consumer<VerificationResult> callback);
}
