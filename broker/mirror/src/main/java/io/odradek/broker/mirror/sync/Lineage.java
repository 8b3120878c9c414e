package io.odradek.broker.mirror.sync;

import io.odradek.broker.mirror.host.MirrorException;
import io.odradek.broker.mirror.source.SourceConnection;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.TopicImage;
import io.odradek.controller.image.Uuids;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.api.MirrorState;
import io.odradek.wire.control.mirror.Rejoin;
import io.odradek.wire.message.DescribeMirrorsRequest;
import io.odradek.wire.message.DescribeMirrorsResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/**
 * What a source knows about where its topics came from. Only Odradek does. Immutable.
 *
 * @param mirrored the source's mirror topics, by name
 */
record Lineage(String sourceClusterId, Map<String, DescribeMirrorsResponse.DescribedTopic> mirrored) {
    static CompletableFuture<Lineage> read(SyncContext context, String clusterId, List<String> topics) {
        return context.source()
                .any()
                .thenCompose(connection -> connection.highest(ApiKey.DESCRIBE_MIRRORS) < 0
                        ? CompletableFuture.completedFuture(new Lineage(clusterId, Map.of()))
                        : connection
                                .send(
                                        new DescribeMirrorsRequest("", topics, false, false),
                                        0,
                                        SourceConnection.TIMEOUT_MS,
                                        DescribeMirrorsResponse.class)
                                .thenApply(response -> of(clusterId, response)));
    }

    private static Lineage of(String clusterId, DescribeMirrorsResponse response) {
        if (response.errorCode() == ErrorCode.CLUSTER_AUTHORIZATION_FAILED.code()) {
            throw new MirrorException(
                    ErrorCode.CLUSTER_AUTHORIZATION_FAILED,
                    "The mirror's user needs DescribeConfigs on the source cluster.");
        }
        MirrorException.check(response.errorCode(), "describe the source's mirrors");
        Map<String, DescribeMirrorsResponse.DescribedTopic> mirrored = new HashMap<>();
        response.mirrors().forEach(mirror -> mirror.topics().forEach(topic -> mirrored.put(topic.name(), topic)));
        return new Lineage(clusterId, mirrored);
    }

    private static boolean isStopped(DescribeMirrorsResponse.DescribedTopic topic) {
        return topic.state().equals(MirrorState.STOPPED.name());
    }

    /** Whether the source mirrors the topic from that cluster now. */
    boolean copiesFrom(String clusterId, String topic) {
        return Optional.ofNullable(mirrored.get(topic))
                .filter(found -> !isStopped(found) && found.upstream().contains(clusterId))
                .isPresent();
    }

    /** The clusters that the topic's new records would come through. Refuses a circle. */
    List<String> upstream(String topic, String ownClusterId) {
        List<String> upstream = new ArrayList<>();
        Optional.ofNullable(mirrored.get(topic))
                .filter(found -> !isStopped(found))
                .ifPresent(found -> upstream.addAll(found.upstream()));
        if (upstream.contains(ownClusterId)) {
            throw new MirrorException(
                    ErrorCode.INVALID_REQUEST,
                    "The source mirrors it from this cluster, so the mirrors would form a circle. Stop it there first.");
        }
        upstream.add(sourceClusterId);
        return upstream;
    }

    /** What each partition of a topic of this cluster has in common with the source's; empty if they are unrelated. */
    List<Rejoin> shared(TopicImage own, UUID sourceTopicId, ClusterImage image) {
        List<Rejoin> theirs = Optional.ofNullable(mirrored.get(own.name()))
                .filter(topic -> isStopped(topic)
                        && topic.sourceTopicId().equals(own.id())
                        && topic.upstream().getLast().equals(image.clusterId()))
                .stream()
                .flatMap(topic -> topic.partitions().stream())
                .map(partition -> Optional.ofNullable(partition.end())
                        .map(end -> Rejoin.newBuilder()
                                .setOffset(end.sharedOffset())
                                .setStableOffset(end.sharedStableOffset())
                                .build())
                        .orElse(Rejoin.getDefaultInstance()))
                .toList();
        List<Rejoin> ours = Optional.ofNullable(image.mirrors().topic(own.id()))
                .filter(topic ->
                        Uuids.fromProto(topic.record().getSourceTopicId()).equals(sourceTopicId)
                                && topic.record().getUpstreamList().getLast().equals(sourceClusterId))
                .stream()
                .flatMap(topic -> own.partitions().stream()
                        .map(partition -> topic.partition(partition.partition())
                                .getParting()
                                .getShared()))
                .toList();
        // If each has been the other's copy, the later parting counts, and a later one shares more.
        return size(theirs) >= size(ours) && !theirs.isEmpty() ? theirs : ours;
    }

    private static long size(List<Rejoin> shared) {
        return shared.stream().mapToLong(Rejoin::getOffset).sum();
    }
}
