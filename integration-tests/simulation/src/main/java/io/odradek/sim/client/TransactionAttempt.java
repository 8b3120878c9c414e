package io.odradek.sim.client;

import java.util.LinkedHashMap;
import java.util.Map;

/** One transaction as its producer knows it. */
public final class TransactionAttempt {
    /** What the producer knows of its end. */
    public enum Outcome {
        ABORTED,
        COMMITTED,
        /** It asked for a commit and never heard of it. */
        UNKNOWN
    }

    private final int number;
    private final Map<RecordId, SimPartition> records = new LinkedHashMap<>();
    private Outcome outcome = Outcome.ABORTED;
    private boolean commitsOffset;

    TransactionAttempt(int number) {
        this.number = number;
    }

    /** The offset that it commits for its group, where it does. */
    public int number() {
        return number;
    }

    public boolean commitsOffset() {
        return commitsOffset;
    }

    void markCommitsOffset() {
        commitsOffset = true;
    }

    void wrote(RecordId record, SimPartition at) {
        records.put(record, at);
    }

    public Map<RecordId, SimPartition> records() {
        return records;
    }

    public Outcome outcome() {
        return outcome;
    }

    void outcome(Outcome known) {
        outcome = known;
    }

    @Override
    public String toString() {
        return "transaction " + number + " " + outcome + " " + records;
    }
}
