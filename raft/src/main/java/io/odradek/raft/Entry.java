package io.odradek.raft;

import java.util.Arrays;

/**
 * One entry of the replicated log. The payload must not be modified after construction.
 *
 * @param index position in the log, from 1
 * @param term the leader's term when it was appended
 */
@SuppressWarnings("ArrayRecordComponent") // Opaque bytes, compared by content below.
public record Entry(long index, int term, Kind kind, byte[] payload) {

    /** The entry type; {@link #code} is its value on the wire and on disk. */
    public enum Kind {
        /** A command of the state machine. */
        COMMAND(0),
        /** The empty entry that opens a leader's term. */
        NO_OP(1),
        /** A new voter set. */
        VOTERS(2);

        private final int code;

        Kind(int code) {
            this.code = code;
        }

        public int code() {
            return code;
        }

        public static Kind of(int code) {
            return switch (code) {
                case 0 -> COMMAND;
                case 1 -> NO_OP;
                case 2 -> VOTERS;
                default ->
                    throw new IllegalArgumentException("Unknown kind of log entry: " + code + " (known: 0, 1, 2).");
            };
        }
    }

    /** The entry's size in all byte budgets: its payload plus a fixed overhead. */
    public int weight() {
        return payload.length + 40;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Entry(long i, int t, Kind k, byte[] p)
                && i == index
                && t == term
                && k == kind
                && Arrays.equals(p, payload);
    }

    @Override
    public int hashCode() {
        return (int) (index * 31 + term) * 31 + Arrays.hashCode(payload);
    }

    @Override
    public String toString() {
        return index + "@" + term + " " + kind + "[" + payload.length + "]";
    }
}
