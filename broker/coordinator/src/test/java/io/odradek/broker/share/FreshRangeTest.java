package io.odradek.broker.share;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

final class FreshRangeTest {
    @Test
    void onlyOffsetsThatWereAllScannedRecentlyAreFresh() {
        var fresh = new FreshRange();
        fresh.onScanned(60, 65, 0);
        fresh.onScanned(65, 72, 0);
        assertTrue(fresh.covers(60, 72, 0));
        assertFalse(fresh.covers(60, 73, 0));

        fresh.onScanned(74, 100, 0);
        assertFalse(fresh.covers(69, 91, 0));
        assertTrue(fresh.covers(74, 91, 9_999));
        assertFalse(fresh.covers(74, 91, 10_000));
    }
}
