package io.odradek.broker.coordinator.group.streams;

import io.odradek.broker.coordinator.group.shared.StreamsSettings;
import io.odradek.controller.image.ClusterImage;
import io.odradek.wire.message.StreamsGroupHeartbeatRequest;
import io.odradek.wire.message.StreamsGroupHeartbeatResponse;
import io.odradek.wire.message.StreamsGroupHeartbeatResponse.TaskIds;
import java.util.ArrayList;
import java.util.List;

/** What a member is told after its heartbeat. */
record Answers(StreamsSettings settings, Targets targets, TopologyDescriptions descriptions) {
    /** A member learns only by asking, so one that waits asks often. */
    static final int WAITING_INTERVAL_MS = 400;

    /**
     * @param withTasks whether the member may not know what it is assigned
     */
    HeartbeatOutcome to(
            StreamsGroup group,
            Member member,
            boolean withTasks,
            short version,
            StreamsGroupHeartbeatRequest request,
            Moment at) {
        ClusterImage image = at.image();
        Layout layout = group.layout(image);
        Tuning tuning = Tuning.of(settings, image, group.groupId());
        Endpoints endpoints = group.endpoints(image);
        int intervalMaxMs = group.hearsay().progressOf(member.id()).hasWarmupWithUnknownLag(member.target())
                ? Progress.PROBE_INTERVAL_MS
                : Integer.MAX_VALUE;
        var answer = StreamsGroupHeartbeatResponse.builder()
                .memberId(member.id())
                .memberEpoch(member.epoch())
                .heartbeatIntervalMs(Math.min(intervalMaxMs, intervalMs(group, member, layout, image)))
                .taskOffsetIntervalMs(
                        Math.min(intervalMaxMs, settings.offsetInterval().of(image, group.groupId())))
                .status(statuses(group, member, layout, version >= 1 ? tuning.tags() : List.of()))
                .endpointInformationEpoch(endpoints.epoch());
        if (version >= 1) {
            answer.acceptableRecoveryLag(tuning.recoveryLag())
                    .topologyDescriptionRequired(descriptions.asks(group, at));
        }
        if (withTasks) {
            Assignment assigned = member.holding().assigned();
            answer.activeTasks(assigned.write(Role.ACTIVE, TaskIds::new))
                    .standbyTasks(assigned.write(Role.STANDBY, TaskIds::new))
                    .warmupTasks(assigned.write(Role.WARMUP, TaskIds::new));
        }
        if (request.memberEpoch() == Holding.JOINING || request.endpointInformationEpoch() != endpoints.epoch()) {
            answer.partitionsByUserEndpoint(endpoints.all());
        }
        return new HeartbeatOutcome(answer.build(), layout.missing());
    }

    /** Never short while sources are missing: clients measure their patience with that in heartbeats. */
    private int intervalMs(StreamsGroup group, Member member, Layout layout, ClusterImage image) {
        int usual = settings.heartbeatInterval().of(image, group.groupId());
        boolean waits = layout.isReady()
                ? targets.isDelayed(group) || !member.holding().isSettledAt(group.targetEpoch())
                : !layout.missing().isEmpty();
        return waits ? Math.min(usual, WAITING_INTERVAL_MS) : usual;
    }

    private List<StreamsGroupHeartbeatResponse.Status> statuses(
            StreamsGroup group, Member member, Layout layout, List<String> tags) {
        List<StreamsGroupHeartbeatResponse.Status> all = new ArrayList<>();
        if (layout.obstacle() != null) {
            all.add(layout.obstacle());
        }
        group.hearsay()
                .shutdownAskedBy()
                .ifPresent(id -> all.add(Status.SHUTDOWN_APPLICATION.saying(
                        "Member " + id + " has asked the whole application to shut down. Its log says why.")));
        if (targets.isDelayed(group)) {
            all.add(Status.ASSIGNMENT_DELAYED.saying(
                    "The group waits for more members, for streams.initial.rebalance.delay.ms."));
        }
        List<String> lacking =
                tags.stream().filter(tag -> !member.tags().containsKey(tag)).toList();
        if (!lacking.isEmpty()) {
            all.add(Status.MISSING_CLIENT_TAGS.saying("The group places standbys by tags that this client lacks: "
                    + Status.some(lacking) + ". Set client.tag.<name> for each."));
        }
        return List.copyOf(all);
    }
}
