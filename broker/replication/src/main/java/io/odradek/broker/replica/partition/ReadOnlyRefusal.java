package io.odradek.broker.replica.partition;

import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.mirror.MirrorTopic;
import io.odradek.controller.image.owner.TopicOwners;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Why producers may not write to a topic that this cluster does not own.
 *
 * @param retriable the topic is about to become writable, here or where the producer is being sent
 */
record ReadOnlyRefusal(String message, boolean retriable) {
    /** Null if the topic is writable. */
    static @Nullable ReadOnlyRefusal of(ShardContext context, UUID topicId, String topic) {
        ClusterImage image = context.brokers().image();
        @Nullable MirrorTopic mirrored = image.mirrors().readOnly(topicId);
        var owners = new TopicOwners(image);
        if (mirrored == null && !owners.isFenced(topicId)) {
            return null;
        }
        boolean redirects = owners.redirects(topicId, context.wallClockMs());
        if (mirrored == null) {
            return new ReadOnlyRefusal(
                    "Topic '%s' is read-only, because a mirror has moved it to cluster %s. Produce there."
                            .formatted(topic, owners.of(topicId).getOwner()),
                    redirects);
        }
        return new ReadOnlyRefusal(
                "Topic '%s' is read-only, because mirror '%s' copies it. Produce to its source, or stop the mirror with kafka-cluster-mirrors.sh."
                        .formatted(topic, mirrored.mirror()),
                redirects
                        || !mirrored.isRunning()
                        || mirrored.record().getStop().getMoveClients());
    }
}
