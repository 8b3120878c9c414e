package io.odradek.broker.coordinator.group.classic;

import io.odradek.broker.coordinator.runtime.CoordinatorEffects;
import io.odradek.broker.coordinator.runtime.StepTime;
import io.odradek.broker.coordinator.runtime.CoordinatorTimers;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.JoinGroupResponse;
import java.util.OptionalLong;

/**
 * From one generation to the next: members are told to join again, and who has not done so within
 * the longest rebalance timeout is out; so is who joins and then does not ask for its assignment. A
 * group that was empty gathers for a while first, so that the members of an application that starts
 * do not come one by one.
 */
final class ClassicRebalancer {
    private record JoinDeadline(String groupId) {}

    private record SyncDeadline(String groupId) {}

    private final int initialDelayMs;
    private final CoordinatorTimers timers;
    private final ClassicSessionTimers sessions;
    private final Runnable completed;

    ClassicRebalancer(int initialDelayMs, CoordinatorTimers timers, Runnable completed) {
        this.completed = completed;
        this.initialDelayMs = initialDelayMs;
        this.timers = timers;
        this.sessions = new ClassicSessionTimers(timers, this::sessionExpired);
    }

    ClassicSessionTimers sessions() {
        return sessions;
    }

    /** Somebody came, went, or wants something else. */
    void requestRebalance(ClassicGroup group, StepTime now, CoordinatorEffects out) {
        switch (group.state()) {
            case PREPARING_REBALANCE -> completeIfAllHaveJoined(group, now, out);
            case EMPTY, COMPLETING_REBALANCE, STABLE -> begin(group, now, out);
        }
    }

    private void begin(ClassicGroup group, StepTime now, CoordinatorEffects out) {

        boolean delayed = group.state() == ClassicGroupState.EMPTY && initialDelayMs > 0;
        failSyncs(group, now, out);
        endSyncing(group);
        group.transitionTo(ClassicGroupState.PREPARING_REBALANCE, now.wallMs());
        if (delayed) {
            group.initialDelayStartMs = OptionalLong.of(now.monotonicMs());
            group.newMemberAdded = false;
            setJoinDeadline(group, now.monotonicMs() + initialDelayMs);
        } else {
            setJoinDeadline(group, now.monotonicMs() + group.rebalanceTimeoutMs());
            completeIfAllHaveJoined(group, now, out);
        }
    }

    private void setJoinDeadline(ClassicGroup group, long deadlineMs) {
        timers.set(new JoinDeadline(group.groupId()), deadlineMs, (now, out) -> onJoinTimeout(group, now, out));
    }

    private void onJoinTimeout(ClassicGroup group, StepTime now, CoordinatorEffects out) {
        if (group.initialDelayStartMs.isPresent() && group.newMemberAdded) {
            long latest = group.initialDelayStartMs.getAsLong() + group.rebalanceTimeoutMs();
            long next = Math.min(now.monotonicMs() + initialDelayMs, latest);
            if (next > now.monotonicMs()) {
                group.newMemberAdded = false;
                setJoinDeadline(group, next);
                return;
            }
        }
        complete(group, now, out);
    }

    private void completeIfAllHaveJoined(ClassicGroup group, StepTime now, CoordinatorEffects out) {
        boolean inInitialDelay = group.initialDelayStartMs.isPresent() && !group.isEmpty();
        if (!inInitialDelay && group.allHaveJoined()) {
            complete(group, now, out);
        }
    }

    /** Begins the next generation with who has joined, and with static members, who may be away. */
    private void complete(ClassicGroup group, StepTime now, CoordinatorEffects out) {
        for (ClassicMember member : group.membersSnapshot()) {
            if (member.join == null && !member.isStatic()) {
                sessions.cancel(group, member.id());
                group.remove(member);
            }
        }
        if (!group.isEmpty() && !group.electJoinedLeader()) {
            // Nobody could assign anything. Who does not come back is out when its session ends.
            setJoinDeadline(group, now.monotonicMs() + group.rebalanceTimeoutMs());
            return;
        }
        timers.cancel(new JoinDeadline(group.groupId()));
        group.initialDelayStartMs = OptionalLong.empty();
        group.nextGeneration(now.wallMs());

        if (group.isEmpty()) {
            ClassicGroupRecord.write(group, out);
        } else {
            sendJoinResponses(group, now, out);
            completed.run();
        }
    }

    private void sendJoinResponses(ClassicGroup group, StepTime now, CoordinatorEffects out) {
        for (ClassicMember member : group.membersSnapshot()) {
            ParkedRequest<JoinGroupResponse> join = group.park(member, null);
            if (join != null) {
                group.pendingSync().add(member.id());
                member.isNew = false;
                sessions.renew(group, member, now);
                out.reply(join.to(), ClassicResponses.joined(group, member));
            }
        }
        timers.set(
                new SyncDeadline(group.groupId()),
                now.monotonicMs() + group.rebalanceTimeoutMs(),
                (then, late) -> onSyncTimeout(group, then, late));
    }

    private void onSyncTimeout(ClassicGroup group, StepTime now, CoordinatorEffects out) {
        boolean removedAny = false;
        for (ClassicMember member : group.membersSnapshot()) {
            if (group.pendingSync().contains(member.id())) {
                removeMember(group, member, out);
                removedAny = true;
            }
        }
        if (removedAny) {
            requestRebalance(group, now, out);
        }
    }

    /** The member asked for its assignment. */
    void synced(ClassicGroup group, ClassicMember member) {
        group.pendingSync().remove(member.id());
        if (group.pendingSync().isEmpty()) {
            endSyncing(group);
        }
    }

    private void endSyncing(ClassicGroup group) {
        group.pendingSync().clear();
        timers.cancel(new SyncDeadline(group.groupId()));
    }

    private void failSyncs(ClassicGroup group, StepTime now, CoordinatorEffects out) {
        for (ClassicMember member : group.members()) {
            if (member.sync != null) {
                // Until now it was here: its session begins with the answer.
                sessions.renew(group, member, now);
                ClassicResponses.failSync(member, ErrorCode.REBALANCE_IN_PROGRESS, out);
            }
        }
    }

    private void sessionExpired(ClassicGroup group, String memberId, StepTime now, CoordinatorEffects out) {
        ClassicMember member = group.find(memberId);
        if (member == null) {
            removePending(group, memberId, now, out);
        } else if (!member.isNew && (member.join != null || member.sync != null)) {
            // It cannot be heard of while its request waits here.
            sessions.renew(group, member, now);
        } else {
            removeMember(group, member, out);
            requestRebalance(group, now, out);
        }
    }

    /** Who was given an id does not come back. */
    void removePending(ClassicGroup group, String memberId, StepTime now, CoordinatorEffects out) {
        if (!group.removePending(memberId)) {
            return;
        }
        sessions.cancel(group, memberId);
        if (group.state() == ClassicGroupState.PREPARING_REBALANCE) {
            completeIfAllHaveJoined(group, now, out);
        }
    }

    /** Takes a member out; {@link #requestRebalance} is to follow, after the last of several. */
    void removeMember(ClassicGroup group, ClassicMember member, CoordinatorEffects out) {
        ClassicResponses.failJoin(group.park(member, null), member.id(), ErrorCode.UNKNOWN_MEMBER_ID, out);
        ClassicResponses.failSync(member, ErrorCode.UNKNOWN_MEMBER_ID, out);
        sessions.cancel(group, member.id());
        group.remove(member);
    }

    /** The group ceases to be, or is another's from now on: nothing happens to it any more. */
    void discard(ClassicGroup group, ErrorCode error, CoordinatorEffects out) {
        for (ClassicMember member : group.members()) {
            ClassicResponses.failJoin(group.park(member, null), member.id(), error, out);
            ClassicResponses.failSync(member, error, out);
            sessions.cancel(group, member.id());
        }
        group.pending().forEach(memberId -> sessions.cancel(group, memberId));
        timers.cancel(new JoinDeadline(group.groupId()));
        endSyncing(group);
    }
}
