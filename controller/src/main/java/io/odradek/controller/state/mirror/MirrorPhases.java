package io.odradek.controller.state.mirror;

import io.odradek.config.MirrorKeys;
import io.odradek.controller.image.MirrorRecords;
import io.odradek.controller.image.mirror.MirrorTopic;
import io.odradek.controller.record.MetadataRecords;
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
import io.odradek.wire.control.mirror.TopicRef;
import io.odradek.wire.control.mirror.TopicRule;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Moves mirror topics through their phases, and records the checkpoints at which they may end. */
record MirrorPhases(MirrorDraft draft) {
    private static final int SKIPPED_GROUPS_MAX = 20;

    /** A higher id was not allocated by a cluster, and would use up this one's. */
    private static final long PRODUCER_ID_MAX = 1L << 60;

    void change(ChangePhase request) throws ItemRejectedException {
        boolean hasCut = draft.mirror().getHasCut();
        ChangePhase.Action action = request.getAction();
        if (draft.topics().size() > request.getKnownTopics()) {
            throw new ItemRejectedException(
                    ErrorCode.INVALID_UPDATE_VERSION, "The mirror has just added a topic; try again.");
        }
        if (action == ChangePhase.Action.STOP || action == ChangePhase.Action.FAIL_OVER) {
            boolean waits = action == ChangePhase.Action.STOP
                    && request.getTopicIdsList().stream()
                            .anyMatch(id -> draft.topic(id)
                                    .filter(MirrorTopic::isRunning)
                                    .isPresent());
            draft.addRule(TopicRule.newBuilder()
                    .setRegex(request.getRegex())
                    .setSwitching(waits)
                    .build());
        }
        draft.cancelSwitches(request.getCancelledSwitchesList());
        for (Uuid id : request.getTopicIdsList()) {
            @Nullable
            MirrorTopic topic = draft.topic(id).filter(MirrorTopic::isRunning).orElse(null);
            if (topic == null) {
                continue;
            }
            MirrorTopicRecord.Builder next = topic.record().toBuilder();
            switch (action) {
                case PAUSE -> next.setPhase(MirrorPhase.PAUSED);
                case RESUME -> next.setPhase(MirrorPhase.MIRRORING);
                case RECOVER -> recover(topic);
                case STOP -> next.setPhase(MirrorPhase.DRAINING);
                case FAIL_OVER ->
                    next.setPhase(MirrorPhase.SEALING).setForced(true).setEndsAtCheckpoint(hasCut);
                case UNRECOGNIZED -> throw MirrorDraft.invalid("This controller does not know the action.");
            }
            if (!next.build().equals(topic.record())) {
                draft.add(MirrorRecords.topic(topic.id(), next.build()));
            }
        }
        afterPhaseChange();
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
            if (state.hasFailure()) {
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
        for (MirrorCheckpoint checkpoint : cut.getTopicsList()) {
            draft.topic(checkpoint.getTopicId())
                    .filter(MirrorTopic::isRunning)
                    .ifPresent(topic -> draft.add(MirrorRecords.checkpoint(topic.id(), checkpoint)));
        }
        draft.set(mirror.toBuilder().setHasCut(true).build());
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
                                topic.record().toBuilder()
                                        .setPhase(MirrorPhase.SEALING)
                                        .setEndsAtCheckpoint(true)
                                        .build()));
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

    /** Makes the topic writable, in the batch that raises the next producer id above those of its mirrored records. */
    void stopIfSealed(TopicRef ref) {
        MirrorTopic topic = draft.topic(ref).orElseThrow();
        List<Parting> partings = IntStream.range(
                        0, draft.hosted(topic).partitions().size())
                .mapToObj(index -> topic.partition(index).getParting())
                .toList();
        if (!topic.record().getOffsetsFinal() || !partings.stream().allMatch(Parting::getSealed)) {
            return;
        }
        long highest = partings.stream()
                .mapToLong(Parting::getMaxProducerId)
                .filter(id -> id < PRODUCER_ID_MAX)
                .max()
                .orElse(-1);
        if (highest >= draft.image().nextProducerId()) {
            draft.add(MetadataRecords.producerIds(-1, -1, highest + 1));
        }
        draft.add(MirrorRecords.checkpoint(topic.id(), null));
        draft.add(MirrorRecords.topic(
                topic.id(),
                topic.record().toBuilder().setPhase(MirrorPhase.STOPPED).build()));
    }
}
