package io.odradek.tools.explain.facts;

import org.apache.kafka.common.TopicPartition;

/**
 * A replica that its broker knows to be corrupt or incomplete.
 *
 * @param offset the first unreadable offset; -1 if the damage is not to a single batch
 * @param detail the broker's description, with the file or the missing offsets
 */
public record DamagedReplica(int broker, TopicPartition partition, State state, long offset, String detail) {
    public enum State {
        /** A corrupt batch is being repaired from another replica. */
        REPAIRING,
        /** The last attempt to repair a corrupt batch failed. */
        UNREPAIRED,
        /** The log is incomplete, corrupt or unreadable, and waits for another replica's records. */
        DAMAGED,
        /** The follower has committed records that its leader lacks. */
        DIVERGED
    }

    public boolean isCorruptBatch() {
        return state == State.REPAIRING || state == State.UNREPAIRED;
    }

    /** One sentence. */
    public String describe() {
        String what = switch (state) {
            case REPAIRING -> "has a corrupt batch at offset %d, which is being repaired".formatted(offset);
            case UNREPAIRED -> "has a corrupt batch at offset %d, and its repair failed".formatted(offset);
            case DAMAGED -> "may lack acknowledged records";
            case DIVERGED -> "refuses to follow its leader";
        };
        return "The replica of %s on broker %d %s%s."
                .formatted(partition, broker, what, detail.isEmpty() ? "" : " (" + detail + ")");
    }
}
