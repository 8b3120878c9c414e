package io.odradek.broker.replica.follow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.fetch.ParkedFetchLimit;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class FetchWindowTest {
    private static final long MS = 1_000_000;

    private final FetchWindow window = new FetchWindow();
    private long now;
    private int announced;

    /** Fills the window, and answers all its requests after {@code nanos}. Returns how many there were. */
    private int round(long nanos, boolean hasData, int bytes) {
        int sent = 0;
        for (; window.needsRequest(); sent++) {
            announced = window.onSend(now);
        }
        now += nanos;
        for (int i = 0; i < sent; i++) {
            window.onResponse(hasData, bytes, now);
        }
        return sent;
    }

    private void fillALongLink() {
        for (int expected : new int[] {1, 2, 4, 8, 16, 32, 32}) {
            assertEquals(expected, round(40 * MS, true, 100));
        }
    }

    @Test
    void aShortLinkUsesTheLimitsOfEarlierReleases() {
        for (int i = 0; i < 10; i++) {
            assertEquals(1, round(MS / 10, true, 100));
            assertEquals(ParkedFetchLimit.DEFAULT, announced);
        }
    }

    @Test
    void aFullWindowIsSpreadOverTheRoundTrip() {
        fillALongLink();
        window.onSend(now);
        assertEquals(40 * MS / 32, window.delayNanos(now));
    }

    @Test
    void anIdleLinkReturnsToOneRequest() {
        fillALongLink();
        round(500 * MS, false, 0);
        assertEquals(1, round(500 * MS, false, 0));
    }

    @Test
    void largeResponsesThatQueueShrinkTheWindow() {
        fillALongLink();
        round(200 * MS, true, 1 << 20);
        assertEquals(1, round(40 * MS, true, 1 << 20));
    }

    @Test
    void thereIsAlwaysRoomForAReportOnceTheLeaderHasAnsweredWhatItMayNotHold() {
        var random = new SplittableRandom(1);
        int inFlight = 0;
        for (int step = 0; step < 20_000; step++) {
            now += random.nextLong(MS);
            if (random.nextBoolean() && window.hasRoom()) {
                announced = window.onSend(now);
                inFlight++;
            } else if (inFlight > 0 && (inFlight > announced || random.nextInt(3) == 0)) {
                window.onResponse(random.nextInt(4) > 0, 100, now + 40 * MS);
                inFlight--;
            }
            assertFalse(inFlight <= announced && !window.hasRoom());
            assertTrue(inFlight <= 2 * FetchWindow.MAX_SIZE + 2);
        }
    }
}
