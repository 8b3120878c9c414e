package io.odradek.broker.coordinator.group.classic;

import io.odradek.broker.coordinator.runtime.CoordinatorEffects;
import io.odradek.broker.coordinator.runtime.CoordinatorTimers;
import io.odradek.broker.coordinator.runtime.StepTime;

/** The session timeouts of the members of classic groups. */
record ClassicSessionTimers(CoordinatorTimers timers, Expiry expiry) {
    /** How long a new member may wait for its first generation; clients time out after the same interval. */
    private static final long NEW_MEMBER_JOIN_TIMEOUT_MS = 300_000;

    /** Called when a member's session expires. */
    interface Expiry {
        void expired(ClassicGroup group, String memberId, StepTime now, CoordinatorEffects out);
    }

    private record Key(String groupId, String memberId) {}

    /** Restarts the session after a request from the member. */
    void renew(ClassicGroup group, ClassicMember member, StepTime now) {
        set(group, member.id(), now, member.sessionTimeoutMs());
    }

    /** Starts the timeout of a new member that waits for its first generation. */
    void startNewMember(ClassicGroup group, ClassicMember member, StepTime now) {
        set(group, member.id(), now, NEW_MEMBER_JOIN_TIMEOUT_MS);
    }

    /** Starts the timeout of a pending member, which must rejoin with the id it was given. */
    void startPending(ClassicGroup group, String memberId, int sessionTimeoutMs, StepTime now) {
        set(group, memberId, now, sessionTimeoutMs);
    }

    void cancel(ClassicGroup group, String memberId) {
        timers.cancel(new Key(group.groupId(), memberId));
    }

    private void set(ClassicGroup group, String memberId, StepTime now, long timeoutMs) {
        timers.set(
                new Key(group.groupId(), memberId),
                now.monotonicMs() + timeoutMs,
                (then, out) -> expiry.expired(group, memberId, then, out));
    }
}
