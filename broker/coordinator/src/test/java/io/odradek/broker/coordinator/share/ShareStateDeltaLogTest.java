package io.odradek.broker.coordinator.share;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ShareStateDeltaLogTest {

    @Test
    void aStandbyBehindTheRetainedChangesGetsNoDeltaRatherThanAPartialOne() {
        var log = new ShareStateDeltaLog(1);
        for (int offset = 0; offset < 100; offset++) {
            log.add(offset, offset);
            log.trimTo(10);
        }
        assertEquals(Optional.empty(), log.since(log.version() - 11));
        assertEquals(10, log.since(log.version() - 10).orElseThrow().size());
    }
}
