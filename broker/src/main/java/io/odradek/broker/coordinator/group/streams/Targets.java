package io.odradek.broker.coordinator.group.streams;

import io.odradek.broker.coordinator.group.shared.MetadataHash;
import io.odradek.broker.coordinator.group.shared.StreamsSettings;
import io.odradek.broker.coordinator.runtime.Timers;
import io.odradek.wire.coordinator.StreamsGroupMetadataValue;
import java.util.List;

/** Gives a group a new epoch and a new target whenever something has changed that the target depends on. */
final class Targets {
    private record Delay(String groupId) {}

    private static final int NOT_VALIDATED = -1;

    private final StreamsSettings settings;
    private final Timers timers;

    Targets(StreamsSettings settings, Timers timers) {
        this.settings = settings;
        this.timers = timers;
    }

    /** Members that start together get their tasks together, and none restores state in vain. */
    void delay(String groupId, Moment at) {
        int delayMs = settings.initialDelay().of(at.image(), groupId);
        if (delayMs > 0) {
            timers.set(new Delay(groupId), at.inMs(delayMs), (_, _) -> {});
        }
    }

    boolean isDelayed(StreamsGroup group) {
        return timers.isSet(new Delay(group.groupId()));
    }

    /**
     * @param changed whether members have come, gone or become warm; topics and settings are looked
     *     at here
     */
    void update(StreamsGroup group, boolean changed, Moment at) {
        Tuning tuning = Tuning.of(settings, at.image(), group.groupId());
        Layout layout = group.layout(at.image());
        var metadata = StreamsGroupMetadataValue.builder()
                .epoch(group.epoch())
                .metadataHash(MetadataHash.of(group.topology().topics(), at.image()))
                .validatedTopologyEpoch(layout.isReady() ? group.topology().epoch() : NOT_VALIDATED)
                .lastAssignmentConfigs(tuning.stored());
        if (changed || !metadata.build().equals(group.metadata())) {
            at.append(StreamsRecords.metadata(
                    group.groupId(), metadata.epoch(group.epoch() + 1).build()));
        }
        if (group.isEmpty()) {
            timers.cancel(new Delay(group.groupId()));
        }
        if (group.targetEpoch() < group.epoch()
                && !isDelayed(group)
                && (group.isEmpty() || intervalHasElapsed(group, at))) {
            assign(group, layout, tuning, at);
        }
    }

    /** The next heartbeat assigns its tasks, so a member that restarts before then gets them back at once. */
    void memberLeft(StreamsGroup group, Moment at) {
        if (group.isEmpty()) {
            update(group, true, at);
        } else {
            at.append(StreamsRecords.metadata(
                    group.groupId(),
                    group.metadata().toBuilder().epoch(group.epoch() + 1).build()));
        }
    }

    private boolean intervalHasElapsed(StreamsGroup group, Moment at) {
        return settings.assignmentInterval()
                .hasElapsed(
                        at.image(),
                        group.groupId(),
                        group.targetMadeMs(),
                        at.now().wallMs());
    }

    /** Whether a task can move now that the member has been warming up. */
    boolean hasWarmedUp(StreamsGroup group, Member member, Moment at) {
        String groupId = group.groupId();
        Progress progress = group.hearsay().progressOf(member.id());
        // Long enough for two reports, each of which waits for a heartbeat.
        long patienceMs = 2L * settings.offsetInterval().of(at.image(), groupId)
                + 2L * settings.heartbeatInterval().of(at.image(), groupId);
        long recoveryLag = Tuning.of(settings, at.image(), groupId).recoveryLag();
        progress.watch(member.target(), at.now().monotonicMs(), patienceMs, recoveryLag);
        return member.target().in(Role.WARMUP).anyMatch(task -> progress.isWarm(task, recoveryLag));
    }

    private static void assign(StreamsGroup group, Layout layout, Tuning tuning, Moment at) {
        List<Member> members = List.copyOf(group.members());
        List<Candidate> candidates = members.stream()
                .map(member -> candidate(member, group.hearsay().progressOf(member.id()), tuning))
                .toList();
        Draft draft = Assignor.assign(candidates, layout.stateful(), layout.stateless(), tuning);
        for (Member member : members) {
            Assignment target = draft.of(member.id());
            if (!target.equals(member.target())) {
                at.append(StreamsRecords.target(group.groupId(), member.id(), target));
            }
        }
        at.append(StreamsRecords.targetEpoch(
                group.groupId(), group.epoch(), at.now().wallMs()));
    }

    private static Candidate candidate(Member member, Progress progress, Tuning tuning) {
        // One with a warm-up has told an earlier coordinator.
        boolean tells =
                progress.tells() || member.target().in(Role.WARMUP).findAny().isPresent();
        return new Candidate(
                member.id(),
                member.process(),
                member.tags(),
                member.target(),
                progress.offsets().keySet(),
                task -> !tells || progress.isWarm(task, tuning.recoveryLag()));
    }
}
