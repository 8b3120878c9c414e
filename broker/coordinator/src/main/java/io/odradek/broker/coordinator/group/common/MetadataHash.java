package io.odradek.broker.coordinator.group.common;

import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.TopicImage;
import java.util.Optional;
import java.util.SortedSet;

/**
 * A 64-bit hash that detects changes to a group's subscribed topics (KIP-1101): their existence, ids and partition
 * counts.
 *
 * <p>Racks are excluded. A group adds {@link PartitionRacks#hash} only if a member has a rack, so that a replica move
 * disturbs no other group.
 */
public final class MetadataHash {
    private static final long GOLDEN = 0x9E3779B97F4A7C15L;

    private MetadataHash() {}

    /** Zero if none of the topics exists. */
    public static long of(SortedSet<String> topics, ClusterImage image) {
        long hash = 0;
        for (String name : topics) {
            Optional<TopicImage> topic = image.topic(name);
            if (topic.isPresent()) {
                hash = mix(hash, topic.get().id().getMostSignificantBits());
                hash = mix(hash, topic.get().id().getLeastSignificantBits());
                hash = mix(hash, topic.get().partitions().size());
            }
        }
        return hash;
    }

    /** The SplitMix64 finalizer over a running sum: every input bit affects every output bit. */
    private static long mix(long hash, long value) {
        long z = (hash * 31 + value) + GOLDEN;
        z = (z ^ (z >>> 30)) * 0xBF58476D1CE4E5B9L;
        z = (z ^ (z >>> 27)) * 0x94D049BB133111EBL;
        return z ^ (z >>> 31);
    }
}
