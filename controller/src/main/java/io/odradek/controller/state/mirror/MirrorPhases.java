package io.odradek.controller.state.mirror;

import io.odradek.config.MirrorKeys;
import io.odradek.controller.image.MirrorRecords;
import io.odradek.controller.image.mirror.MirrorTopic;
import io.odradek.controller.state.context.ItemRejectedException;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.metadata.Uuid;
import io.odradek.wire.control.mirror.ChangePhase;
import io.odradek.wire.control.mirror.Checkpoints;
import io.odradek.wire.control.mirror.FinalOffsets;
import io.odradek.wire.control.mirror.MirrorCheckpoint;
import io.odradek.wire.control.mirror.MirrorPhase;
import io.odradek.wire.control.mirror.MirrorRecord;
import io.odradek.wire.control.mirror.MirrorTopicRecord;
import io.odradek.wire.control.mirror.Parting;
import io.odradek.wire.control.mirror.StopOptions;
import io.odradek.wire.control.mirror.TopicRef;
import io.odradek.wire.control.mirror.TopicRefs;
import io.odradek.wire.control.mirror.TopicRule;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Moves mirror topics through their phases, and records the checkpoints at which they may end. */
record MirrorPhases(MirrorDraft draft) {
    private static final int SKIPPED_GROUPS_MAX = 20;

    private static final Set<ChangePhase.Action> STOPS = EnumSet.of(
            ChangePhase.Action.STOP, ChangePhase.Action.FAIL_OVER, ChangePhase.Action.FAIL_OVER_WITH_ALL_RECORDS);

    void change(ChangePhase request) throws ItemRejectedException {
        var _ = draft.mirror();
        ChangePhase.Action action = request.getAction();
        if (action == ChangePhase.Action.UNRECOGNIZED) {
            throw MirrorDraft.invalid("This controller does not know the action.");
        }
        if (draft.topics().size() > request.getKnownTopics()) {
            throw new ItemRejectedException(
                    ErrorCode.INVALID_UPDATE_VERSION, "The mirror has just added a topic; try again.");
        }
        if (STOPS.contains(action)) {
            prepareStop(request);
        }
        draft.cancelSwitches(request.getCancelledSwitchesList());
        for (Uuid id : request.getTopicIdsList()) {
            draft.topic(id).filter(MirrorTopic::isRunning).ifPresent(topic -> change(topic, action, request.getStop()));
        }
        afterPhaseChange();
    }

    private void prepareStop(ChangePhase request) throws ItemRejectedException {
        boolean waits = request.getAction() == ChangePhase.Action.STOP
                && request.getTopicIdsList().stream()
                        .anyMatch(id ->
                                draft.topic(id).filter(MirrorTopic::isRunning).isPresent());
        draft.addRule(TopicRule.newBuilder()
                .setRegex(request.getRegex())
                .setSwitching(waits)
                .build());
    }

    private void change(MirrorTopic topic, ChangePhase.Action action, StopOptions options) {
        var claims = new ClaimRules(draft);
        MirrorTopicRecord.Builder next = topic.record().toBuilder();
        switch (action) {
            case PAUSE, RESUME -> {
                next.setPhase(action == ChangePhase.Action.PAUSE ? MirrorPhase.PAUSED : MirrorPhase.MIRRORING);
                if (topic.phase() == MirrorPhase.DRAINING) {
                    next.clearStop().setClaim(claims.withdrawn(topic));
                }
            }
            case STOP -> next.setPhase(MirrorPhase.DRAINING).setStop(options).setClaim(claims.onSwitch(topic, options));
            case FAIL_OVER, FAIL_OVER_WITH_ALL_RECORDS ->
                next = sealing(topic)
                        .setForced(true)
                        .setEndsAtCheckpoint(action == ChangePhase.Action.FAIL_OVER
                                && draft.image().mirrors().endsAtCheckpoint(topic))
                        .setStop(options)
                        .setClaim(claims.onFailover(topic, options));
            case RECOVER, UNRECOGNIZED -> recover(topic);
        }
        if (!next.build().equals(topic.record())) {
            draft.add(MirrorRecords.topic(topic.id(), next.build()));
        }
    }

    private MirrorTopicRecord.Builder sealing(MirrorTopic topic) {
        return topic.record().toBuilder()
                .setPhase(MirrorPhase.SEALING)
                .setMoveLeaderEpoch(new OwnerRules(draft).moveLeaderEpoch(topic));
    }

    private void afterPhaseChange() throws ItemRejectedException {
        if (draft.topics().stream().noneMatch(topic -> topic.phase() == MirrorPhase.DRAINING)) {
            draft.finishSwitches();
        }
        if (draft.topics().stream().noneMatch(MirrorTopic::isRunning)) {
            draft.dropCut();
        }
    }

    private void recover(MirrorTopic topic) {
        new TreeMap<>(topic.partitions()).forEach((index, state) -> {
            if (state.hasFailure() && !state.getFailure().getCopyAgain()) {
                long accepted =
                        Math.max(state.getMaySkipBelow(), state.getFailure().getSkipBelow());
                draft.add(MirrorRecords.partition(
                        topic.id(),
                        index,
                        state.toBuilder()
                                .clearFailure()
                                .clearFirstCopy()
                                .setMaySkipBelow(accepted)
                                .build()));
            }
        });
    }

    /** The checkpoints are differences from the sender's metadata, so nothing may have been recorded or started since. */
    void recordCut(Checkpoints cut) throws ItemRejectedException {
        MirrorRecord mirror = draft.mirror();
        requireCurrent(cut);
        if (!MirrorKeys.CUTS.in(mirror.getConfigsMap())
                || draft.topics().stream().noneMatch(MirrorTopic::isRunning)) {
            return;
        }
        Map<Uuid, MirrorCheckpoint> checkpoints = new HashMap<>();
        cut.getTopicsList().forEach(checkpoint -> checkpoints.put(checkpoint.getTopicId(), checkpoint));
        boolean partial = !mirror.getHasCut();
        for (MirrorTopic topic : draft.topics()) {
            @Nullable MirrorCheckpoint checkpoint = checkpoints.get(topic.ref().getTopicId());
            if (topic.isRunning() && checkpoint != null) {
                draft.add(MirrorRecords.checkpoint(topic.id(), checkpoint));
                setOutsideCut(topic, false);
            } else if (topic.isRunning() && partial) {
                setOutsideCut(topic, true);
            }
        }
        draft.set(mirror.toBuilder().setHasCut(true).build());
    }

    private void setOutsideCut(MirrorTopic topic, boolean outside) {
        if (topic.record().getOutsideCut() != outside) {
            draft.add(MirrorRecords.topic(
                    topic.id(),
                    topic.record().toBuilder().setOutsideCut(outside).build()));
        }
    }

    void leaveCut(TopicRefs request) throws ItemRejectedException {
        for (TopicRef ref : request.getTopicsList()) {
            draft.topic(ref).filter(MirrorTopic::isRunning).ifPresent(topic -> {
                draft.add(MirrorRecords.checkpoint(topic.id(), null));
                setOutsideCut(topic, true);
            });
        }
        if (draft.topics().stream()
                .filter(MirrorTopic::isRunning)
                .allMatch(topic -> topic.record().getOutsideCut())) {
            draft.dropCut();
        }
    }

    private void requireCurrent(Checkpoints request) throws ItemRejectedException {
        if (request.getBasis() != draft.image().mirrors().checkpointBasis(draft.name())) {
            throw new ItemRejectedException(
                    ErrorCode.INVALID_UPDATE_VERSION, "The mirror's topics or checkpoints have changed.");
        }
    }

    void drained(Checkpoints request) throws ItemRejectedException {
        requireCurrent(request);
        for (MirrorCheckpoint checkpoint : request.getTopicsList()) {
            draft.topic(checkpoint.getTopicId())
                    .filter(topic -> topic.phase() == MirrorPhase.DRAINING)
                    .ifPresent(topic -> {
                        draft.add(MirrorRecords.checkpoint(topic.id(), checkpoint));
                        draft.add(MirrorRecords.topic(
                                topic.id(),
                                sealing(topic).setEndsAtCheckpoint(true).build()));
                    });
        }
        afterPhaseChange();
    }

    void finalOffsets(FinalOffsets request) {
        List<String> skipped = request.getSkippedGroupsList().stream()
                .limit(SKIPPED_GROUPS_MAX)
                .toList();
        for (TopicRef ref : request.getTopicsList()) {
            draft.topic(ref)
                    .filter(topic -> topic.phase() == MirrorPhase.SEALING)
                    .ifPresent(topic -> {
                        draft.add(MirrorRecords.topic(
                                topic.id(),
                                topic.record().toBuilder()
                                        .setOffsetsFinal(true)
                                        .clearSkippedGroups()
                                        .addAllSkippedGroups(skipped)
                                        .build()));
                        stopIfSealed(ref);
                    });
        }
    }

    /** Makes the topic writable once nothing is left to prepare. */
    void stopIfSealed(TopicRef ref) {
        MirrorTopic topic = draft.topic(ref).orElseThrow();
        List<Parting> partings = IntStream.range(
                        0, draft.hosted(topic).partitions().size())
                .mapToObj(index -> topic.partition(index).getParting())
                .toList();
        if (!topic.record().getOffsetsFinal() || !partings.stream().allMatch(Parting::getSealed)) {
            return;
        }
        new OwnerRules(draft).onStopped(topic);
        draft.add(MirrorRecords.checkpoint(topic.id(), null));
        draft.add(MirrorRecords.topic(
                topic.id(),
                topic.record().toBuilder().setPhase(MirrorPhase.STOPPED).build()));
    }
}
