package io.odradek.broker.diagnostics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ReportLimitTest {

    private record Line(String text) {}

    private final ReportLimit limit = new ReportLimit();

    @Test
    void aReportOfTenTimesTheLimitIsCutAndSaysSo() {
        int taken = limit.take(Collections.nCopies(2_560, new Line("x".repeat(16 << 10))).stream())
                .size();
        assertEquals(256, taken);
        assertTrue(limit.isTruncated());
    }

    @Test
    void anOversizedEntryIsLeftOutAlone() {
        var small = new Line("small");
        assertEquals(List.of(small), limit.take(Stream.of(new Line("x".repeat(300_000)), small)));
        assertTrue(limit.isTruncated());
    }
}
