package io.odradek.broker.coordinator.txn;

import io.odradek.wire.api.ErrorCode;
import java.util.OptionalLong;

/**
 * The outcome of an EndTxn request. A late or retried request never affects another transaction: with transaction
 * version 2, each transaction has its own producer epoch.
 */
sealed interface EndTxnDecision {
    record Rejected(ErrorCode error) implements EndTxnDecision {}

    /** The transaction has already ended this way; the first response was lost. */
    record AlreadyCompleted(ProducerIdAndEpoch producer) implements EndTxnDecision {}

    /**
     * The outcome is decided by this request.
     *
     * @param responseProducer the producer id and epoch to use from now on
     */
    record Accepted(TransactionMetadata next, ProducerIdAndEpoch responseProducer) implements EndTxnDecision {}

    /** The producer id's epochs are exhausted: the caller must retry with a new id. */
    record NeedsProducerId() implements EndTxnDecision {}

    EndTxnDecision CONCURRENT = new Rejected(ErrorCode.CONCURRENT_TRANSACTIONS);
    EndTxnDecision INVALID_STATE = new Rejected(ErrorCode.INVALID_TXN_STATE);
    EndTxnDecision FENCED = new Rejected(ErrorCode.PRODUCER_FENCED);
    EndTxnDecision UNKNOWN = new Rejected(ErrorCode.INVALID_PRODUCER_ID_MAPPING);

    /** Decides for a client that keeps its epoch across transactions (transaction version 1). */
    static EndTxnDecision forV1(TransactionMetadata current, ProducerIdAndEpoch requester, boolean commit, long nowMs) {
        if (requester.id() != current.producer().id()) {
            return UNKNOWN;
        }
        if (requester.epoch() != current.producer().epoch()) {
            return FENCED;
        }
        return switch (current.state()) {
            case ONGOING ->
                new Accepted(current.prepare(commit, current.producer(), ProducerIdAndEpoch.NONE, nowMs), requester);
            case PREPARE_COMMIT, PREPARE_ABORT ->
                current.state() == TransactionState.prepareState(commit) ? CONCURRENT : INVALID_STATE;
            case COMPLETE_COMMIT, COMPLETE_ABORT ->
                current.state() == TransactionState.completeState(commit)
                        ? new AlreadyCompleted(requester)
                        : INVALID_STATE;
            case EMPTY, DEAD, PREPARE_EPOCH_FENCE -> INVALID_STATE;
        };
    }

    /** Decides for a client that gets a new epoch with every EndTxn (transaction version 2, KIP-890). */
    static EndTxnDecision forV2(
            TransactionMetadata current, ProducerIdAndEpoch requester, boolean commit, OptionalLong newId, long nowMs) {
        boolean retry = isRetry(current, requester);
        if (!retry && requester.id() != current.writer().id()) {
            return UNKNOWN;
        }
        if (!retry && requester.epoch() != current.writer().epoch()) {
            return FENCED;
        }
        return switch (current.state()) {
            case ONGOING -> retry ? FENCED : decide(current, commit, newId, nowMs);
            case PREPARE_COMMIT, PREPARE_ABORT ->
                !retry || current.state() == TransactionState.prepareState(commit) ? CONCURRENT : INVALID_STATE;
            case COMPLETE_COMMIT, COMPLETE_ABORT -> {
                if (retry) {
                    yield current.state() == TransactionState.completeState(commit)
                            ? new AlreadyCompleted(current.producer())
                            : INVALID_STATE;
                }
                yield commit ? INVALID_STATE : decide(current, false, newId, nowMs);
            }
            case EMPTY -> retry ? FENCED : commit ? INVALID_STATE : decide(current, false, newId, nowMs);
            case DEAD, PREPARE_EPOCH_FENCE -> INVALID_STATE;
        };
    }

    /** Whether this is a retry from a client that has not received the response with the next epoch. */
    private static boolean isRetry(TransactionMetadata current, ProducerIdAndEpoch requester) {
        return requester.id() == current.producer().id()
                ? requester.epoch() == current.producer().epoch() - 1
                : requester.id() == current.previousId()
                        && requester.isExhausted()
                        && current.producer().epoch() == 0;
    }

    private static EndTxnDecision decide(TransactionMetadata current, boolean commit, OptionalLong newId, long nowMs) {
        ProducerIdAndEpoch markerProducer = current.producer().next();
        if (!current.producer().isExhausted()) {
            return new Accepted(
                    current.prepare(commit, markerProducer, ProducerIdAndEpoch.NONE, nowMs), markerProducer);
        }
        if (newId.isEmpty()) {
            return new NeedsProducerId();
        }
        ProducerIdAndEpoch successor = new ProducerIdAndEpoch(newId.getAsLong(), (short) 0);
        return new Accepted(current.prepare(commit, markerProducer, successor, nowMs), successor);
    }
}
