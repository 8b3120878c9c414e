package io.odradek.it.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.chaos.fault.FaultKind;
import io.odradek.it.chaos.fault.FaultRecord;
import io.odradek.it.history.Partition;
import io.odradek.it.history.WriterHistory;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Gaps are measured between consecutive acknowledgements, across all producers. */
final class AckGapsTest {
    private static final long MS = 1_000_000;

    private final WriterHistory one = new WriterHistory(0, "one", new Partition("t", 0));
    private final WriterHistory two = new WriterHistory(1, "two", new Partition("t", 0));
    private final WriterHistory other = new WriterHistory(2, "one", new Partition("t", 1));

    @Test
    void theLongestGapOfAnyPartitionCounts() {
        acknowledged(one, 100, 400);
        acknowledged(two, 250);
        acknowledged(other, 100, 300, 400);
        assertEquals(200, ackGaps().longestMs(100 * MS, 400 * MS));
    }

    @Test
    void gapIsClippedAtTheEndOfTheWindow() {
        acknowledged(one, 100, 900);
        acknowledged(other, 100, 900);
        assertEquals(100, ackGaps().longestMs(200 * MS, 300 * MS));
    }

    @Test
    void gapWithoutAFurtherAckLastsUntilTheEnd() {
        acknowledged(one, 100);
        acknowledged(other, 100, 200, 300);
        assertEquals(200, ackGaps().longestMs(100 * MS, 300 * MS));
    }

    @Test
    void stalledPartitionIsReportedUnlessAFaultWasActive() {
        acknowledged(one, 1_000, 60_000);
        acknowledged(other, 1_000, 12_000, 24_000, 36_000, 48_000, 60_000);
        List<String> found = ackGaps().stalls(List.of(), 0, 0, 61_000 * MS);
        assertEquals(1, found.size(), found::toString);
        assertTrue(found.getFirst().startsWith("t-0 accepted no write for 59 s"), found::toString);
        assertEquals(
                List.of(), ackGaps().stalls(List.of(fault(40_000, 58_000), fault(10_000, 45_000)), 0, 0, 61_000 * MS));
        assertEquals(
                1,
                ackGaps()
                        .stalls(List.of(fault(10_000, 20_000), fault(12_000, 18_000)), 0, 0, 61_000 * MS)
                        .size());
    }

    @Test
    void slowMachineGetsALargerTolerance() {
        acknowledged(one, 1_000, 25_000);
        acknowledged(other, 1_000, 13_000, 25_000);
        assertEquals(1, ackGaps().stalls(List.of(), 3_000 * MS, 0, 26_000 * MS).size());
        assertEquals(List.of(), ackGaps().stalls(List.of(), 7_000 * MS, 0, 26_000 * MS));
    }

    private static FaultRecord fault(long fromMs, long toMs) {
        return new FaultRecord(FaultKind.FREEZE, "node 1", fromMs * MS, toMs * MS, toMs * MS, true, true, "");
    }

    private AckGaps ackGaps() {
        return new AckGaps(List.of(one, two, other), "t");
    }

    private static void acknowledged(WriterHistory writer, long... atMs) {
        for (long at : atMs) {
            writer.acknowledged(writer.begin(0), writer.count() - 1, at * MS);
        }
    }
}
