package io.odradek.broker.coordinator.group.streams;

import io.odradek.broker.coordinator.group.common.GroupEvents;
import io.odradek.broker.coordinator.group.common.MetadataHash;
import io.odradek.broker.coordinator.group.common.StreamsSettings;
import io.odradek.broker.coordinator.runtime.CoordinatorTimers;
import io.odradek.wire.coordinator.StreamsGroupMetadataValue;
import java.util.List;

/** Bumps the epoch of a streams group and computes a new target assignment whenever one of its inputs has changed. */
record StreamsTargetAssigner(StreamsSettings settings, CoordinatorTimers timers) {
    private record Delay(String groupId) {}

    private static final int NOT_VALIDATED = -1;

    /**
     * Starts the initial rebalance delay, so that members that start together are assigned together and none restores
     * state in vain.
     */
    void delay(String groupId, StepContext context) {
        int delayMs = settings.initialDelay().of(context.image(), groupId);
        if (delayMs > 0) {
            timers.set(new Delay(groupId), context.deadlineAfter(delayMs), (_, _) -> {});
        }
    }

    boolean isDelayed(StreamsGroup group) {
        return timers.isSet(new Delay(group.groupId()));
    }

    /**
     * @param changed whether members have joined, left or finished a warm-up; changes to topics and settings are
     *     detected here
     */
    void update(StreamsGroup group, boolean changed, StepContext context) {
        TaskAssignmentConfig config = TaskAssignmentConfig.of(settings, context.image(), group.groupId());
        TaskLayout layout = group.layout(context.image());
        var metadata = StreamsGroupMetadataValue.builder()
                .epoch(group.epoch())
                .metadataHash(MetadataHash.of(group.topology().topics(), context.image()))
                .validatedTopologyEpoch(layout.isReady() ? group.topology().epoch() : NOT_VALIDATED)
                .lastAssignmentConfigs(config.stored());
        if (changed || !metadata.build().equals(group.metadata())) {
            context.events(group).rebalanceStarted(group, group.epoch(), GroupEvents.MEMBERS_OR_METADATA);
            context.append(StreamsRecords.metadata(
                    group.groupId(), metadata.epoch(group.epoch() + 1).build()));
        }
        if (group.isEmpty()) {
            timers.cancel(new Delay(group.groupId()));
        }
        if (group.targetEpoch() < group.epoch()
                && !isDelayed(group)
                && (group.isEmpty() || intervalHasElapsed(group, context))) {
            assign(group, layout, config, context);
        }
    }

    /** The next heartbeat assigns its tasks, so a member that restarts before then gets them back at once. */
    void memberLeft(StreamsGroup group, StepContext context) {
        if (group.isEmpty()) {
            update(group, true, context);
        } else {
            context.events(group).rebalanceStarted(group, group.epoch(), GroupEvents.MEMBERS_OR_METADATA);
            context.append(StreamsRecords.metadata(
                    group.groupId(),
                    group.metadata().toBuilder().epoch(group.epoch() + 1).build()));
        }
    }

    private boolean intervalHasElapsed(StreamsGroup group, StepContext context) {
        return settings.assignmentInterval()
                .hasElapsed(
                        context.image(),
                        group.groupId(),
                        group.targetTimestampMs(),
                        context.now().wallMs());
    }

    /** Whether one of the member's warm-up tasks is ready to become active. */
    boolean hasWarmedUp(StreamsGroup group, StreamsGroupMember member, StepContext context) {
        String groupId = group.groupId();
        TaskRestoreProgress progress = group.transientState().progressOf(member.id());
        // Long enough for two reports, each of which waits for a heartbeat.
        long stallTimeoutMs = 2L * settings.offsetInterval().of(context.image(), groupId)
                + 2L * settings.heartbeatInterval().of(context.image(), groupId);
        long recoveryLag =
                TaskAssignmentConfig.of(settings, context.image(), groupId).recoveryLag();
        progress.detectStalls(member.target(), context.now().monotonicMs(), stallTimeoutMs, recoveryLag);
        return member.target().in(TaskRole.WARMUP).anyMatch(task -> progress.isWarm(task, recoveryLag));
    }

    private static void assign(
            StreamsGroup group, TaskLayout layout, TaskAssignmentConfig config, StepContext context) {
        List<StreamsGroupMember> members = List.copyOf(group.members());
        List<StreamsMemberSpec> candidates = members.stream()
                .map(member -> streamsMemberSpec(member, group.transientState().progressOf(member.id()), config))
                .toList();
        TaskAssignmentDraft draft =
                StreamsTaskAssignor.assign(candidates, layout.stateful(), layout.stateless(), config);
        for (StreamsGroupMember member : members) {
            TaskAssignment target = draft.of(member.id());
            if (!target.equals(member.target())) {
                context.append(StreamsRecords.target(group.groupId(), member.id(), target));
            }
        }
        context.append(StreamsRecords.targetEpoch(
                group.groupId(), group.epoch(), context.now().wallMs()));
    }

    private static StreamsMemberSpec streamsMemberSpec(
            StreamsGroupMember member, TaskRestoreProgress progress, TaskAssignmentConfig config) {
        // A member with a warm-up task reported offsets to a previous coordinator.
        boolean reportsOffsets = progress.reportsOffsets()
                || member.target().in(TaskRole.WARMUP).findAny().isPresent();
        return new StreamsMemberSpec(
                member.id(),
                member.process(),
                member.tags(),
                member.target(),
                progress.offsets().keySet(),
                task -> !reportsOffsets || progress.isWarm(task, config.recoveryLag()));
    }
}
