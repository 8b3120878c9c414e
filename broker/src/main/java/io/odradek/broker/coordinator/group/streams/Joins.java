package io.odradek.broker.coordinator.group.streams;

import io.odradek.broker.coordinator.group.shared.Group;
import io.odradek.broker.coordinator.group.shared.GroupException;
import io.odradek.broker.coordinator.group.shared.GroupType;
import io.odradek.broker.coordinator.group.shared.Groups;
import io.odradek.broker.coordinator.group.shared.RequestOrigin;
import io.odradek.broker.coordinator.group.shared.StreamsSettings;
import io.odradek.broker.coordinator.runtime.Effects;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.StreamsGroupHeartbeatRequest;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Lets members in, and makes the group for the first. Nothing is written before all is checked. */
final class Joins {
    /**
     * @param changed whether the group needs a new target
     */
    record Joined(StreamsGroup group, boolean changed) {}

    private final StreamsSettings settings;
    private final Groups groups;
    private final Targets targets;
    private final Sessions sessions;
    private final BiConsumer<Group, Effects> removal;

    Joins(
            StreamsSettings settings,
            Groups groups,
            Targets targets,
            Sessions sessions,
            BiConsumer<Group, Effects> removal) {
        this.settings = settings;
        this.groups = groups;
        this.targets = targets;
        this.sessions = sessions;
        this.removal = removal;
    }

    Joined join(RequestOrigin from, StreamsGroupHeartbeatRequest request, Moment at) {
        StreamsGroup group = groupFor(request.groupId(), Topology.of(Objects.requireNonNull(request.topology())), at);
        String id = request.memberId();
        Member former = formerSelf(group, request);
        if (former == null && group.size() >= settings.maxSize()) {
            throw new GroupException(
                    ErrorCode.GROUP_MAX_SIZE_REACHED,
                    "Group %s has %d members, which is group.streams.max.size."
                            .formatted(group.groupId(), group.size()));
        }
        var profile = HeartbeatRules.profile(
                (former == null || !former.id().equals(id) ? Member.blank(id) : former).profile(), from, request);
        at.append(StreamsRecords.profile(group.groupId(), id, profile));
        if (former == null) {
            return new Joined(group, true);
        }
        // Who joins has nothing, whatever it had; its target is still its own.
        if (former.id().equals(id)) {
            at.append(
                    StreamsRecords.holding(group.groupId(), id, former.holding().rejoined()));
        } else {
            at.append(StreamsRecords.target(group.groupId(), id, former.target()));
            sessions.erase(group, former.id(), at);
        }
        return new Joined(group, !former.isPlacedLike(group.member(id)));
    }

    /** The same member before it was fenced, or the static member whose place it takes. */
    private static @Nullable Member formerSelf(StreamsGroup group, StreamsGroupHeartbeatRequest request) {
        Member same = group.find(request.memberId());
        Member holder = group.withInstance(request.instanceId()).orElse(null);
        if (holder == null || holder.id().equals(request.memberId())) {
            return same;
        }
        if (holder.epoch() != Holding.AWAY || same != null) {
            throw new GroupException(
                    ErrorCode.UNRELEASED_INSTANCE_ID,
                    "Member %s still has group.instance.id %s: stop it, or wait until its session ends."
                            .formatted(holder.id(), request.instanceId()));
        }
        return holder;
    }

    /** A group of nobody takes any topology, and gives way if it is of consumers; its offsets stay. */
    private StreamsGroup groupFor(String groupId, Topology topology, Moment at) {
        Group found = groups.find(groupId);
        if (found instanceof StreamsGroup group && !group.isEmpty()) {
            TopologyRules.checkSame(groupId, group.topology(), topology);
            return group;
        }
        TopologyRules.check(topology);
        if (found != null && !(found instanceof StreamsGroup)) {
            if (!found.isEmpty() || !(found.type() == GroupType.CLASSIC || found.type() == GroupType.CONSUMER)) {
                throw new GroupException(
                        ErrorCode.GROUP_ID_NOT_FOUND,
                        "Group %s is in use as a %s group. Stop its members first, or take another application.id."
                                .formatted(groupId, found.type().shown()));
            }
            removal.accept(found, at.out());
        }
        if (!(found instanceof StreamsGroup group && group.topology().value().equals(topology.value()))) {
            at.append(StreamsRecords.topology(groupId, topology));
        }
        targets.delay(groupId, at);
        return (StreamsGroup) Objects.requireNonNull(groups.find(groupId));
    }
}
