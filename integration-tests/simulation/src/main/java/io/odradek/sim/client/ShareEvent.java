package io.odradek.sim.client;

import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** A per-record event of the share group: what its members sent and received. */
public sealed interface ShareEvent {
    /** The partition and offset of a record. */
    record RecordPosition(SimPartition at, long offset) {
        @Override
        public String toString() {
            return at + "@" + offset;
        }
    }

    /** One broker incarnation in one leader epoch of a partition. Acquisition locks do not outlive it. */
    record LeaderTerm(int broker, int incarnation, int leaderEpoch) {
        /** Used when the leader changed during a request. */
        public static final LeaderTerm UNKNOWN = new LeaderTerm(-1, -1, -1);

        public boolean isKnown() {
            return broker >= 0;
        }
    }

    /** Looks up broker state that no client can see. Only for the checkers. */
    interface LeaderTerms {
        LeaderTerm of(int broker, SimPartition at);
    }

    /** The interval from a request to its response, within which the broker acted. */
    record RequestInterval(LeaderTerm leaderTerm, long sentNanos, long receivedNanos) {
        /** Whether this request began after {@code other} had ended, at the same or a later leader. */
        public boolean follows(RequestInterval other) {
            return sentNanos >= other.receivedNanos
                    && other.leaderTerm.isKnown()
                    && leaderTerm.leaderEpoch >= other.leaderTerm.leaderEpoch;
        }

        public boolean sharesLeaderTermWith(RequestInterval other) {
            return leaderTerm.isKnown() && leaderTerm.equals(other.leaderTerm);
        }
    }

    /** The acknowledgement type. */
    enum AckType {
        ACCEPT,
        RELEASE,
        REJECT,
        RENEW
    }

    /**
     * A member acquired a record.
     *
     * @param count its delivery count
     * @param connected whether the broker must still consider the member connected
     */
    record Acquired(RecordPosition position, String member, int count, RequestInterval when, BooleanSupplier connected)
            implements ShareEvent {
        @Override
        public String toString() {
            return "%s acquires %s, delivery %d, %s".formatted(member, position, count, when);
        }
    }

    /**
     * A delivered record with its timestamp and due time, in milliseconds since the epoch.
     *
     * @param dueMs 0 without a {@code delivery.time}
     */
    record Delivered(RecordPosition position, RecordId record, long writtenMs, long dueMs, long atNanos)
            implements ShareEvent {}

    /**
     * An acknowledgement was sent. It may take effect unless the broker rejects it.
     *
     * @param count the delivery count that it refers to
     */
    record AckSent(RecordPosition position, String member, AckType ackType, int count, long atNanos)
            implements ShareEvent {}

    /** The acknowledgement succeeded. */
    record AckConfirmed(AckSent sent, RequestInterval when) implements ShareEvent {}

    /** The acknowledgement failed with INVALID_RECORD_STATE. */
    record AckRejected(AckSent sent) implements ShareEvent {}

    /** A start offset of the group was observed. */
    record StartOffsetSeen(RecordPosition position, long atNanos) implements ShareEvent {}

    /**
     * The dead-letter topic has a record for this position. Reported at the end of a run.
     *
     * @param copy the copied value, or null
     */
    record DeadLetter(
            RecordPosition position, int count, @Nullable RecordId copy, long writtenMs) implements ShareEvent {}
}
