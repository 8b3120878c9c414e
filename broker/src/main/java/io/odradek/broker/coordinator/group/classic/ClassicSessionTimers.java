package io.odradek.broker.coordinator.group.classic;

import io.odradek.broker.coordinator.runtime.CoordinatorEffects;
import io.odradek.broker.coordinator.runtime.StepTime;
import io.odradek.broker.coordinator.runtime.CoordinatorTimers;

/** Session timeouts of classic members: until when each of them must be heard. */
final class ClassicSessionTimers {
    /** How long one that never was in a generation may wait for its first: clients give up then. */
    private static final long NEW_MEMBER_JOIN_TIMEOUT_MS = 300_000;

    /** What happens to a member nobody hears of. */
    interface Expiry {
        void expired(ClassicGroup group, String memberId, StepTime now, CoordinatorEffects out);
    }

    private record Key(String groupId, String memberId) {}

    private final CoordinatorTimers timers;
    private final Expiry expiry;

    ClassicSessionTimers(CoordinatorTimers timers, Expiry expiry) {
        this.timers = timers;
        this.expiry = expiry;
    }

    /** The member was heard of. */
    void renew(ClassicGroup group, ClassicMember member, StepTime now) {
        set(group, member.id(), now, member.sessionTimeoutMs());
    }

    /** A new member waits for its first generation. */
    void startNewMember(ClassicGroup group, ClassicMember member, StepTime now) {
        set(group, member.id(), now, NEW_MEMBER_JOIN_TIMEOUT_MS);
    }

    /** Somebody was given an id and is to come back with it. */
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
