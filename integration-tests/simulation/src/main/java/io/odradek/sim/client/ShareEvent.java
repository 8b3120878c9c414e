package io.odradek.sim.client;

import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** What the members of a share group did and were told, record by record. */
public sealed interface ShareEvent {
    /** Where a record is. */
    record RecordPosition(SimPartition at, long offset) {
        @Override
        public String toString() {
            return at + "@" + offset;
        }
    }

    /** One process of a broker in one leader epoch of a partition: locks last no longer. */
    record LeaderTerm(int broker, int incarnation, int leaderEpoch) {
        /** Of an answer during which it changed. */
        public static final LeaderTerm UNKNOWN = new LeaderTerm(-1, -1, -1);

        public boolean isKnown() {
            return broker >= 0;
        }
    }

    /** Tells what no client can know, for the checkers alone. */
    interface LeaderTerms {
        LeaderTerm of(int broker, SimPartition at);
    }

    /** A broker did something at some moment between a request and its answer. */
    record RequestInterval(LeaderTerm leaderTerm, long sentNanos, long receivedNanos) {
        /** Whether it began after {@code other} had ended, at the same leader or a later one. */
        public boolean follows(RequestInterval other) {
            return sentNanos >= other.receivedNanos
                    && other.leaderTerm.isKnown()
                    && leaderTerm.leaderEpoch >= other.leaderTerm.leaderEpoch;
        }

        public boolean sharesLeaderTermWith(RequestInterval other) {
            return leaderTerm.isKnown() && leaderTerm.equals(other.leaderTerm);
        }
    }

    /** What a member says of a record. */
    enum AckType {
        ACCEPT,
        RELEASE,
        REJECT,
        RENEW
    }

    /**
     * A member was given a record.
     *
     * @param count its delivery count
     * @param connected whether the broker must still take the member for connected
     */
    record Acquired(RecordPosition position, String member, int count, RequestInterval when, BooleanSupplier connected)
            implements ShareEvent {
        @Override
        public String toString() {
            return "%s acquires %s, delivery %d, %s".formatted(member, position, count, when);
        }
    }

    /**
     * A delivered record and what it says of its time, in milliseconds since the epoch.
     *
     * @param dueMs 0 without a {@code delivery.time}
     */
    record Delivered(RecordPosition position, RecordId record, long writtenMs, long dueMs, long atNanos) implements ShareEvent {}

    /**
     * An acknowledgement left. Unless it is refused, it may take effect.
     *
     * @param count of the delivery that the member means
     */
    record AckSent(RecordPosition position, String member, AckType ackType, int count, long atNanos) implements ShareEvent {}

    /** It was answered without an error. */
    record AckConfirmed(AckSent sent, RequestInterval when) implements ShareEvent {}

    /** It was answered with INVALID_RECORD_STATE. */
    record AckRejected(AckSent sent) implements ShareEvent {}

    /** The group's start offset was heard of. */
    record StartOffsetSeen(RecordPosition position, long atNanos) implements ShareEvent {}

    /**
     * The topic for dead letters has one of this record. Told at the end of a run.
     *
     * @param copy null if it has no value
     */
    record DeadLetter(RecordPosition position, int count, @Nullable RecordId copy, long writtenMs) implements ShareEvent {}
}
