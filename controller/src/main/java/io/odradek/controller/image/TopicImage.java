package io.odradek.controller.image;

import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.pcollections.PVector;

/**
 * A topic; partition {@code i} stands at index {@code i}. The id is the 128 bits of Kafka's Uuid.
 */
public record TopicImage(UUID id, String name, PVector<PartitionImage> partitions) {
    /** Null where the topic has none with this index. */
    public @Nullable PartitionImage partition(int index) {
        return index < 0 || index >= partitions.size() ? null : partitions.get(index);
    }
}
