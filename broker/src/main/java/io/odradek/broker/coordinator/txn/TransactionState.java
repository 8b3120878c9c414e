package io.odradek.broker.coordinator.txn;

import java.util.Arrays;
import java.util.Optional;

/** Where a transactional id stands, with the numbers and names that Apache Kafka has for it. */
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

    /** As the tools print it. */
    public String displayName() {
        return displayName;
    }

    /**
     * @throws IllegalArgumentException if no state has this number
     */
    static TransactionState of(byte id) {
        for (TransactionState state : values()) {
            if (state.id == id) {
                return state;
            }
        }
        throw new IllegalArgumentException("no transaction state has the number " + id);
    }

    static Optional<TransactionState> named(String displayName) {
        return Arrays.stream(values())
                .filter(state -> state.displayName.equals(displayName))
                .findFirst();
    }

    /** Its end is decided, and the partitions are being told. */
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
