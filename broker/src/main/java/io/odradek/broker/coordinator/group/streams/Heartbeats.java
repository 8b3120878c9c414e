package io.odradek.broker.coordinator.group.streams;

import io.odradek.broker.coordinator.group.shared.Groups;
import io.odradek.broker.coordinator.group.shared.RequestOrigin;
import io.odradek.wire.message.StreamsGroupHeartbeatRequest;
import io.odradek.wire.message.StreamsGroupHeartbeatResponse;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A heartbeat: the group takes in what the member says, and the member takes one step. */
record Heartbeats(Groups groups, Joins joins, Targets targets, Sessions sessions, Answers answers) {
    /**
     * @throws GroupException if it is refused
     */
    HeartbeatOutcome heartbeat(RequestOrigin from, StreamsGroupHeartbeatRequest request, Moment at) {
        HeartbeatRules.check(request);
        if (request.memberEpoch() == Holding.JOINING) {
            groups.checkJoin(
                    request.groupId(), request.memberId(), request.instanceId(), request.size(from.apiVersion()));
            Joins.Joined joined = joins.join(from, request, at);
            return step(joined.group(), joined.changed(), Assignment.NONE, from, request, at);
        }
        StreamsGroup group = known(request);
        Member member = Fencing.sender(group, request);
        if (request.memberEpoch() < 0) {
            return leave(group, member, request, at);
        }
        Assignment owned = HeartbeatRules.owned(request);
        Fencing.checkHeartbeat(member, request.memberEpoch(), owned);
        var profile = HeartbeatRules.profile(member.profile(), from, request);
        if (profile.equals(member.profile())) {
            return step(group, false, owned, from, request, at);
        }
        at.append(StreamsRecords.profile(group.groupId(), member.id(), profile));
        return step(group, !member.isPlacedLike(member.with(profile)), owned, from, request, at);
    }

    /** A member whose group was deleted while it was cut off joins again, which makes the group anew. */
    private StreamsGroup known(StreamsGroupHeartbeatRequest request) {
        if (groups.find(request.groupId()) instanceof StreamsGroup group) {
            return group;
        }
        throw Fencing.unknown(request.groupId(), request.memberId());
    }

    private HeartbeatOutcome step(
            StreamsGroup group,
            boolean changed,
            @Nullable Assignment owned,
            RequestOrigin from,
            StreamsGroupHeartbeatRequest request,
            Moment at) {
        String id = request.memberId();
        listen(group, request);
        boolean warmedUp = targets.hasWarmedUp(group, group.member(id), at);
        targets.update(group, changed || warmedUp, at);
        Member member = group.member(id);
        Holding next = Reconciliation.next(
                member.holding(),
                member.target(),
                group.targetEpoch(),
                owned,
                (task, role) -> group.isFreeFor(member, task, role));
        sessions.hold(group, member, next, at);
        boolean news = request.memberEpoch() == Holding.JOINING
                || !next.assigned().equals(member.holding().assigned())
                || (owned != null && !next.assigned().equals(owned));
        return answers.to(group, group.member(id), news, from.apiVersion(), request, at);
    }

    private static void listen(StreamsGroup group, StreamsGroupHeartbeatRequest request) {
        group.hearsay().progressOf(request.memberId()).told(request.taskOffsets(), request.taskEndOffsets());
        if (request.shutdownApplication()) {
            group.hearsay().askShutdown(request.memberId());
        }
    }

    private HeartbeatOutcome leave(StreamsGroup group, Member member, StreamsGroupHeartbeatRequest request, Moment at) {
        listen(group, request);
        if (request.memberEpoch() == Holding.LEAVING || member.profile().instanceId() == null) {
            sessions.end(group, member.id(), at);
        } else {
            sessions.hold(group, member, member.holding().away(), at);
        }
        return new HeartbeatOutcome(
                StreamsGroupHeartbeatResponse.builder()
                        .memberId(member.id())
                        .memberEpoch(request.memberEpoch())
                        .status(List.of())
                        .build(),
                List.of());
    }
}
