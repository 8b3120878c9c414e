package io.odradek.broker.mirror.sync;

import io.odradek.broker.mirror.host.MirrorHost;
import io.odradek.config.MirrorKeys;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.Uuids;
import io.odradek.controller.image.mirror.MirrorTopic;
import io.odradek.wire.control.metadata.Uuid;
import io.odradek.wire.control.mirror.CommitOffsets;
import io.odradek.wire.control.mirror.GroupOffsets;
import io.odradek.wire.control.mirror.MirrorPartitionRecord;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Copies group offsets. A topic with a cut gets those of the cut. Any other gets the source's latest ones, as far as its records
 * have arrived. Confined to {@link MirrorHost#loop}.
 */
final class OffsetSync {
    private static final long NEVER = Long.MIN_VALUE;

    private final SyncContext context;
    private final Map<UUID, Long> changedNanos = new HashMap<>();
    private Set<GroupOffsets> stored = Set.of();
    private long storedAllNanos = NEVER;
    private List<String> skipped = List.of();

    OffsetSync(SyncContext context) {
        this.context = context;
    }

    CompletableFuture<SyncLoop.Round> round() {
        ClusterImage image = context.host().image();
        Map<String, MirrorTopic> running = context.topics(image, MirrorTopic::isRunning);
        if (running.values().stream().noneMatch(MirrorTopic::isCopying)) {
            return SyncLoop.Round.IDLE.done();
        }
        List<GroupOffsets> offsets = new ArrayList<>();
        running.values().stream()
                .filter(image.mirrors()::endsAtCheckpoint)
                .forEach(topic -> offsets.addAll(topic.checkpoint().getGroupsList()));
        Map<String, MirrorTopic> uncut = context.topics(
                image, topic -> topic.isCopying() && !image.mirrors().endsAtCheckpoint(topic));
        if (uncut.isEmpty()) {
            return store(image, offsets, running.values()).thenApply(_ -> result(""));
        }
        return context.source()
                .metadata(List.of())
                .thenCompose(source -> SourceGroups.read(context, source, uncut.keySet(), false))
                .thenCompose(groups -> context.arrived(uncut.values()).thenCompose(arrived -> {
                    uncut.forEach((name, topic) -> Optional.ofNullable(arrived.get(topic.id()))
                            .ifPresent(here -> offsets.addAll(
                                    Samples.within(groups.of(name), topic.id(), here.getEndOffsetsList()))));
                    return store(image, offsets, running.values())
                            .thenApply(_ -> skip(groups.skipped()))
                            .thenApply(_ -> result(
                                    groups.complete() ? "" : "Some group coordinators of the source did not respond."));
                }));
    }

    /** Whether a group's offset for the topic has changed within {@code switch.quiet.ms}. */
    boolean isActive(MirrorTopic topic) {
        @Nullable Long nanos = changedNanos.get(topic.id());
        return nanos != null
                && now() - nanos
                        < TimeUnit.MILLISECONDS.toNanos(context.settings().get(MirrorKeys.QUIET_MS));
    }

    private long now() {
        return context.host().loop().nanoTime();
    }

    private SyncLoop.Round result(String problem) {
        return new SyncLoop.Round(
                context.settings().get(MirrorKeys.SYNC_MS),
                (problem + " " + SyncContext.summarize("The offsets of some groups are not copied", skipped)).strip());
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
            offsets.stream()
                    .filter(group -> storedAllNanos != NEVER && !stored.contains(group))
                    .forEach(group -> changedNanos.put(Uuids.fromProto(group.getTopicId()), began));
            changedNanos.keySet().retainAll(topics.stream().map(MirrorTopic::id).collect(Collectors.toSet()));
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

    /** The topics for which any group's offsets may be outdated: after a failback, or because they end at their checkpoint. */
    static List<Uuid> rewound(Collection<MirrorTopic> topics) {
        return topics.stream()
                .filter(topic -> (topic.record().getReplacedFromCount() > 0
                                || topic.record().getEndsAtCheckpoint())
                        && topic.partitions().values().stream().noneMatch(MirrorPartitionRecord::hasRejoin))
                .map(topic -> topic.ref().getTopicId())
                .toList();
    }
}
