package io.odradek.broker.replica.partition;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

final class CachedTailEstimatorTest {
    private static final int MIB = 1 << 20;

    private final RecentWriteWindow writes = new RecentWriteWindow(16L * MIB);
    private final CachedTailEstimator tail = new CachedTailEstimator(writes);

    @Test
    void recordsFromBeforeStartupAreCold() {
        assertTrue(tail.isCold(99));
        tail.onAppend(100, 10, 0);
        assertTrue(tail.isCold(99));
        assertFalse(tail.isCold(100));
    }

    @Test
    void theLastWritesOfABusyLogAreHot() {
        for (int offset = 0; offset < 40; offset++) {
            tail.onAppend(offset, MIB, 0);
        }
        assertTrue(tail.isCold(23));
        assertFalse(tail.isCold(24));
    }

    @Test
    void aQuietLogGrowsColdWhileOthersAreWritten() {
        tail.onAppend(0, 10, 0);
        writes.wrote(16 * MIB);
        assertTrue(tail.isCold(0));
        tail.onAppend(1, 10, 0);
        assertTrue(tail.isCold(0));
        assertFalse(tail.isCold(1));
    }

    @Test
    void onlyTheLastSecondsAreFresh() {
        long second = 1_000_000_000L;
        assertFalse(tail.isFresh(0, 0));
        for (int offset = 1; offset < 20; offset++) {
            tail.onAppend(offset, 10, offset * second);
            assertTrue(tail.isFresh(Math.max(1, offset - 1), offset * second));
            assertFalse(tail.isFresh(offset - 5, offset * second));
        }
        assertFalse(tail.isFresh(19, 24 * second));
        assertFalse(tail.isCold(1));
    }

    @Test
    void theEndOfASlowLogIsHotAsLongAsItGrows() {
        for (int offset = 0; offset < 100; offset++) {
            tail.onAppend(offset, 10, 0);
            assertFalse(tail.isCold(offset));
            writes.wrote(MIB);
        }
        assertTrue(tail.isCold(80));
    }
}
