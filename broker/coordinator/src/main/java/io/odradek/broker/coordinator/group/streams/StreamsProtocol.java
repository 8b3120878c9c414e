package io.odradek.broker.coordinator.group.streams;

import io.odradek.broker.coordinator.group.common.Group;
import io.odradek.broker.coordinator.group.common.GroupException;
import io.odradek.broker.coordinator.group.common.GroupTable;
import io.odradek.broker.coordinator.group.common.RequestOrigin;
import io.odradek.broker.coordinator.group.common.StreamsSettings;
import io.odradek.broker.coordinator.runtime.CoordinatorEffects;
import io.odradek.broker.coordinator.runtime.CoordinatorTimers;
import io.odradek.broker.coordinator.runtime.StepTime;
import io.odradek.controller.image.ClusterImage;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.coordinator.CoordinatorKey;
import io.odradek.wire.coordinator.CoordinatorRecord;
import io.odradek.wire.message.StreamsGroupDescribeResponse.DescribedGroup;
import io.odradek.wire.message.StreamsGroupHeartbeatRequest;
import io.odradek.wire.message.StreamsGroupTopologyDescriptionUpdateRequest;
import io.odradek.wire.message.StreamsGroupTopologyDescriptionUpdateResponse;
import java.util.function.BiConsumer;

/**
 * The streams groups of one coordinator (KIP-1071). Pure; confined to it.
 *
 * <p>The caller must replay each appended record here immediately.
 */
public final class StreamsProtocol {
    private final GroupTable groups;
    private final StreamsReplay replay;
    private final StreamsMemberTimers sessions;
    private final TopologyDescriptions descriptions;
    private final StreamsHeartbeatProcessor heartbeats;
    private ClusterImage image = ClusterImage.EMPTY;

    /**
     * @param removal deletes an empty group of another protocol, but not its offsets
     */
    public StreamsProtocol(
            StreamsSettings settings,
            GroupTable groups,
            CoordinatorTimers timers,
            BiConsumer<Group, CoordinatorEffects> removal) {
        StreamsTargetAssigner targets = new StreamsTargetAssigner(settings, timers);
        this.groups = groups;
        this.replay = new StreamsReplay(groups);
        this.sessions = new StreamsMemberTimers(settings, timers, targets, () -> image);
        this.descriptions = new TopologyDescriptions(groups, timers);
        this.heartbeats = new StreamsHeartbeatProcessor(
                groups,
                new StreamsJoinHandler(settings, groups, targets, sessions, removal),
                targets,
                sessions,
                new StreamsResponseBuilder(settings, targets, descriptions));
    }

    /** Whether records of the key are for {@link #replay}. */
    public static boolean handles(CoordinatorKey key) {
        return StreamsReplay.handles(key);
    }

    public void replay(CoordinatorRecord record) {
        replay.replay(record);
    }

    /** Restarts all sessions, so that no member is fenced for the time that a failover took. */
    public void loaded(ClusterImage current, StepTime now, CoordinatorEffects out) {
        image = current;
        for (Group group : groups.all()) {
            if (group instanceof StreamsGroup it) {
                it.members().forEach(member -> sessions.renewSession(it, member, new StepContext(image, now, out)));
            }
        }
    }

    /** A group checks its topics at each heartbeat. */
    public void onMetadata(ClusterImage current) {
        image = current;
    }

    public StreamsHeartbeatResult heartbeat(
            RequestOrigin from, StreamsGroupHeartbeatRequest request, StepTime now, CoordinatorEffects out) {
        try {
            return heartbeats.heartbeat(from, request, new StepContext(image, now, out.onBehalfOf(from.principal())));
        } catch (GroupException e) {
            return StreamsHeartbeatResult.failure(e.error(), e.getMessage());
        }
    }

    public StreamsGroupTopologyDescriptionUpdateResponse updateDescription(
            StreamsGroupTopologyDescriptionUpdateRequest request) {
        try {
            descriptions.store(request);
            return StreamsGroupTopologyDescriptionUpdateResponse.builder().build();
        } catch (GroupException e) {
            return new StreamsGroupTopologyDescriptionUpdateResponse(
                    0, e.error().code(), e.getMessage());
        }
    }

    public DescribedGroup describe(String groupId, short version, boolean withProcessors) {
        Group found = groups.find(groupId);
        if (found instanceof StreamsGroup group) {
            return StreamsGroupDescriber.of(group, version, withProcessors, image);
        }
        return DescribedGroup.builder()
                .groupId(groupId)
                .errorCode(ErrorCode.GROUP_ID_NOT_FOUND.code())
                .errorMessage("Group " + groupId + (found == null ? " not found." : " is not a streams group."))
                .build();
    }
}
