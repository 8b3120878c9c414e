package io.odradek.broker.mirror.sync;

import io.odradek.broker.mirror.source.SourceClient;
import io.odradek.broker.mirror.source.SourceMetadata;
import io.odradek.broker.mirror.source.SourceOwners;
import io.odradek.config.MirrorKeys;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.mirror.MirrorTopic;
import io.odradek.controller.image.owner.TopicOwners;
import io.odradek.wire.control.mirror.MirrorCommand;
import io.odradek.wire.control.mirror.MirrorPhase;
import io.odradek.wire.control.mirror.SourceEpochs;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/**
 * Keeps the epochs current that a failover must exceed, and reports records that reach a stopped topic's source although this
 * cluster owns it. Confined to {@link MirrorHost#loop}.
 */
final class SourceWatch {
    /** Elections at the source are recorded in steps of this many, far fewer than a move skips. */
    private static final int LEADER_EPOCH_STEP = 10_000;

    private final SyncContext context;
    private List<String> late = List.of();

    SourceWatch(SyncContext context) {
        this.context = context;
    }

    CompletableFuture<SyncLoop.Round> followEpochs() {
        ClusterImage image = context.host().image();
        Map<String, MirrorTopic> copying = context.topics(image, MirrorTopic::isCopying);
        if (copying.isEmpty()) {
            return SyncLoop.Round.IDLE.done();
        }
        var next = new SyncLoop.Round(context.settings().get(MirrorKeys.REFRESH_MS), "");
        // The other loops report a source that cannot be reached.
        return context.source()
                .metadata(copying.keySet())
                .thenCompose(source -> context.owners()
                        .read(source.topics().keySet())
                        .thenCompose(owners -> record(copying, source, owners)))
                .handle((_, _) -> next);
    }

    private CompletableFuture<?> record(
            Map<String, MirrorTopic> topics, SourceMetadata source, Map<String, SourceOwners.Topic> owners) {
        SourceEpochs.Builder epochs = SourceEpochs.newBuilder();
        for (SourceMetadata.Topic found : sourcesOf(topics, source)) {
            MirrorTopic topic = Objects.requireNonNull(topics.get(found.name()));
            long ownerEpoch = Optional.ofNullable(owners.get(found.name()))
                    .map(owned -> owned.ownership().getEpoch())
                    .orElse(0L);
            if (ownerEpoch > topic.record().getSourceOwnerEpoch()
                    || found.highestLeaderEpoch() - topic.record().getSourceLeaderEpoch() >= LEADER_EPOCH_STEP) {
                epochs.addTopicsBuilder()
                        .setTopic(topic.ref())
                        .setOwnerEpoch(ownerEpoch)
                        .setLeaderEpoch(found.highestLeaderEpoch());
            }
        }
        return epochs.getTopicsCount() == 0
                ? CompletableFuture.completedFuture(true)
                : context.submit(MirrorCommand.newBuilder().setSourceEpochs(epochs));
    }

    static List<SourceMetadata.Topic> sourcesOf(Map<String, MirrorTopic> topics, SourceMetadata source) {
        return source.topics().values().stream()
                .filter(topic -> Optional.ofNullable(topics.get(topic.name()))
                        .filter(topic::mayBeSourceOf)
                        .isPresent())
                .toList();
    }

    /** A source that is gone receives no writes, so only what was seen last is reported then. */
    CompletableFuture<SyncLoop.Round> findLateWrites() {
        ClusterImage image = context.host().image();
        Map<String, MirrorTopic> stopped = context.topics(
                image, topic -> topic.phase() == MirrorPhase.STOPPED && !new TopicOwners(image).isFenced(topic.id()));
        if (stopped.isEmpty()) {
            late = List.of();
            return SyncLoop.Round.IDLE.done();
        }
        return context.source()
                .metadata(stopped.keySet())
                .thenCompose(source -> findLateWrites(stopped, source, image.clusterId()))
                .handle((found, _) -> {
                    late = found == null ? late : found;
                    return new SyncLoop.Round(
                            context.settings().get(MirrorKeys.REFRESH_MS),
                            SyncContext.summarize(
                                    "Stopped topics are still writable at the source, and have records there that are not here",
                                    late));
                });
    }

    private CompletableFuture<List<String>> findLateWrites(
            Map<String, MirrorTopic> stopped, SourceMetadata source, String own) {
        var ends = context.source().offsets(sourcesOf(stopped, source), SourceClient.LATEST, false);
        var owners = context.owners().read(source.topics().keySet());
        var lineage = Lineage.read(context, source.clusterId(), List.copyOf(stopped.keySet()));
        return CompletableFuture.allOf(ends, owners, lineage).thenApply(_ -> {
            List<String> found = new ArrayList<>();
            ends.join().forEach((name, offsets) -> {
                MirrorTopic topic = Objects.requireNonNull(stopped.get(name));
                long count = IntStream.range(0, offsets.size())
                        .mapToLong(index -> Math.max(
                                0,
                                offsets.get(index)
                                        - topic.partition(index).getParting().getOffset()))
                        .sum();
                boolean fenced = Optional.ofNullable(owners.join().get(name))
                        .filter(owned -> owned.ownership().getOwner().equals(own))
                        .isPresent();
                if (count > 0 && !fenced && !lineage.join().copiesFrom(own, name)) {
                    found.add("%d offsets of '%s'".formatted(count, name));
                }
            });
            return found;
        });
    }
}
