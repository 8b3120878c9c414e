package io.odradek.broker.mirror.sync;

import io.odradek.broker.mirror.host.Async;
import io.odradek.broker.mirror.host.MirrorHost;
import io.odradek.broker.mirror.host.MirrorSettings;
import io.odradek.broker.mirror.source.SourceClient;
import io.odradek.broker.mirror.source.SourceMetadata;
import io.odradek.config.MirrorKeys;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.mirror.MirrorTopic;
import io.odradek.controller.image.owner.TopicOwners;
import io.odradek.wire.control.mirror.ConfigureTopics;
import io.odradek.wire.control.mirror.GrowTopics;
import io.odradek.wire.control.mirror.MirrorCommand;
import io.odradek.wire.control.mirror.MirrorResult;
import io.odradek.wire.control.mirror.TopicError;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Follows the source's new topics, added partitions and topic configs. Confined to {@link MirrorHost#loop}. */
record TopicSync(SyncContext context) {
    private static final int PARTITIONS_PER_COMMAND = 2_000;
    private static final int TOPICS_PER_COMMAND = 200;

    CompletableFuture<SyncLoop.Round> round() {
        MirrorSettings settings = context.settings();
        if (settings.record().getRulesCount() == 0
                && context.topics(context.host().image(), MirrorTopic::isCopying)
                        .isEmpty()) {
            return SyncLoop.Round.IDLE.done();
        }
        return context.source().metadata(null).thenCompose(source -> {
            ClusterImage image = context.host().image();
            Map<String, MirrorTopic> copying = context.topics(image, MirrorTopic::isCopying);
            copying.entrySet()
                    .removeIf(topic -> Optional.ofNullable(source.topics().get(topic.getKey()))
                            .filter(found -> found.mayBeSourceOf(topic.getValue()))
                            .isEmpty());
            Set<String> known = context.topics(image, _ -> true).keySet();
            List<String> chosen = source.topics().keySet().stream()
                    .filter(name -> settings.follows(name) && !known.contains(name))
                    .toList();
            List<String> problems = new ArrayList<>();
            chosen.stream()
                    .filter(image.topicIds()::containsKey)
                    .forEach(name ->
                            problems.add("'%s': it exists here; --start takes it over if it is empty".formatted(name)));
            List<String> added = new ArrayList<>(chosen.stream()
                    .filter(name -> !image.topicIds().containsKey(name))
                    .toList());
            copying.forEach((name, topic) -> {
                if (new TopicOwners(image).awaitsReplacement(topic)) {
                    added.add(name);
                }
            });
            added.forEach(copying::remove);
            return TopicStarter.follow(context, source, added)
                    .thenApply(failed -> problems.addAll(SyncContext.describe(failed)))
                    .thenCompose(_ -> grow(source, copying, image))
                    .thenApply(failed -> problems.addAll(SyncContext.describe(failed)))
                    .thenCompose(_ -> configure(context, copying))
                    .thenApply(failed -> problems.addAll(SyncContext.describe(failed)))
                    .thenApply(_ -> new SyncLoop.Round(
                            settings.get(MirrorKeys.REFRESH_MS),
                            SyncContext.summarize("Some topics do not follow the source", problems)));
        });
    }

    private CompletableFuture<List<TopicError>> grow(
            SourceMetadata source, Map<String, MirrorTopic> copying, ClusterImage image) {
        List<SourceMetadata.Topic> grown = source.topics().values().stream()
                .filter(topic -> copying.containsKey(topic.name())
                        && topic.partitions().size()
                                > image.topic(topic.name())
                                        .orElseThrow()
                                        .partitions()
                                        .size())
                .toList();
        return context.source().offsets(grown, SourceClient.LATEST, false).thenCompose(ends -> {
            List<GrowTopics.Item> items = new ArrayList<>();
            ends.forEach((name, offsets) -> items.add(GrowTopics.Item.newBuilder()
                    .setTopic(Objects.requireNonNull(copying.get(name)).ref())
                    .addAllSourceEndOffsets(offsets)
                    .build()));
            return Async.inChunks(
                    items,
                    GrowTopics.Item::getSourceEndOffsetsCount,
                    PARTITIONS_PER_COMMAND,
                    chunk -> context.submit(MirrorCommand.newBuilder()
                                    .setGrowTopics(GrowTopics.newBuilder().addAllTopics(chunk)))
                            .thenApply(MirrorResult::getTopicErrorsList));
        });
    }

    /** Completes with the topics whose configs were refused. */
    static CompletableFuture<List<TopicError>> configure(SyncContext context, Map<String, MirrorTopic> topics) {
        var followed = new FollowedConfigs(context);
        return followed.of(topics.keySet()).thenCompose(wanted -> {
            List<ConfigureTopics.Item> items = new ArrayList<>();
            topics.forEach((name, topic) -> Optional.ofNullable(wanted.get(name))
                    .ifPresent(overrides -> {
                        Map<String, String> own = context.host().image().configsOf(ConfigResource.topic(name));
                        ConfigureTopics.Item.Builder item =
                                ConfigureTopics.Item.newBuilder().setTopic(topic.ref());
                        overrides.forEach((key, value) -> {
                            if (!value.equals(own.get(key))) {
                                item.putSet(key, value);
                            }
                        });
                        own.keySet().stream()
                                .filter(key -> followed.isFollowed(key) && !overrides.containsKey(key))
                                .sorted()
                                .forEach(item::addRemove);
                        if (item.getSetCount() + item.getRemoveCount() > 0) {
                            items.add(item.build());
                        }
                    }));
            return Async.inChunks(
                    items,
                    _ -> 1,
                    TOPICS_PER_COMMAND,
                    chunk -> context.submit(MirrorCommand.newBuilder()
                                    .setConfigureTopics(
                                            ConfigureTopics.newBuilder().addAllTopics(chunk)))
                            .thenApply(MirrorResult::getTopicErrorsList));
        });
    }
}
