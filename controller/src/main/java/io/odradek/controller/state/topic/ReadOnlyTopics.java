package io.odradek.controller.state.topic;

import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.mirror.MirrorTopic;
import io.odradek.controller.state.context.ItemRejectedException;
import io.odradek.wire.api.ErrorCode;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Refuses the changes that only its mirror may make to a mirror topic. */
final class ReadOnlyTopics {
    private ReadOnlyTopics() {}

    static void requireWritable(ClusterImage image, String name, String remedy) throws ItemRejectedException {
        @Nullable UUID id = image.topicIds().get(name);
        @Nullable MirrorTopic topic = id == null ? null : image.mirrors().readOnly(id);
        if (topic != null) {
            throw new ItemRejectedException(
                    ErrorCode.POLICY_VIOLATION,
                    "Topic '%s' is read-only, because mirror '%s' copies it: %s."
                            .formatted(name, topic.mirror(), remedy));
        }
    }
}
