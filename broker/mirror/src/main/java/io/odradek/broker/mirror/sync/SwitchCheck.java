package io.odradek.broker.mirror.sync;

import io.odradek.broker.mirror.source.SourceConnection;
import io.odradek.broker.mirror.source.SourceMetadata;
import io.odradek.config.MirrorKeys;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.CoordinatorTopics;
import io.odradek.controller.image.SchemasTopic;
import io.odradek.controller.image.mirror.MirrorTopic;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.LeftBehind;
import io.odradek.wire.control.mirror.CommitOffsets;
import io.odradek.wire.control.mirror.GroupOffsets;
import io.odradek.wire.control.mirror.MirrorPartitionRecord;
import io.odradek.wire.control.mirror.MirrorPhase;
import io.odradek.wire.control.mirror.StopOptions;
import io.odradek.wire.message.AlterMirrorsResponse.Finding;
import io.odradek.wire.message.DescribeMirrorsResponse;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds what a planned switch of some topics would leave at the source. Confined to {@link MirrorHost#loop}. */
public final class SwitchCheck {

    /** Topics that have shared a transaction this recently belong to one application. */
    private static final long SHARING_MS = 600_000;

    private final SyncContext context;
    private final Map<String, MirrorTopic> topics;
    private final Predicate<String> chosen;
    private final boolean named;
    private final StopOptions options;
    private final Findings findings;

    private SwitchCheck(SyncContext context, Predicate<String> chosen, boolean named, StopOptions options) {
        this.named = named;
        this.context = context;
        this.topics = context.topics(context.host().image(), MirrorTopic::isRunning);
        this.chosen = chosen;
        this.options = options;
        this.findings = new Findings(options);
        topics.keySet().removeIf(chosen.negate());
    }

    /**
     * It first brings the configs, ACLs, users, quotas and share groups up to date, as the mirror would anyway. A finding of a kind that
     * {@code options} accept does not block.
     *
     * @param chosen the topic names that the switch matches
     * @param named whether that is a choice among the topics, and not {@code .*}
     */
    public static CompletableFuture<List<Finding>> of(
            SyncContext context, Predicate<String> chosen, boolean named, StopOptions options) {
        var check = new SwitchCheck(context, chosen, named, options);
        return context.source()
                .metadata(null)
                .thenCompose(
                        source -> context.source().verified().thenCompose(connection -> check.run(source, connection)))
                .thenApply(_ -> check.findings.sorted());
    }

    private CompletableFuture<?> run(SourceMetadata source, SourceConnection connection) {
        obstacles(connection);
        return CompletableFuture.allOf(
                producers(),
                groups(source, connection),
                shareGroups(connection),
                topicConfigs(),
                new AccessCheck(context, topics, findings).run(connection),
                topics(source, connection));
    }

    private void obstacles(SourceConnection connection) {
        findings.addObstacles(topics.entrySet().stream()
                .filter(topic ->
                        topic.getValue().partitions().values().stream().anyMatch(MirrorPartitionRecord::hasFailure))
                .map(topic -> "'%s' has failed partitions; --describe says why.".formatted(topic.getKey())));
        boolean canRedirect =
                options.getFence() == StopOptions.Fence.ACL || connection.highest(ApiKey.TOPIC_OWNERS) >= 0;
        findings.addObstacles(Stream.of("--move-clients needs a source that runs Odradek 0.5 or later, or --fence acl.")
                .filter(_ -> options.getMoveClients() && !canRedirect));
    }

    private CompletableFuture<?> producers() {
        int quietMs = context.settings().get(MirrorKeys.QUIET_MS);
        return context.progress(topics.keySet())
                .thenAccept(described -> findings.addOfClients(
                        LeftBehind.CLIENTS,
                        described.stream()
                                .filter(topic -> !topic.name().equals(SchemasTopic.NAME))
                                .filter(topic ->
                                        topic.partitions().stream().anyMatch(partition -> isBusy(partition, quietMs)))
                                .map(topic ->
                                        "'%s' has not been seen without new records at the source for switch.quiet.ms (%d ms)."
                                                .formatted(topic.name(), quietMs))));
    }

    private static boolean isBusy(DescribeMirrorsResponse.DescribedPartition partition, int quietMs) {
        return quietMs > 0 && partition.quietMs() < quietMs;
    }

    private CompletableFuture<?> groups(SourceMetadata source, SourceConnection connection) {
        return SourceGroups.readAll(context, source, topics.keySet()).thenCompose(groups -> {
            Predicate<String> copied = context.settings()::copiesOffsetsOf;
            findings.add(
                    LeftBehind.GROUPS,
                    false,
                    groups.hidden().stream()
                            .filter(copied)
                            .map(
                                    "The mirror's user may not describe group '%s', so any offsets that it has are not copied."
                                            ::formatted));
            findings.add(
                    LeftBehind.GROUPS,
                    false,
                    groups.byTopic().values().stream()
                            .flatMap(List::stream)
                            .map(GroupOffsets::getGroup)
                            .filter(copied.negate())
                            .distinct()
                            .sorted()
                            .map("Group '%s' has offsets, but groups.include leaves it out."::formatted));
            List<GroupOffsets> offsets = new ArrayList<>();
            topics.forEach((name, topic) -> offsets.addAll(Samples.within(
                    groups.of(name).stream()
                            .filter(group -> copied.test(group.getGroup()))
                            .toList(),
                    topic.id(),
                    Collections.nCopies(partitions(topic), Long.MAX_VALUE))));
            return CompletableFuture.allOf(
                    conflicts(offsets),
                    groupConfigs(
                            connection,
                            offsets.stream()
                                    .map(GroupOffsets::getGroup)
                                    .distinct()
                                    .toList()),
                    SourceMembers.read(context, source, topics.keySet(), groups)
                            .thenAccept(members -> findings.addOfClients(LeftBehind.CLIENTS, members.stream())));
        });
    }

    private int partitions(MirrorTopic topic) {
        return context.host()
                .image()
                .topic(topic.id())
                .map(hosted -> hosted.partitions().size())
                .orElse(0);
    }

    /** The groups whose offsets this cluster's coordinators would not store. Members that have just moved away expire soon. */
    private CompletableFuture<?> conflicts(List<GroupOffsets> offsets) {
        ClusterImage image = context.host().image();
        if (image.topic(CoordinatorTopics.GROUPS).isEmpty()) {
            return CompletableFuture.completedFuture(true);
        }
        var request = CommitOffsets.newBuilder()
                .setMetadataOffset(image.offset())
                .setDryRun(true)
                .addAllGroups(offsets);
        return context.cluster()
                .commit(request.build())
                .thenAccept(skipped -> findings.addOfClients(
                        LeftBehind.GROUPS,
                        skipped.stream().map("The offsets of a group are not copied: %s."::formatted)));
    }

    private CompletableFuture<?> shareGroups(SourceConnection connection) {
        var sync = new ShareOffsetSync(context);
        return sync.sync(topics, false).thenCompose(skipped -> {
            findings.add(
                    LeftBehind.GROUPS,
                    true,
                    skipped.stream().map("The offsets of a share group are not copied: %s"::formatted));
            return groupConfigs(connection, sync.groups());
        });
    }

    private CompletableFuture<?> groupConfigs(SourceConnection connection, Collection<String> groups) {
        return new FollowedConfigs(context)
                .ofGroupsMissingHere(connection, groups)
                .thenAccept(missing -> findings.add(LeftBehind.SETTINGS, true, missing.stream()));
    }

    private CompletableFuture<?> topicConfigs() {
        return CompletableFuture.allOf(
                TopicSync.configure(context, topics)
                        .thenAccept(refused -> findings.add(
                                LeftBehind.SETTINGS,
                                true,
                                SyncContext.describe(refused).stream()
                                        .map("The configs of a topic were refused here: %s"::formatted))),
                new FollowedConfigs(context)
                        .unknown(topics.keySet())
                        .thenAccept(unknown -> findings.add(LeftBehind.SETTINGS, true, unknown.stream())));
    }

    private CompletableFuture<?> topics(SourceMetadata source, SourceConnection connection) {
        ClusterImage image = context.host().image();
        Set<String> known = context.topics(image, _ -> true).keySet();
        findings.add(
                LeftBehind.TOPICS,
                true,
                source.topics().keySet().stream()
                        .filter(name -> chosen.test(name) && context.settings().follows(name) && !known.contains(name))
                        .filter(name -> image.topicIds().containsKey(name) && !name.equals(SchemasTopic.NAME))
                        .map("'%s' is not mirrored, because a topic of that name exists here."::formatted));
        findings.add(
                LeftBehind.TOPICS,
                false,
                context.topics(image, topic -> topic.phase() == MirrorPhase.DRAINING).keySet().stream()
                        .filter(chosen.negate())
                        .map("The switch of '%s' is waiting, and this one would end together with it."::formatted));
        // A switch of all topics means those of the mirror, but one with a pattern may have expected these.
        findings.add(
                LeftBehind.TOPICS,
                named,
                source.topics().keySet().stream()
                        .filter(name -> chosen.test(name) && !name.startsWith("__") && !name.equals(SchemasTopic.NAME))
                        .filter(name -> !context.settings().follows(name) && !known.contains(name))
                        .map("'%s' stays, because the mirror does not include it."::formatted));
        if (connection.highest(ApiKey.TAKE_CUT) < 0 || !context.settings().get(MirrorKeys.CUTS)) {
            return CompletableFuture.completedFuture(true);
        }
        Set<String> moved = context.topics(image, topic -> !topic.isRunning()).keySet();
        Predicate<String> stays = name -> source.topics().containsKey(name)
                && !moved.contains(name)
                && !(chosen.test(name)
                        && (known.contains(name) || context.settings().follows(name)));
        // A cut of no topic has the history too.
        return SourceCut.take(context, connection, List.of(), SHARING_MS)
                .thenAccept(taken -> findings.add(
                        LeftBehind.TOPICS,
                        true,
                        taken.cut().getHistory().getProducersList().stream()
                                .map(producer ->
                                        new TreeSet<>(producer.getAgesMsMap().keySet()))
                                .flatMap(shared -> shared.stream()
                                        .filter(topics::containsKey)
                                        .limit(1)
                                        .flatMap(moving -> shared.stream()
                                                .filter(stays)
                                                .map(name -> "'%s' stays, but shares transactions with '%s'."
                                                        .formatted(name, moving))))
                                .distinct()));
    }
}
