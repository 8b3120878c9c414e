package io.odradek.broker.coordinator.group.consumer;

/** A member's progress towards its target assignment (KIP-848). The codes are persisted. */
enum MemberState {
    /** The member is at the target epoch and owns its whole target assignment. */
    STABLE(0),
    /** The member must revoke partitions before it can advance. */
    UNREVOKED_PARTITIONS(1),
    /** The member is at the target epoch, but other members have not yet released some of its partitions. */
    UNRELEASED_PARTITIONS(2);

    private final byte code;

    MemberState(int code) {
        this.code = (byte) code;
    }

    byte code() {
        return code;
    }

    static MemberState ofCode(byte code) {
        for (MemberState state : values()) {
            if (state.code == code) {
                return state;
            }
        }
        throw new IllegalArgumentException("Unknown consumer group member state "
                + code
                + ": the record may have been written by a newer version");
    }
}
