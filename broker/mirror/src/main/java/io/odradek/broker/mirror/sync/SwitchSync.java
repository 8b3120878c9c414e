package io.odradek.broker.mirror.sync;

import io.odradek.broker.mirror.host.Async;
import io.odradek.broker.mirror.host.MirrorException;
import io.odradek.broker.mirror.host.MirrorHost;
import io.odradek.broker.mirror.host.MirrorSettings;
import io.odradek.broker.mirror.source.SourceClient;
import io.odradek.broker.mirror.source.SourceMetadata;
import io.odradek.config.MirrorKeys;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.mirror.MirrorTopic;
import io.odradek.wire.api.LeftBehind;
import io.odradek.wire.control.mirror.Checkpoints;
import io.odradek.wire.control.mirror.CommitOffsets;
import io.odradek.wire.control.mirror.FinalOffsets;
import io.odradek.wire.control.mirror.MirrorCheckpoint;
import io.odradek.wire.control.mirror.MirrorCommand;
import io.odradek.wire.control.mirror.MirrorPartitionRecord;
import io.odradek.wire.control.mirror.MirrorPhase;
import io.odradek.wire.control.mirror.MirrorTopicRecord;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The steps of a stop that concern whole topics. Confined to {@link MirrorHost#loop}. */
final class SwitchSync {
    /** The source counts as quiet if two samples that far apart are equal. */
    private static final long QUIET_MS = 500;

    private static final long PARTING_POLL_MS = 50;

    private final SyncContext context;
    private final Runnable refreshTopics;
    private final SwitchGate gate;
    private final OffsetSync offsets;
    private Map<String, MirrorCheckpoint> previous = Map.of();

    /** The topics that were fenced before {@link #previous} was read. */
    private Set<String> previouslyFenced = Set.of();

    private long previousNanos;

    /** @param refreshTopics called if the source has topics or partitions that are missing here */
    SwitchSync(SyncContext context, OffsetSync offsets, Runnable refreshTopics) {
        this.context = context;
        this.gate = new SwitchGate(context);
        this.offsets = offsets;
        this.refreshTopics = refreshTopics;
    }

    /** Ends the copy of the DRAINING topics together, once the source is fenced or quiet, and everything has arrived. */
    CompletableFuture<SyncLoop.Round> drain() {
        Map<String, MirrorTopic> draining = draining(context.host().image());
        if (draining.isEmpty()) {
            previous = Map.of();
            return SyncLoop.Round.IDLE.done();
        }
        List<String> claims = new ArrayList<>();
        draining.forEach((name, topic) ->
                SwitchGate.claimObstacle(topic).ifPresent(reason -> claims.add("'%s' %s".formatted(name, reason))));
        if (!claims.isEmpty()) {
            return waitFor(claims);
        }
        Map<String, MirrorTopic> unclaimed = new TreeMap<>(draining);
        unclaimed.entrySet().removeIf(topic -> !gate.needsClaim(topic.getKey(), topic.getValue()));
        if (!unclaimed.isEmpty() && unclaimed.values().stream().allMatch(SwitchGate::acceptsClients)) {
            return gate.behind(unclaimed)
                    .thenCompose(behind -> behind.isEmpty() ? pass(draining, () -> claim(unclaimed)) : waitFor(behind));
        }
        long earlyMs =
                QUIET_MS - TimeUnit.NANOSECONDS.toMillis(context.host().loop().nanoTime() - previousNanos);
        if (!previous.isEmpty() && earlyMs > 0) {
            return Async.sleep(context.host().loop(), earlyMs).thenCompose(_ -> drain());
        }
        return gate.metadata(draining)
                .thenCompose(source -> sample(source, draining))
                .thenCompose(sample -> context.arrived(draining.values())
                        .thenCompose(arrived -> onSample(draining, unclaimed, sample, arrived)));
    }

    private Map<String, MirrorTopic> draining(ClusterImage image) {
        return context.topics(image, topic -> topic.phase() == MirrorPhase.DRAINING);
    }

    private CompletableFuture<SyncLoop.Round> onSample(
            Map<String, MirrorTopic> draining,
            Map<String, MirrorTopic> unclaimed,
            Map<String, MirrorCheckpoint> sample,
            Map<UUID, MirrorCheckpoint> arrived) {
        List<String> obstacles = new ArrayList<>();
        draining.forEach((name, topic) -> obstacle(topic, sample.get(name), previous.get(name), arrived.get(topic.id()))
                .ifPresent(reason -> obstacles.add("'%s' %s".formatted(name, reason))));
        Set<String> fenced = draining.entrySet().stream()
                .filter(topic -> SwitchGate.isFenced(topic.getValue()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        boolean first = (previous.isEmpty() && !sample.isEmpty()) || !previouslyFenced.containsAll(fenced);
        previous = sample;
        previouslyFenced = fenced;
        previousNanos = context.host().loop().nanoTime();
        if (first || !obstacles.isEmpty()) {
            return waitFor(first ? List.of() : obstacles);
        }
        return pass(draining, () -> unclaimed.isEmpty() ? finish(draining, sample.values()) : claim(unclaimed));
    }

    private static CompletableFuture<SyncLoop.Round> waitFor(List<String> obstacles) {
        return new SyncLoop.Round(QUIET_MS, SyncContext.summarize("The planned switch is waiting", obstacles)).done();
    }

    private CompletableFuture<SyncLoop.Round> pass(
            Map<String, MirrorTopic> draining, Supplier<CompletableFuture<SyncLoop.Round>> next) {
        return gate.leftBehind(draining).thenCompose(found -> found.isEmpty() ? next.get() : waitFor(found));
    }

    /** A topic that is missing would hold up the switch while its producers wait. */
    private CompletableFuture<SyncLoop.Round> claim(Map<String, MirrorTopic> topics) {
        return context.source()
                .metadata(null)
                .thenAccept(source -> requireNoNewTopic(source, context.host().image()))
                .thenCompose(_ -> gate.claim(topics))
                .thenCompose(_ -> waitFor(List.of()));
    }

    private CompletableFuture<Map<String, MirrorCheckpoint>> sample(
            SourceMetadata source, Map<String, MirrorTopic> draining) {
        List<SourceMetadata.Topic> topics = SourceWatch.sourcesOf(draining, source);
        return SourceGroups.read(context, source, draining.keySet(), true).thenCompose(groups -> {
            if (!groups.complete()) {
                throw MirrorException.retriable(
                        "A group coordinator of the source is unavailable, or a transaction is committing offsets there.");
            }
            return context.source()
                    .offsets(topics, SourceClient.LATEST, true)
                    .thenCombine(context.source().logEnds(topics), (stable, ends) -> {
                        Map<String, MirrorCheckpoint> sample = new TreeMap<>();
                        ends.forEach((name, end) -> {
                            MirrorTopic topic = Objects.requireNonNull(draining.get(name));
                            sample.put(
                                    name,
                                    MirrorCheckpoint.newBuilder()
                                            .setTopicId(topic.ref().getTopicId())
                                            .addAllStableOffsets(stable.getOrDefault(name, List.of()))
                                            .addAllEndOffsets(end)
                                            .addAllGroups(Samples.within(groups.of(name), topic.id(), end))
                                            .build());
                        });
                        return sample;
                    });
        });
    }

    private Optional<String> obstacle(
            MirrorTopic topic,
            @Nullable MirrorCheckpoint now,
            @Nullable MirrorCheckpoint before,
            @Nullable MirrorCheckpoint here) {
        if (topic.partitions().values().stream().anyMatch(MirrorPartitionRecord::hasFailure)) {
            return Optional.of("has failed partitions");
        }
        if (now == null) {
            return Optional.of("is unavailable at the source");
        }
        if (here != null && here.getEndOffsetsCount() < now.getEndOffsetsCount()) {
            refreshTopics.run();
        }
        if (before == null || !before.getEndOffsetsList().equals(now.getEndOffsetsList())) {
            return Optional.of("still receives records at the source");
        }
        if (!now.getStableOffsetsList().equals(now.getEndOffsetsList())) {
            return Optional.of(
                    "has an open transaction at the source, or records that its replicas there have yet to copy");
        }
        if (!before.equals(now)
                || (offsets.isActive(topic) && !SwitchGate.acceptsClients(topic) && !SwitchGate.isFenced(topic))) {
            return Optional.of("still has consumers that commit offsets at the source");
        }
        if (here == null || !Samples.reaches(here, now.getEndOffsetsList())) {
            return Optional.of("is still behind");
        }
        return here.getEndOffsetsList().equals(now.getEndOffsetsList())
                ? Optional.empty()
                : Optional.of("has more records than the source");
    }

    /** The configs, ACLs and share groups get their last changes. The gate has reported any that is refused. */
    private CompletableFuture<SyncLoop.Round> finish(
            Map<String, MirrorTopic> draining, Collection<MirrorCheckpoint> sample) {
        var acls = context.settings().get(MirrorKeys.ACLS)
                ? new AclSync(context).sync()
                : CompletableFuture.completedFuture(AclSync.Result.NONE);
        return TopicSync.configure(context, draining)
                .thenCombine(acls, (_, _) -> true)
                .thenCompose(_ -> new ShareOffsetSync(context).sync(draining, true))
                .thenCompose(_ -> context.source().metadata(null))
                .thenCompose(source -> {
                    ClusterImage image = context.host().image();
                    requireNoNewTopic(source, image);
                    Map<String, MirrorTopic> current = draining(image);
                    if (!records(current).equals(records(draining))) {
                        throw MirrorException.retriable("The topics of the switch have changed.");
                    }
                    var drained = Checkpoints.newBuilder()
                            .setBasis(image.mirrors()
                                    .checkpointBasis(context.settings().name()))
                            .addAllTopics(sample);
                    return context.submit(MirrorCommand.newBuilder().setDrained(drained))
                            .thenApply(_ -> new SyncLoop.Round(QUIET_MS, ""));
                });
    }

    private static List<MirrorTopicRecord> records(Map<String, MirrorTopic> topics) {
        return topics.values().stream().map(MirrorTopic::record).toList();
    }

    private void requireNoNewTopic(SourceMetadata source, ClusterImage image) {
        if (draining(image).values().stream()
                .allMatch(topic -> Findings.accepts(topic.record().getStop(), LeftBehind.TOPICS))) {
            return;
        }
        MirrorSettings settings = context.settings();
        List<String> missing = source.topics().keySet().stream()
                .filter(name -> image.topic(name).isEmpty()
                        && settings.follows(name)
                        && !settings.switchesOf(name).isEmpty())
                .map("'%s'"::formatted)
                .toList();
        if (!missing.isEmpty()) {
            refreshTopics.run();
            throw MirrorException.retriable(SyncContext.summarize("New topics have yet to join it", missing));
        }
    }

    /** Gives the groups the offsets of the checkpoints at which the SEALING topics end. It does not need the source. */
    CompletableFuture<SyncLoop.Round> storeFinalOffsets() {
        ClusterImage image = context.host().image();
        Collection<MirrorTopic> sealing = context.topics(
                        image,
                        topic -> topic.phase() == MirrorPhase.SEALING
                                && !topic.record().getOffsetsFinal())
                .values();
        if (sealing.isEmpty()) {
            return SyncLoop.Round.IDLE.done();
        }
        List<MirrorTopic> ready =
                sealing.stream().filter(topic -> isEndKnown(topic, image)).toList();
        var next = new SyncLoop.Round(ready.size() < sealing.size() ? PARTING_POLL_MS : QUIET_MS, "");
        if (ready.isEmpty()) {
            return next.done();
        }
        CommitOffsets.Builder request = CommitOffsets.newBuilder()
                .setMetadataOffset(image.offset())
                .setFinal(true)
                .addAllRewoundTopicIds(OffsetSync.rewound(ready));
        ready.forEach(topic -> request.addAllGroups(topic.checkpoint().getGroupsList()));
        return context.cluster()
                .commit(request.build())
                .thenCompose(skipped -> context.submit(MirrorCommand.newBuilder()
                        .setFinalOffsets(FinalOffsets.newBuilder()
                                .addAllTopics(
                                        ready.stream().map(MirrorTopic::ref).toList())
                                .addAllSkippedGroups(skipped.stream().limit(100).toList()))))
                .thenApply(_ -> next);
    }

    /** A failover to a cut may rewind a partition, and the offsets of the groups that have read further must follow. */
    private static boolean isEndKnown(MirrorTopic topic, ClusterImage image) {
        return !topic.failsOverToCut()
                || image.topic(topic.id()).orElseThrow().partitions().stream()
                        .allMatch(partition ->
                                topic.partition(partition.partition()).hasParting());
    }
}
