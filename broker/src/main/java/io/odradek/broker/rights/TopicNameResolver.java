package io.odradek.broker.rights;

import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.TopicImage;
import io.odradek.wire.codec.Limits;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** ACLs know topics by name; newer requests name them by id. */
record TopicNameResolver(Supplier<ClusterImage> metadata) {
    /** The name of a topic that a request gives one or the other of; null for an id that no topic has. */
    @Nullable
    String name(@Nullable String name, UUID id) {
        return id.equals(Limits.ZERO_UUID)
                ? name
                : metadata.get().topic(id).map(TopicImage::name).orElse(null);
    }
}
