package io.odradek.controller.image.owner;

import io.odradek.controller.image.ClusterImage;
import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32C;

/**
 * Keeps the producer ids of clusters apart, so that a producer can move without a restart. While a cluster takes part in mirroring, bits
 * 32 to 51 of a new id are a tag of the cluster id. The tag is never 0, as it is in the ids that count up from 0. Pure.
 */
public final class ProducerIdRanges {
    private static final int COUNTER_BITS = 32;
    private static final long TAGS = 1 << 20;

    private ProducerIdRanges() {}

    private static long tag(String clusterId) {
        var checksum = new CRC32C();
        checksum.update(clusterId.getBytes(StandardCharsets.UTF_8));
        return 1 + checksum.getValue() % (TAGS - 1);
    }

    public static boolean areDisjoint(String clusterId, String otherClusterId) {
        return tag(clusterId) != tag(otherClusterId);
    }

    /** Whether the id was assigned without a range, so that any cluster may have assigned it too. */
    public static boolean isUntagged(long producerId) {
        return (producerId >>> COUNTER_BITS) % TAGS == 0;
    }

    /** False if the cluster has no range of its own. */
    public static boolean isOutsideOwn(ClusterImage image, long producerId) {
        return !(image.mirrors().mirrors().isEmpty() && image.mirrors().owners().isEmpty())
                && (producerId >>> COUNTER_BITS) % TAGS != tag(image.clusterId());
    }

    /** The first id of the next block. Negative if the ids are used up. */
    public static long nextBlock(ClusterImage image, int count) {
        long next = image.nextProducerId();
        if (!isOutsideOwn(image, next) && !isOutsideOwn(image, next + count - 1)) {
            return next;
        }
        long range = (next >>> COUNTER_BITS) + 1;
        return (range + Math.floorMod(tag(image.clusterId()) - range, TAGS)) << COUNTER_BITS;
    }
}
