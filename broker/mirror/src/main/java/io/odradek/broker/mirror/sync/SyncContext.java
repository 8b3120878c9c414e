package io.odradek.broker.mirror.sync;

import io.odradek.broker.mirror.cluster.MirrorDescriber;
import io.odradek.broker.mirror.cluster.OwnCluster;
import io.odradek.broker.mirror.host.MirrorException;
import io.odradek.broker.mirror.host.MirrorHost;
import io.odradek.broker.mirror.host.MirrorSettings;
import io.odradek.broker.mirror.source.SourceClient;
import io.odradek.broker.mirror.source.SourceOwners;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.mirror.MirrorTopic;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.mirror.MirrorCheckpoint;
import io.odradek.wire.control.mirror.MirrorCommand;
import io.odradek.wire.control.mirror.MirrorResult;
import io.odradek.wire.control.mirror.TopicError;
import io.odradek.wire.message.DescribeMirrorsRequest;
import io.odradek.wire.message.DescribeMirrorsResponse;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** What the loops of one mirror share. Confined to {@link MirrorHost#loop}. */
public record SyncContext(MirrorHost host, SourceClient source, OwnCluster cluster) {
    /** Keeps a command far below the size of a Raft entry. */
    private static final int COMMAND_BYTES_MAX = 4 << 20;

    private static final int ITEMS_SHOWN = 3;

    MirrorSettings settings() {
        return source.settings();
    }

    SourceOwners owners() {
        return new SourceOwners(source, host.image().clusterId());
    }

    /** The mirror's topics by name. */
    Map<String, MirrorTopic> topics(ClusterImage image, Predicate<MirrorTopic> filter) {
        Map<String, MirrorTopic> topics = new TreeMap<>();
        image.mirrors().topicsOf(settings().name()).stream()
                .filter(filter)
                .forEach(topic -> image.topic(topic.id()).ifPresent(hosted -> topics.put(hosted.name(), topic)));
        return topics;
    }

    CompletableFuture<MirrorResult> submit(MirrorCommand.Builder command) {
        if (command.build().getSerializedSize() > COMMAND_BYTES_MAX) {
            throw new MirrorException(
                    ErrorCode.MESSAGE_TOO_LARGE,
                    "The offsets exceed 4 MiB. Narrow groups.include, or spread the topics over several mirrors or stops.");
        }
        return host.submit(settings().name(), command, host.loop());
    }

    /** The offsets that have arrived. A topic is left out while they are unknown, or not all the source's. */
    CompletableFuture<Map<UUID, MirrorCheckpoint>> arrived(Collection<MirrorTopic> topics) {
        return cluster.partitions(topics.stream()
                .filter(topic -> topic.partitions().values().stream()
                        .noneMatch(
                                state -> state.hasRejoin() || state.getFailure().getDiverged()))
                .map(MirrorTopic::id)
                .toList());
    }

    /** What the leaders report of these topics. */
    CompletableFuture<List<DescribeMirrorsResponse.DescribedTopic>> progress(Collection<String> names) {
        var request = new DescribeMirrorsRequest(settings().name(), List.copyOf(names), true, false);
        return names.isEmpty()
                ? CompletableFuture.completedFuture(List.of())
                : new MirrorDescriber(host.image(), request)
                        .describe(cluster)
                        .thenApply(response -> response.mirrors().getFirst().topics());
    }

    /** The first items in one sentence; empty if there are none. */
    static String summarize(String lead, List<String> items) {
        String more = items.size() > ITEMS_SHOWN ? "; and %d more".formatted(items.size() - ITEMS_SHOWN) : "";
        return items.isEmpty()
                ? ""
                : lead + ": "
                        + items.stream()
                                .limit(ITEMS_SHOWN)
                                .map(item -> item.replaceAll("[.]$", ""))
                                .collect(Collectors.joining("; "))
                        + more + ".";
    }

    static List<String> describe(List<TopicError> errors) {
        return errors.stream()
                .map(error -> "'%s': %s".formatted(error.getTopic(), error.getMessage()))
                .toList();
    }
}
