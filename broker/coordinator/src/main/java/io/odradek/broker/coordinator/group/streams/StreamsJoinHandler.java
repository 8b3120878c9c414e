package io.odradek.broker.coordinator.group.streams;

import io.odradek.broker.coordinator.group.common.Group;
import io.odradek.broker.coordinator.group.common.GroupEvents;
import io.odradek.broker.coordinator.group.common.GroupException;
import io.odradek.broker.coordinator.group.common.GroupTable;
import io.odradek.broker.coordinator.group.common.GroupType;
import io.odradek.broker.coordinator.group.common.RequestOrigin;
import io.odradek.broker.coordinator.group.common.StreamsSettings;
import io.odradek.broker.coordinator.runtime.CoordinatorEffects;
import io.odradek.controller.image.event.CauseCode;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.StreamsGroupHeartbeatRequest;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Admits members to a streams group, and creates the group for the first one. No record is written before all checks
 * have passed.
 */
record StreamsJoinHandler(
        StreamsSettings settings,
        GroupTable groups,
        StreamsTargetAssigner targets,
        StreamsMemberTimers sessions,
        BiConsumer<Group, CoordinatorEffects> removal) {
    /**
     * @param changed whether the group needs a new target
     */
    record Joined(StreamsGroup group, boolean changed) {}

    Joined join(RequestOrigin from, StreamsGroupHeartbeatRequest request, StepContext context) {
        StreamsGroup group =
                groupFor(request.groupId(), Topology.of(Objects.requireNonNull(request.topology())), context);
        String id = request.memberId();
        StreamsGroupMember former = previousIncarnation(group, request);
        if (former == null && group.size() >= settings.maxSize()) {
            throw new GroupException(
                    ErrorCode.GROUP_MAX_SIZE_REACHED,
                    "Group %s has reached its limit of %d members (group.streams.max.size)."
                            .formatted(group.groupId(), group.size()));
        }
        var profile = StreamsHeartbeatValidator.memberMetadata(
                (former == null || !former.id().equals(id) ? StreamsGroupMember.placeholder(id) : former).metadata(),
                from,
                request);
        context.append(StreamsRecords.memberMetadata(group.groupId(), id, profile));
        if (former == null) {
            context.events(group).joined(group.member(id).describe(), null);
            return new Joined(group, true);
        }
        // A joining member owns no tasks, whatever it owned before, but keeps its target assignment.
        if (former.id().equals(id)) {
            context.append(
                    StreamsRecords.current(group.groupId(), id, former.current().rejoined()));
        } else {
            context.append(StreamsRecords.target(group.groupId(), id, former.target()));
            sessions.deleteMember(group, former.id(), context);
            context.events(group).replaced(former.id(), group.member(id).describe());
        }
        return new Joined(group, !former.hasSamePlacement(group.member(id)));
    }

    /** The same member before it was fenced, or the static member that it replaces. */
    private static @Nullable StreamsGroupMember previousIncarnation(
            StreamsGroup group, StreamsGroupHeartbeatRequest request) {
        StreamsGroupMember same = group.find(request.memberId());
        StreamsGroupMember holder = group.withInstance(request.instanceId()).orElse(null);
        if (holder == null || holder.id().equals(request.memberId())) {
            return same;
        }
        if (holder.epoch() != StreamsCurrentAssignment.LEAVE_STATIC_EPOCH || same != null) {
            throw new GroupException(
                    ErrorCode.UNRELEASED_INSTANCE_ID,
                    "Member %s still has group.instance.id %s: stop it, or wait until its session ends."
                            .formatted(holder.id(), request.instanceId()));
        }
        return holder;
    }

    /**
     * An empty streams group accepts any topology. An empty classic or consumer group is replaced, and its offsets are
     * retained.
     */
    private StreamsGroup groupFor(String groupId, Topology topology, StepContext context) {
        Group found = groups.find(groupId);
        if (found instanceof StreamsGroup group && !group.isEmpty()) {
            TopologyValidator.checkSame(groupId, group.topology(), topology);
            return group;
        }
        TopologyValidator.check(topology);
        if (found != null && !(found instanceof StreamsGroup)) {
            if (!found.isEmpty() || !(found.type() == GroupType.CLASSIC || found.type() == GroupType.CONSUMER)) {
                throw new GroupException(
                        ErrorCode.GROUP_ID_NOT_FOUND,
                        "Group %s is in use as a %s group. Stop its members first, or use another application.id."
                                .formatted(groupId, found.type().displayName()));
            }
            removal.accept(found, context.out());
            new GroupEvents(groupId, context.out())
                    .converted(found.type(), GroupType.STREAMS, CauseCode.MEMBER_JOINED.because(""));
        }
        if (!(found instanceof StreamsGroup group && group.topology().value().equals(topology.value()))) {
            context.append(StreamsRecords.topology(groupId, topology));
        }
        targets.delay(groupId, context);
        return (StreamsGroup) Objects.requireNonNull(groups.find(groupId));
    }
}
