package io.odradek.controller.state.mirror;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.MirrorRecords;
import io.odradek.controller.image.owner.ProducerIdRanges;
import io.odradek.controller.record.MetadataRecords;
import io.odradek.wire.control.mirror.MirrorRecord;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ProducerIdRangesTest {
    private static final int BLOCK = 1_000;

    private static ClusterImage image(String clusterId, boolean hasMirror, long nextProducerId) {
        return ClusterImage.EMPTY.apply(
                0,
                1,
                List.of(
                        MetadataRecords.cluster(clusterId),
                        MirrorRecords.mirror("m", hasMirror ? MirrorRecord.getDefaultInstance() : null),
                        MetadataRecords.producerIds(1, 1, nextProducerId)));
    }

    @Test
    void withoutMirrorsTheIdsCountOn() {
        assertEquals(5_000, ProducerIdRanges.nextBlock(image("a", false, 5_000), BLOCK));
    }

    /** An import or a restore can leave the counter anywhere. */
    @ParameterizedTest
    @ValueSource(longs = {0, 5_000, 1L << 32, (1L << 52) - 1, 1L << 60})
    void aBlockIsNewAndForeignToTheOtherCluster(long next) {
        ClusterImage own = image("a", true, next);
        long first = ProducerIdRanges.nextBlock(own, BLOCK);
        assertTrue(first >= next);
        for (long id : List.of(first, first + BLOCK - 1)) {
            assertFalse(ProducerIdRanges.isOutsideOwn(own, id));
            assertTrue(ProducerIdRanges.isOutsideOwn(image("b", true, next), id));
        }
        assertEquals(first + BLOCK, ProducerIdRanges.nextBlock(image("a", true, first + BLOCK), BLOCK));
    }

    @Test
    void aBlockThatWouldLeaveTheRangeBeginsTheClustersNextOne() {
        long first = ProducerIdRanges.nextBlock(image("a", true, 0), BLOCK);
        long last = first + (1L << 32) - 1;
        assertEquals(first + (1L << 52), ProducerIdRanges.nextBlock(image("a", true, last), BLOCK));
    }
}
