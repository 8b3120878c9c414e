package io.odradek.controller.state.mirror;

import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.MirrorRecords;
import io.odradek.controller.image.TopicImage;
import io.odradek.controller.image.Uuids;
import io.odradek.controller.image.mirror.MirrorTopic;
import io.odradek.controller.image.owner.ProducerIdRanges;
import io.odradek.controller.image.owner.TopicOwners;
import io.odradek.controller.state.AlterConfigs;
import io.odradek.controller.state.context.ApiError;
import io.odradek.controller.state.context.DraftBatch;
import io.odradek.controller.state.context.ItemRejectedException;
import io.odradek.controller.state.context.PolicyVerdicts;
import io.odradek.controller.state.topic.CreatePartitions;
import io.odradek.controller.state.topic.CreateTopics;
import io.odradek.controller.state.topic.DeleteTopics;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.mirror.AddTopics;
import io.odradek.wire.control.mirror.Claim;
import io.odradek.wire.control.mirror.ConfigureTopics;
import io.odradek.wire.control.mirror.GrowTopics;
import io.odradek.wire.control.mirror.MirrorPartitionRecord;
import io.odradek.wire.control.mirror.MirrorPhase;
import io.odradek.wire.control.mirror.MirrorRecord;
import io.odradek.wire.control.mirror.MirrorTopicRecord;
import io.odradek.wire.control.mirror.NewMirrorTopic;
import io.odradek.wire.control.mirror.Rejoin;
import io.odradek.wire.control.mirror.TopicOwnership;
import io.odradek.wire.control.mirror.TopicRef;
import io.odradek.wire.control.mirror.TopicRule;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Creates mirror topics, takes over existing topics, and applies the source's partitions and configs. */
record MirrorTopics(MirrorDraft draft, PolicyVerdicts policies) {
    private static final long QUARANTINE_MS = TimeUnit.DAYS.toMillis(7);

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
        if (!ProducerIdRanges.areDisjoint(source, draft.image().clusterId())) {
            throw MirrorDraft.invalid(
                    "Cluster %s and this one derive the same producer ids from their cluster ids: format the newer one with another id."
                            .formatted(source));
        }
        if (!request.getOrdered() && !request.getFollowedRulesList().equals(mirror.getRulesList())) {
            throw MirrorDraft.invalid("The mirror's topic patterns have changed.");
        }
        draft.set(mirror.toBuilder().setSourceClusterId(source).build());
        if (request.hasRule()) {
            draft.addRule(request.getRule());
        }
        for (String regex : request.getExceptionsList()) {
            draft.addRule(TopicRule.newBuilder().setRegex(regex).build());
        }
        Map<String, NewMirrorTopic> created = new LinkedHashMap<>();
        for (NewMirrorTopic topic : request.getTopicsList()) {
            if (topic.hasExistingTopicId()) {
                takeOver(topic, wallMs);
            } else if (topic.hasReplaces()) {
                replace(topic, wallMs);
            } else {
                created.put(topic.getName(), topic);
            }
        }
        new MirrorAcls(draft)
                .adopt(request.getTopicsList().stream()
                        .filter(NewMirrorTopic::getRelated)
                        .map(NewMirrorTopic::getName)
                        .toList());
        var decision = CreateTopics.byMirror(
                        created.values().stream().map(MirrorTopics::newTopic).toList())
                .decide(draft.context().withImage(draft.image()), policies);
        draft.addAll(decision.records());
        for (CreateTopics.Result result : decision.reply()) {
            if (result.error().isError()) {
                draft.failed(result.name(), result.error());
            } else {
                NewMirrorTopic topic = Objects.requireNonNull(created.get(result.name()));
                onCreated(
                        result.id(),
                        topic,
                        record(topic, request.getOrdered(), wallMs),
                        TopicOwnership.getDefaultInstance());
            }
        }
    }

    private void onCreated(UUID id, NewMirrorTopic topic, MirrorTopicRecord.Builder record, TopicOwnership before) {
        draft.add(MirrorRecords.topic(id, record.build()));
        allowExpiry(id, 0, topic.getSourceEndOffsetsList());
        new OwnerRules(draft).onStarted(id, topic, before);
    }

    /** One batch deletes the topic and creates its successor, so that no client can create one of that name in between. */
    private void replace(NewMirrorTopic topic, long wallMs) throws ItemRejectedException {
        @Nullable
        MirrorTopic old = draft.topic(topic.getReplaces())
                .filter(found -> found.isCopying() && new TopicOwners(draft.image()).awaitsReplacement(found))
                .orElse(null);
        if (old == null) {
            return;
        }
        // What was not rewound is not in quarantine either.
        boolean keeps = old.partitions().values().stream().anyMatch(MirrorPartitionRecord::hasRejoin);
        var deletion = new DraftBatch(draft.image());
        deletion.addAll(DeleteTopics.records(
                draft.context(), draft.image(), draft.hosted(old), wallMs, keeps ? QUARANTINE_MS : 0));
        var creation = CreateTopics.byMirror(List.of(newTopic(topic)))
                .decide(draft.context().withImage(deletion.image()), policies);
        CreateTopics.Result result = creation.reply().getFirst();
        if (result.error().isError()) {
            draft.failed(result.name(), result.error());
            return;
        }
        TopicOwnership before = new TopicOwners(draft.image()).of(old.id());
        draft.addAll(deletion.records());
        draft.addAll(creation.records());
        MirrorTopicRecord.Builder record = record(topic, false, wallMs)
                .setCopiedAgain(true)
                .setOutsideCut(true)
                .setPhase(old.phase())
                .setStop(old.record().getStop())
                .setClaim(old.record().getClaim());
        onCreated(result.id(), topic, record, before);
    }

    private static CreateTopics.NewTopic newTopic(NewMirrorTopic topic) {
        return new CreateTopics.NewTopic(
                topic.getName(),
                topic.getSourceEndOffsetsCount(),
                topic.getReplicationFactor(),
                List.of(),
                new TreeMap<>(topic.getConfigsMap()));
    }

    /** @param ordered an administrator's topic has transactions from before the cut, and takes back an earlier stop */
    private MirrorTopicRecord.Builder record(NewMirrorTopic topic, boolean ordered, long wallMs) {
        TopicOwnership source = topic.getSourceOwnership();
        MirrorTopicRecord.Builder record = MirrorTopicRecord.newBuilder()
                .setMirror(draft.name())
                .setSourceTopicId(topic.getSourceTopicId())
                .addAllUpstream(topic.getUpstreamList())
                .setGeneration(draft.context().nextOffset())
                .setStartedMs(wallMs)
                .setOutsideCut(ordered)
                .setSourceOwnerEpoch(source.getEpoch())
                .setSourceLeaderEpoch(topic.getSourceLeaderEpoch());
        if (topic.getSwitching()) {
            record.setPhase(MirrorPhase.DRAINING).setStop(topic.getStop());
        }
        if (ordered && source.getOwner().equals(draft.image().clusterId())) {
            record.getClaimBuilder().setState(Claim.State.RELEASING).setEpoch(source.getEpoch() + 1);
        }
        return record;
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
        MirrorTopicRecord.Builder record = record(topic, true, wallMs);
        if (topic.getRelated()) {
            topic.getRejoinsList().forEach(rejoin -> record.addReplacedFrom(rejoin.getOffset()));
        }
        Optional.ofNullable(draft.image().mirrors().topic(id))
                .filter(stopped -> stopped.record().getClaim().getByAcl()
                        && stopped.record().getSourceTopicId().equals(topic.getSourceTopicId()))
                .ifPresent(stopped -> record.setClaim(new ClaimRules(draft).withdrawn(stopped)));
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
        new OwnerRules(draft).onStarted(id, topic, new TopicOwners(draft.image()).of(id));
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
                new OwnerRules(draft).raiseToLastMove(before.id());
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
