package io.odradek.controller.image;

import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.pcollections.PVector;

/** A topic in the metadata image; partition {@code i} is at index {@code i}. The id is Kafka's 128-bit topic id. */
public record TopicImage(UUID id, String name, PVector<PartitionImage> partitions) {
    /** Null if the topic has no such partition. */
    public @Nullable PartitionImage partition(int index) {
        return index < 0 || index >= partitions.size() ? null : partitions.get(index);
    }
}
