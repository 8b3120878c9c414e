package io.odradek.broker.mirror.sync;

import com.google.protobuf.InvalidProtocolBufferException;
import io.odradek.broker.mirror.host.MirrorException;
import io.odradek.broker.mirror.host.MirrorHost;
import io.odradek.broker.mirror.source.SourceClient;
import io.odradek.broker.mirror.source.SourceConnection;
import io.odradek.broker.mirror.source.SourceMetadata;
import io.odradek.common.retry.Backoff;
import io.odradek.config.MirrorKeys;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.mirror.MirrorTopic;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.metadata.Uuid;
import io.odradek.wire.control.mirror.Checkpoints;
import io.odradek.wire.control.mirror.CommitOffsets;
import io.odradek.wire.control.mirror.Cut;
import io.odradek.wire.control.mirror.GroupOffsets;
import io.odradek.wire.control.mirror.MirrorCheckpoint;
import io.odradek.wire.control.mirror.MirrorCommand;
import io.odradek.wire.control.mirror.MirrorPartitionRecord;
import io.odradek.wire.control.mirror.TopicRef;
import io.odradek.wire.message.TakeCutRequest;
import io.odradek.wire.message.TakeCutResponse;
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
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies group offsets, and records cuts. While a mirror has a cut, its groups get the offsets of that cut. Otherwise they get
 * the source's latest ones, as far as the records have arrived. Confined to {@link MirrorHost#loop}.
 */
final class OffsetSync {
    private static final Logger LOG = LoggerFactory.getLogger(OffsetSync.class);
    private static final long NEVER = Long.MIN_VALUE;

    private final SyncContext context;
    private final Runnable refreshTopics;
    private final Backoff arrivalMs = Backoff.exponential(20, 1_000);
    private @Nullable PendingCut pending;

    /** Since when the source has been reachable without a cut being recorded. */
    private long waitingSinceNanos = NEVER;

    private Set<GroupOffsets> stored = Set.of();
    private long storedAllNanos = NEVER;
    private List<String> skipped = List.of();

    /** @param checkpoints without the topics that the source no longer has */
    private record PendingCut(Set<TopicRef> topics, Map<UUID, MirrorCheckpoint> checkpoints) {}

    /** @param refreshTopics called if the source has topics or partitions that are missing here */
    OffsetSync(SyncContext context, Runnable refreshTopics) {
        this.context = context;
        this.refreshTopics = refreshTopics;
    }

    CompletableFuture<SyncLoop.Round> round() {
        ClusterImage image = context.host().image();
        Map<String, MirrorTopic> running = context.topics(image, MirrorTopic::isRunning);
        if (pending != null && !pending.topics.equals(refs(running))) {
            pending = null;
        }
        if (running.values().stream().noneMatch(MirrorTopic::isCopying)) {
            waitingSinceNanos = NEVER;
            return SyncLoop.Round.IDLE.done();
        }
        boolean hasCut = context.settings().record().getHasCut();
        return context.source()
                .metadata(List.of())
                .whenComplete((_, failure) -> waitingSinceNanos =
                        failure != null ? NEVER : waitingSinceNanos == NEVER ? now() : waitingSinceNanos)
                .thenCompose(source -> context.source().any().thenCompose(connection -> {
                    if (now() - waitingSinceNanos
                            >= TimeUnit.MILLISECONDS.toNanos(context.settings().get(MirrorKeys.CUT_TIMEOUT_MS))) {
                        return giveUpCut(hasCut);
                    }
                    boolean cuts = context.settings().get(MirrorKeys.CUTS) && connection.highest(ApiKey.TAKE_CUT) >= 0;
                    boolean blocked = running.values().stream()
                            .anyMatch(topic -> !topic.isCopying()
                                    || topic.partitions().values().stream()
                                            .anyMatch(MirrorPartitionRecord::hasFailure));
                    if (hasCut) {
                        return store(image, checkpointed(running.values()), running.values())
                                .thenCompose(_ -> cut(connection, image, running, true));
                    }
                    if (!cuts || blocked) {
                        pending = null;
                        return latest(
                                source,
                                image,
                                running,
                                cuts
                                        ? "No cut is taken while a topic is paused or has failed, so a failover would not keep transactions whole."
                                        : "");
                    }
                    return cut(connection, image, running, false)
                            .exceptionallyCompose(failure -> pending != null
                                    ? CompletableFuture.failedFuture(failure)
                                    : latest(
                                            source,
                                            image,
                                            running,
                                            "Failed to take a cut, so a failover would not keep transactions whole. "
                                                    + MirrorException.of(failure)
                                                            .getMessage()));
                }));
    }

    private long now() {
        return context.host().loop().nanoTime();
    }

    private static Set<TopicRef> refs(Map<String, MirrorTopic> topics) {
        return topics.values().stream().map(MirrorTopic::ref).collect(Collectors.toSet());
    }

    private static List<GroupOffsets> checkpointed(Collection<MirrorTopic> topics) {
        return topics.stream()
                .flatMap(topic -> topic.checkpoint().getGroupsList().stream())
                .toList();
    }

    private CompletableFuture<SyncLoop.Round> giveUpCut(boolean hasCut) {
        pending = null;
        if (!hasCut) {
            waitingSinceNanos = NEVER;
            return result(0, "").done();
        }
        return context.submit(MirrorCommand.newBuilder().setDropCut(true)).thenApply(_ -> {
            waitingSinceNanos = NEVER;
            LOG.warn(
                    "Mirror {} gave up its cut, because no later one arrived within cuts.timeout.ms. Until one does, a failover would not keep transactions whole.",
                    context.settings().name());
            return result(0, "");
        });
    }

    private SyncLoop.Round result(long nextInMs, String problem) {
        return new SyncLoop.Round(
                nextInMs,
                (problem + " " + SyncContext.summarize("The offsets of some groups are not copied", skipped)).strip());
    }

    private CompletableFuture<SyncLoop.Round> latest(
            SourceMetadata source, ClusterImage image, Map<String, MirrorTopic> running, String problem) {
        Map<String, MirrorTopic> copying = new TreeMap<>(running);
        copying.values().removeIf(topic -> !topic.isCopying());
        return SourceGroups.read(context, source, copying.keySet(), false)
                .thenCompose(groups -> context.arrived(copying.values()).thenCompose(arrived -> {
                    List<GroupOffsets> offsets = new ArrayList<>();
                    copying.forEach((name, topic) -> Optional.ofNullable(arrived.get(topic.id()))
                            .ifPresent(here -> offsets.addAll(
                                    Samples.within(groups.of(name), topic.id(), here.getEndOffsetsList()))));
                    return store(image, offsets, copying.values())
                            .thenApply(_ -> skip(groups.skipped()))
                            .thenApply(_ -> result(
                                    context.settings().get(MirrorKeys.SYNC_MS),
                                    groups.complete()
                                            ? problem
                                            : (problem + " Some group coordinators of the source did not respond.")
                                                    .strip()));
                }));
    }

    private CompletableFuture<SyncLoop.Round> cut(
            SourceConnection connection, ClusterImage image, Map<String, MirrorTopic> running, boolean hasCut) {
        CompletableFuture<PendingCut> taken =
                pending != null ? CompletableFuture.completedFuture(pending) : take(connection, running);
        return taken.thenCompose(cut -> context.arrived(running.values()).thenCompose(arrived -> {
            if (running.values().stream()
                    .allMatch(topic -> Samples.reaches(
                            arrived.get(topic.id()),
                            cut.checkpoints
                                    .getOrDefault(topic.id(), MirrorCheckpoint.getDefaultInstance())
                                    .getEndOffsetsList()))) {
                return record(cut, arrived, image, running.values());
            }
            List<GroupOffsets> offsets = new ArrayList<>();
            cut.checkpoints.forEach((id, checkpoint) -> Optional.ofNullable(arrived.get(id))
                    .ifPresent(here ->
                            offsets.addAll(Samples.within(checkpoint.getGroupsList(), id, here.getEndOffsetsList()))));
            if (arrivalMs.total() > 0
                    && cut.checkpoints.entrySet().stream()
                            .anyMatch(topic -> topic.getValue().getEndOffsetsCount()
                                    > image.topic(topic.getKey())
                                            .orElseThrow()
                                            .partitions()
                                            .size())) {
                refreshTopics.run();
            }
            return (hasCut ? CompletableFuture.completedFuture(true) : store(image, offsets, running.values()))
                    .thenApply(_ -> result(arrivalMs.next(), ""));
        }));
    }

    private CompletableFuture<PendingCut> take(SourceConnection connection, Map<String, MirrorTopic> running) {
        var request = new TakeCutRequest(List.copyOf(running.keySet()));
        return SourceClient.call(connection.ready(), request, 0, 0, TakeCutResponse.class)
                .thenApply(response -> {
                    Cut cut = parse(response);
                    if (cut.getOtherTopicsList().stream()
                            .anyMatch(name -> context.settings().follows(name)
                                    && (running.containsKey(name)
                                            || context.host()
                                                    .image()
                                                    .topic(name)
                                                    .isEmpty()))) {
                        refreshTopics.run();
                        throw MirrorException.retriable("The source has a topic that is not mirrored yet.");
                    }
                    Map<UUID, MirrorCheckpoint> checkpoints = new TreeMap<>();
                    running.forEach((name, topic) -> Optional.ofNullable(
                                    cut.getTopicsMap().get(name))
                            .filter(found ->
                                    found.getTopicId().equals(topic.record().getSourceTopicId()))
                            .ifPresent(found -> checkpoints.put(
                                    topic.id(),
                                    found.toBuilder()
                                            .setTopicId(topic.ref().getTopicId())
                                            .clearGroups()
                                            .addAllGroups(Samples.within(
                                                    found.getGroupsList().stream()
                                                            .filter(group -> context.settings()
                                                                    .matches(MirrorKeys.GROUPS, group.getGroup()))
                                                            .toList(),
                                                    topic.id(),
                                                    found.getEndOffsetsList()))
                                            .build())));
                    arrivalMs.reset();
                    pending = new PendingCut(refs(running), checkpoints);
                    return pending;
                });
    }

    private Cut parse(TakeCutResponse response) {
        if (response.errorCode() != 0) {
            context.source().rotate();
            throw new MirrorException(ErrorCode.forCode(response.errorCode()), String.valueOf(response.errorMessage()));
        }
        try {
            return Cut.parseFrom(response.cut());
        } catch (InvalidProtocolBufferException _) {
            throw MirrorException.retriable("The source sent a malformed cut.");
        }
    }

    /** A topic that the source no longer has keeps all that has arrived. */
    private CompletableFuture<SyncLoop.Round> record(
            PendingCut cut, Map<UUID, MirrorCheckpoint> arrived, ClusterImage image, Collection<MirrorTopic> running) {
        Checkpoints.Builder changed = Checkpoints.newBuilder()
                .setBasis(image.mirrors().checkpointBasis(context.settings().name()));
        for (MirrorTopic topic : running) {
            MirrorCheckpoint checkpoint = Optional.ofNullable(cut.checkpoints.get(topic.id()))
                    .orElseGet(() -> Objects.requireNonNull(arrived.get(topic.id())).toBuilder()
                            .addAllGroups(topic.checkpoint().getGroupsList())
                            .build());
            if (!checkpoint.equals(topic.checkpoint())) {
                changed.addTopics(checkpoint);
            }
        }
        // Another broker may record a later cut while this command is retried, so the cut is not sent twice.
        pending = null;
        boolean same =
                changed.getTopicsCount() == 0 && context.settings().record().getHasCut();
        return (same
                        ? CompletableFuture.completedFuture(true)
                        : context.submit(MirrorCommand.newBuilder().setRecordCut(changed))
                                .thenApply(_ -> true))
                .thenCompose(_ -> {
                    waitingSinceNanos = NEVER;
                    ClusterImage after = context.host().image();
                    Collection<MirrorTopic> topics =
                            context.topics(after, MirrorTopic::isRunning).values();
                    return store(after, checkpointed(topics), topics);
                })
                .thenApply(_ -> result(context.settings().get(MirrorKeys.SYNC_MS), ""));
    }

    /** Sends the offsets that have changed; all of them once in each refresh interval. */
    private CompletableFuture<Boolean> store(
            ClusterImage image, List<GroupOffsets> offsets, Collection<MirrorTopic> topics) {
        long began = now();
        boolean all = storedAllNanos == NEVER
                || began - storedAllNanos
                        >= TimeUnit.MILLISECONDS.toNanos(context.settings().get(MirrorKeys.REFRESH_MS));
        CommitOffsets.Builder request = CommitOffsets.newBuilder()
                .setMetadataOffset(image.offset())
                .addAllGroups(offsets.stream()
                        .filter(group -> all || !stored.contains(group))
                        .toList())
                .addAllRewoundTopicIds(all ? rewound(topics) : List.of());
        return context.cluster().commit(request.build()).thenApply(refused -> {
            stored = Set.copyOf(offsets);
            skipped = all ? List.of() : skipped;
            storedAllNanos = all ? began : storedAllNanos;
            return skip(refused.stream());
        });
    }

    private boolean skip(Stream<String> groups) {
        skipped = Stream.concat(skipped.stream(), groups).distinct().sorted().toList();
        return true;
    }

    /** The topics that go back, after a failback or to their cut, so that any group's offsets may point too far. */
    static List<Uuid> rewound(Collection<MirrorTopic> topics) {
        return topics.stream()
                .filter(topic -> (topic.record().getReplacedFromCount() > 0 || topic.failsOverToCut())
                        && topic.partitions().values().stream().noneMatch(MirrorPartitionRecord::hasRejoin))
                .map(topic -> topic.ref().getTopicId())
                .toList();
    }
}
