package io.odradek.it.matrix;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that the client matrix's record tracker detects each kind of violation. */
final class RecordTrackerTest {
    private static final String MEMBER = "first-member";

    private final RecordTracker tracker = new RecordTracker("c");

    @Test
    void numbersGoUpAlongEachLane() {
        assertEquals("lane-0 c/0/0", tracker.next(0));
        assertEquals("lane-0 c/0/1", tracker.next(0));
        assertEquals("lane-1 c/1/0", tracker.next(1));
    }

    @Test
    void theBacklogIsWhatIsUnreadOrWithoutAConsumerUnacknowledged() {
        for (int i = 0; i < 3; i++) {
            tracker.next(0);
        }
        acked("c/0/0", "c/0/1");
        read("0 0 c/0/0", "0 1 c/0/0");
        assertEquals(2, tracker.backlog(true));
        assertEquals(1, tracker.backlog(false));
    }

    @Test
    void anAcknowledgedRecordThatIsNotInTheLogIsLost() {
        acked("c/0/0", "c/0/1");
        assertEquals(
                List.of("acknowledged, not in the log: lane 0, numbers {1}"),
                tracker.producerFaults(List.of(List.of("c/0/0"))));
    }

    @Test
    void duplicateIsToleratedButReorderingIsNot() {
        acked("c/0/0", "c/0/1", "c/0/2");
        assertEquals(List.of(), tracker.producerFaults(List.of(List.of("c/0/0", "c/0/1", "c/0/1", "c/0/2"))));
        assertEquals(
                List.of("c/0/1 appears after number 2"),
                tracker.producerFaults(List.of(List.of("c/0/0", "c/0/2", "c/0/1"))));
    }

    @Test
    void aSkippedRecordIsFound() {
        read("0 0 c/0/0", "0 2 c/0/2");
        var log = List.of(List.of("c/0/0", "c/0/1", "c/0/2"));
        assertEquals(List.of("no consumer read offset 1 of partition 0"), tracker.consumerFaults(log));
        assertEquals(1, tracker.unread(log));
    }

    @Test
    void recordThatDiffersFromTheLogIsFound() {
        read("0 0 c/0/1");
        assertEquals(
                List.of("first-member read c/0/1 at offset 0 of partition 0, where the log has c/0/0"),
                tracker.consumerFaults(List.of(List.of("c/0/0"))));
    }

    @Test
    void rereadingIsToleratedButGoingBackToSkippedRecordsIsNot() {
        var log = List.of(List.of("c/0/0", "c/0/1", "c/0/2"));
        read("0 0 c/0/0", "0 1 c/0/1", "0 0 c/0/0", "0 1 c/0/1", "0 2 c/0/2");
        assertEquals(List.of(), tracker.consumerFaults(log));
        tracker.consumed("second-member", "read 0 2 c/0/2");
        tracker.consumed("second-member", "read 0 1 c/0/1");
        assertEquals(List.of("second-member read offset 1 of partition 0 after 2"), tracker.consumerFaults(log));
    }

    @Test
    void foreignValuesAreReported() {
        read("0 0 hello");
        assertTrue(tracker.consumerFaults(List.of(List.of("hello")))
                .contains("first-member read an unexpected value: hello"));
    }

    @Test
    void progressCountsOnlyRecordsSentAfterTheMark() {
        for (int lane = 0; lane < RecordTracker.LANES; lane++) {
            tracker.next(lane);
        }
        int[] mark = tracker.mark();
        acked("c/0/0", "c/1/1");
        read("0 0 c/3/0", "0 1 c/3/1");
        assertEquals(1, tracker.lanesAckedAfter(mark));
        assertEquals(1, tracker.lanesReadAfter(MEMBER, mark));
        assertEquals(0, tracker.lanesReadAfter("second-member", mark));
    }

    private void acked(String... values) {
        for (String value : values) {
            tracker.produced("acked " + value);
        }
    }

    private void read(String... lines) {
        for (String line : lines) {
            tracker.consumed(MEMBER, "read " + line);
        }
    }
}
