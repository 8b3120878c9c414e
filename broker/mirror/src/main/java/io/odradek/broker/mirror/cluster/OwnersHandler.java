package io.odradek.broker.mirror.cluster;

import io.odradek.broker.mirror.host.Async;
import io.odradek.broker.mirror.host.MirrorHost;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.TopicImage;
import io.odradek.controller.image.Uuids;
import io.odradek.controller.image.owner.TopicOwners;
import io.odradek.wire.control.mirror.ChangeOwners;
import io.odradek.wire.control.mirror.MirrorCommand;
import io.odradek.wire.message.TopicOwnersRequest;
import io.odradek.wire.message.TopicOwnersResponse;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Serves TopicOwners on a source. Confined to {@link MirrorHost#loop}. */
public record OwnersHandler(MirrorHost host) {
    public CompletableFuture<TopicOwnersResponse> serve(TopicOwnersRequest request) {
        return latestImage()
                .thenCompose(image -> request.changes().isEmpty()
                        ? CompletableFuture.completedFuture(image)
                        : change(request, image).thenCompose(_ -> latestImage()))
                .thenApply(image -> TopicOwnersResponse.builder()
                        .topics(Stream.concat(
                                        request.topics().stream(),
                                        request.changes().stream().map(TopicOwnersRequest.OwnerChange::name))
                                .distinct()
                                .flatMap(name -> image.topic(name).stream())
                                .map(topic -> describe(topic, image))
                                .toList())
                        .build());
    }

    private CompletableFuture<ClusterImage> latestImage() {
        return Async.on(host.loop(), host.controller().latestImage());
    }

    /** The caller is authorized for a name, so the id must be that name's. */
    private CompletableFuture<?> change(TopicOwnersRequest request, ClusterImage image) {
        ChangeOwners.Builder command = ChangeOwners.newBuilder().setClusterId(request.clusterId());
        request.changes().stream()
                .filter(change -> change.topicId().equals(image.topicIds().get(change.name())))
                .forEach(change -> command.addTopicsBuilder()
                        .setTopicId(Uuids.toProto(change.topicId()))
                        .setEpoch(change.epoch())
                        .setRelease(change.release())
                        .setRedirectMs(change.redirectMs()));
        if (command.getTopicsCount() == 0) {
            return CompletableFuture.completedFuture(true);
        }
        return host.submit("", MirrorCommand.newBuilder().setChangeOwners(command), host.loop());
    }

    private static TopicOwnersResponse.OwnedTopic describe(TopicImage topic, ClusterImage image) {
        return new TopicOwnersResponse.OwnedTopic(
                topic.name(),
                topic.id(),
                ByteBuffer.wrap(new TopicOwners(image).of(topic.id()).toByteArray()),
                image.mirrors().readOnly(topic.id()) != null,
                topic.partitions().stream().map(PartitionImage::leaderEpoch).toList());
    }
}
