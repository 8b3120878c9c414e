package io.odradek.sim.client;

import java.util.LinkedHashMap;
import java.util.Map;

/** One transaction, as its producer knows it. */
public final class TransactionAttempt {
    /** The outcome that the producer received. */
    public enum Outcome {
        ABORTED,
        COMMITTED,
        /** The producer requested a commit and received no result. */
        UNKNOWN
    }

    private final int number;
    private final Map<RecordId, SimPartition> records = new LinkedHashMap<>();
    private Outcome outcome = Outcome.ABORTED;
    private boolean commitsOffset;

    public TransactionAttempt(int number) {
        this.number = number;
    }

    /** The attempt's number, which is also the offset that it commits for its group, if any. */
    public int number() {
        return number;
    }

    public boolean commitsOffset() {
        return commitsOffset;
    }

    void markCommitsOffset() {
        commitsOffset = true;
    }

    public void wrote(RecordId record, SimPartition at) {
        records.put(record, at);
    }

    public Map<RecordId, SimPartition> records() {
        return records;
    }

    public Outcome outcome() {
        return outcome;
    }

    public void outcome(Outcome known) {
        outcome = known;
    }

    @Override
    public String toString() {
        return "transaction " + number + " " + outcome + " " + records;
    }
}
