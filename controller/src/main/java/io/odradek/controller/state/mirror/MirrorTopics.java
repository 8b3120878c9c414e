package io.odradek.controller.state.mirror;

import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.MirrorRecords;
import io.odradek.controller.image.TopicImage;
import io.odradek.controller.image.Uuids;
import io.odradek.controller.image.mirror.MirrorTopic;
import io.odradek.controller.state.AlterConfigs;
import io.odradek.controller.state.context.ApiError;
import io.odradek.controller.state.context.ItemRejectedException;
import io.odradek.controller.state.context.PolicyVerdicts;
import io.odradek.controller.state.topic.CreatePartitions;
import io.odradek.controller.state.topic.CreateTopics;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.mirror.AddTopics;
import io.odradek.wire.control.mirror.ConfigureTopics;
import io.odradek.wire.control.mirror.GrowTopics;
import io.odradek.wire.control.mirror.MirrorPartitionRecord;
import io.odradek.wire.control.mirror.MirrorPhase;
import io.odradek.wire.control.mirror.MirrorRecord;
import io.odradek.wire.control.mirror.MirrorTopicRecord;
import io.odradek.wire.control.mirror.NewMirrorTopic;
import io.odradek.wire.control.mirror.Rejoin;
import io.odradek.wire.control.mirror.TopicRef;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/** Creates mirror topics, takes over existing topics, and applies the source's partitions and configs. */
record MirrorTopics(MirrorDraft draft, PolicyVerdicts policies) {
    void add(AddTopics request, long wallMs) throws ItemRejectedException {
        MirrorRecord mirror = draft.mirror();
        String source = request.getSourceClusterId();
        if (source.equals(draft.image().clusterId())) {
            throw MirrorDraft.invalid("The source of mirror '%s' is this cluster itself: correct its bootstrap.servers."
                    .formatted(draft.name()));
        }
        if (!mirror.getSourceClusterId().isEmpty()
                && !mirror.getSourceClusterId().equals(source)) {
            throw MirrorDraft.invalid("Mirror '%s' belongs to cluster %s, not %s."
                    .formatted(draft.name(), mirror.getSourceClusterId(), source));
        }
        if (!request.getOrdered() && !request.getFollowedRulesList().equals(mirror.getRulesList())) {
            throw MirrorDraft.invalid("The mirror's topic patterns have changed.");
        }
        draft.set(mirror.toBuilder().setSourceClusterId(source).build());
        if (request.hasRule()) {
            draft.addRule(request.getRule());
        }
        if (request.getOrdered() && request.getTopicsCount() > 0) {
            // These topics have transactions from before the cut.
            draft.dropCut();
        }
        Map<String, NewMirrorTopic> created = new LinkedHashMap<>();
        for (NewMirrorTopic topic : request.getTopicsList()) {
            if (topic.hasExistingTopicId()) {
                takeOver(topic, wallMs);
            } else {
                created.put(topic.getName(), topic);
            }
        }
        var decision = new CreateTopics(
                        created.values().stream().map(MirrorTopics::newTopic).toList(), false)
                .decide(draft.context(), policies);
        draft.addAll(decision.records());
        for (CreateTopics.Result result : decision.reply()) {
            if (result.error().isError()) {
                draft.failed(result.name(), result.error());
            } else {
                NewMirrorTopic topic = Objects.requireNonNull(created.get(result.name()));
                draft.add(MirrorRecords.topic(result.id(), record(topic, wallMs).build()));
                allowExpiry(result.id(), 0, topic.getSourceEndOffsetsList());
            }
        }
    }

    private static CreateTopics.NewTopic newTopic(NewMirrorTopic topic) {
        return new CreateTopics.NewTopic(
                topic.getName(),
                topic.getSourceEndOffsetsCount(),
                topic.getReplicationFactor(),
                List.of(),
                new TreeMap<>(topic.getConfigsMap()));
    }

    private MirrorTopicRecord.Builder record(NewMirrorTopic topic, long wallMs) {
        return MirrorTopicRecord.newBuilder()
                .setMirror(draft.name())
                .setPhase(topic.getSwitching() ? MirrorPhase.DRAINING : MirrorPhase.MIRRORING)
                .setSourceTopicId(topic.getSourceTopicId())
                .addAllUpstream(topic.getUpstreamList())
                .setGeneration(draft.context().nextOffset())
                .setStartedMs(wallMs);
    }

    /** What the source had before a partition was mirrored may expire there before it is copied. */
    private void allowExpiry(UUID topicId, int from, List<Long> sourceEnds) {
        for (int partition = from; partition < sourceEnds.size(); partition++) {
            if (sourceEnds.get(partition) > 0) {
                draft.add(MirrorRecords.partition(
                        topicId,
                        partition,
                        MirrorPartitionRecord.newBuilder()
                                .setMaySkipBelow(sourceEnds.get(partition))
                                .setFirstCopy(true)
                                .build()));
            }
        }
    }

    private void takeOver(NewMirrorTopic topic, long wallMs) {
        UUID id = Uuids.fromProto(topic.getExistingTopicId());
        boolean unchanged = draft.image()
                .topic(id)
                .filter(found -> found.name().equals(topic.getName())
                        && found.partitions().size() == topic.getRejoinsCount())
                .isPresent();
        if (!unchanged || draft.image().mirrors().readOnly(id) != null) {
            draft.failed(
                    topic.getName(), new ApiError(ErrorCode.INVALID_REQUEST, "The topic has just changed; try again."));
            return;
        }
        MirrorTopicRecord.Builder record = record(topic, wallMs);
        if (topic.getRelated()) {
            topic.getRejoinsList().forEach(rejoin -> record.addReplacedFrom(rejoin.getOffset()));
        }
        draft.add(MirrorRecords.topic(id, null));
        draft.add(MirrorRecords.topic(id, record.build()));
        for (int partition = 0; partition < topic.getRejoinsCount(); partition++) {
            Rejoin rejoin = topic.getRejoins(partition);
            long history = topic.getRelated() ? 0 : MirrorTopic.at(topic.getSourceEndOffsetsList(), partition);
            draft.add(MirrorRecords.partition(
                    id,
                    partition,
                    MirrorPartitionRecord.newBuilder()
                            .setRejoin(rejoin)
                            .setMaySkipBelow(history)
                            .setFirstCopy(history > 0)
                            .build()));
        }
    }

    void grow(GrowTopics request) {
        List<CreatePartitions.Item> items = new ArrayList<>();
        Map<String, List<Long>> sourceEnds = new HashMap<>();
        for (GrowTopics.Item item : request.getTopicsList()) {
            copied(item.getTopic()).ifPresent(topic -> {
                items.add(new CreatePartitions.Item(topic.name(), item.getSourceEndOffsetsCount(), List.of()));
                sourceEnds.put(topic.name(), item.getSourceEndOffsetsList());
            });
        }
        var decision = new CreatePartitions(items, false).decide(draft.context(), true);
        draft.addAll(decision.records());
        for (CreatePartitions.Result result : decision.reply()) {
            if (result.error().isError()) {
                draft.failed(result.topic(), result.error());
            } else {
                TopicImage before =
                        draft.context().image().topic(result.topic()).orElseThrow();
                allowExpiry(
                        before.id(), before.partitions().size(), sourceEnds.getOrDefault(result.topic(), List.of()));
            }
        }
    }

    void configure(ConfigureTopics request) {
        List<AlterConfigs.Item> items = new ArrayList<>();
        for (ConfigureTopics.Item item : request.getTopicsList()) {
            List<AlterConfigs.Operation> changes = new ArrayList<>();
            new TreeMap<>(item.getSetMap())
                    .forEach(
                            (key, value) -> changes.add(new AlterConfigs.Operation(key, AlterConfigs.Kind.SET, value)));
            item.getRemoveList()
                    .forEach(key -> changes.add(new AlterConfigs.Operation(key, AlterConfigs.Kind.DELETE, null)));
            copied(item.getTopic())
                    .ifPresent(topic -> items.add(new AlterConfigs.Item(ConfigResource.topic(topic.name()), changes)));
        }
        var decision = new AlterConfigs(items, false, false).decide(draft.context(), policies);
        draft.addAll(decision.records());
        decision.reply().stream()
                .filter(result -> result.error().isError())
                .forEach(result -> draft.failed(result.resource().name(), result.error()));
    }

    private Optional<TopicImage> copied(TopicRef ref) {
        return draft.topic(ref).filter(MirrorTopic::isCopying).map(draft::hosted);
    }
}
