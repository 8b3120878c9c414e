package io.odradek.broker.coordinator.txn;

import java.util.Arrays;
import java.util.Optional;

/** The state of a transactional id, with Apache Kafka's ids and names. */
public enum TransactionState {
    EMPTY(0, "Empty"),
    ONGOING(1, "Ongoing"),
    PREPARE_COMMIT(2, "PrepareCommit"),
    PREPARE_ABORT(3, "PrepareAbort"),
    COMPLETE_COMMIT(4, "CompleteCommit"),
    COMPLETE_ABORT(5, "CompleteAbort"),
    DEAD(6, "Dead"),
    PREPARE_EPOCH_FENCE(7, "PrepareEpochFence");

    private final byte id;
    private final String displayName;

    TransactionState(int id, String displayName) {
        this.id = (byte) id;
        this.displayName = displayName;
    }

    byte id() {
        return id;
    }

    /** The name that the tools print. */
    public String displayName() {
        return displayName;
    }

    /**
     * @throws IllegalArgumentException if no state has this id
     */
    static TransactionState of(byte id) {
        for (TransactionState state : values()) {
            if (state.id == id) {
                return state;
            }
        }
        throw new IllegalArgumentException("Unknown transaction state id " + id);
    }

    static Optional<TransactionState> named(String displayName) {
        return Arrays.stream(values())
                .filter(state -> state.displayName.equals(displayName))
                .findFirst();
    }

    /** Whether the outcome is decided and the markers are being written. */
    boolean isPreparing() {
        return this == PREPARE_COMMIT || this == PREPARE_ABORT;
    }

    static TransactionState prepareState(boolean commit) {
        return commit ? PREPARE_COMMIT : PREPARE_ABORT;
    }

    static TransactionState completeState(boolean commit) {
        return commit ? COMPLETE_COMMIT : COMPLETE_ABORT;
    }
}
