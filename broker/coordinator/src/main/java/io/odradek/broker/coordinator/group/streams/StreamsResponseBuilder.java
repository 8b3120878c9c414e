package io.odradek.broker.coordinator.group.streams;

import io.odradek.broker.coordinator.group.common.StreamsSettings;
import io.odradek.controller.image.ClusterImage;
import io.odradek.wire.message.StreamsGroupHeartbeatRequest;
import io.odradek.wire.message.StreamsGroupHeartbeatResponse;
import io.odradek.wire.message.StreamsGroupHeartbeatResponse.TaskIds;
import java.util.ArrayList;
import java.util.List;

/** Builds the response to a StreamsGroupHeartbeat request. */
record StreamsResponseBuilder(
        StreamsSettings settings, StreamsTargetAssigner targets, TopologyDescriptions descriptions) {
    /** A member learns of changes only through heartbeats, so one that is waiting gets a short interval. */
    static final int WAITING_INTERVAL_MS = 400;

    /**
     * @param withTasks whether the member may not know its current assignment
     */
    StreamsHeartbeatResult build(
            StreamsGroup group,
            StreamsGroupMember member,
            boolean withTasks,
            short version,
            StreamsGroupHeartbeatRequest request,
            StepContext context) {
        ClusterImage image = context.image();
        TaskLayout layout = group.layout(image);
        TaskAssignmentConfig config = TaskAssignmentConfig.of(settings, image, group.groupId());
        QueryEndpoints endpoints = group.endpoints(image);
        int intervalMaxMs = group.transientState().progressOf(member.id()).hasWarmupWithUnknownLag(member.target())
                ? TaskRestoreProgress.PROBE_INTERVAL_MS
                : Integer.MAX_VALUE;
        var response = StreamsGroupHeartbeatResponse.builder()
                .memberId(member.id())
                .memberEpoch(member.epoch())
                .heartbeatIntervalMs(Math.min(intervalMaxMs, intervalMs(group, member, layout, image)))
                .taskOffsetIntervalMs(
                        Math.min(intervalMaxMs, settings.offsetInterval().of(image, group.groupId())))
                .status(statuses(group, member, layout, version >= 1 ? config.tags() : List.of()))
                .endpointInformationEpoch(endpoints.epoch());
        if (version >= 1) {
            response.acceptableRecoveryLag(config.recoveryLag())
                    .topologyDescriptionRequired(descriptions.shouldRequest(group, context));
        }
        if (withTasks) {
            TaskAssignment assigned = member.current().assigned();
            response.activeTasks(assigned.write(TaskRole.ACTIVE, TaskIds::new))
                    .standbyTasks(assigned.write(TaskRole.STANDBY, TaskIds::new))
                    .warmupTasks(assigned.write(TaskRole.WARMUP, TaskIds::new));
        }
        if (request.memberEpoch() == StreamsCurrentAssignment.JOIN_EPOCH
                || request.endpointInformationEpoch() != endpoints.epoch()) {
            response.partitionsByUserEndpoint(endpoints.all());
        }
        return new StreamsHeartbeatResult(response.build(), layout.missing());
    }

    /**
     * Never shortened while source topics are missing, because clients measure their timeout for those in heartbeats.
     */
    private int intervalMs(StreamsGroup group, StreamsGroupMember member, TaskLayout layout, ClusterImage image) {
        int configured = settings.heartbeatInterval().of(image, group.groupId());
        boolean waits = layout.isReady()
                ? targets.isDelayed(group) || !member.current().isReconciledTo(group.targetEpoch())
                : !layout.missing().isEmpty();
        return waits ? Math.min(configured, WAITING_INTERVAL_MS) : configured;
    }

    private List<StreamsGroupHeartbeatResponse.Status> statuses(
            StreamsGroup group, StreamsGroupMember member, TaskLayout layout, List<String> tags) {
        List<StreamsGroupHeartbeatResponse.Status> all = new ArrayList<>();
        if (layout.notReadyStatus() != null) {
            all.add(layout.notReadyStatus());
        }
        group.transientState()
                .shutdownRequestedBy()
                .ifPresent(id -> all.add(StreamsGroupStatus.SHUTDOWN_APPLICATION.withDetail("Member " + id
                        + " requested the shutdown of the whole application. See its log for the reason.")));
        if (targets.isDelayed(group)) {
            all.add(StreamsGroupStatus.ASSIGNMENT_DELAYED.withDetail(
                    "The assignment is delayed by streams.initial.rebalance.delay.ms to wait for more members."));
        }
        List<String> lacking =
                tags.stream().filter(tag -> !member.tags().containsKey(tag)).toList();
        if (!lacking.isEmpty()) {
            all.add(StreamsGroupStatus.MISSING_CLIENT_TAGS.withDetail(
                    "This client lacks tags that the group uses to place standby tasks: "
                            + StreamsGroupStatus.abbreviate(lacking) + ". Set client.tag.<name> for each."));
        }
        return List.copyOf(all);
    }
}
