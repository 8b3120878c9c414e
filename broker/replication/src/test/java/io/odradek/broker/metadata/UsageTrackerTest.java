package io.odradek.broker.metadata;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.wire.control.TopicUsage;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class UsageTrackerTest {
    private static final UUID TOPIC = new UUID(1, 2);

    private final UsageTracker usage = new UsageTracker();

    private List<Integer> written(long nowNanos) {
        return usage.nextReport(nowNanos).getTopicsList().stream()
                .flatMap(topic -> topic.getWrittenPartitionsList().stream())
                .sorted()
                .toList();
    }

    @Test
    void aBusyPartitionIsReportedOncePerPeriod() {
        int noted = 0;
        int reports = 0;
        for (long now = 0; now < 4 * UsageTracker.PERIOD_NANOS; now += UsageTracker.PERIOD_NANOS / 20) {
            noted = usage.onAppend(TOPIC, 7, noted);
            reports += written(now).size();
        }
        assertEquals(4, reports);
    }

    @Test
    void aNewControllerLearnsOfTheLastTwoPeriods() {
        for (int period = 0; period < 3; period++) {
            usage.onAppend(TOPIC, period, 0);
            assertEquals(List.of(period), written(period * UsageTracker.PERIOD_NANOS));
        }
        usage.resendAll();
        assertEquals(List.of(1, 2), written(100 * UsageTracker.PERIOD_NANOS));
    }

    @Test
    void aHeartbeatIsBounded() {
        for (int partition = 0; partition <= UsageTracker.PER_HEARTBEAT; partition++) {
            usage.onAppend(TOPIC, partition, 0);
        }
        assertEquals(UsageTracker.PER_HEARTBEAT, written(0).size());
        assertEquals(1, written(1).size());
    }

    @Test
    void aMetadataRequestMarksItsTopicButNoPartition() {
        usage.onMetadataRequest(TOPIC);
        TopicUsage topic = usage.nextReport(0).getTopics(0);
        assertTrue(topic.getMetadataRequested());
        assertEquals(0, topic.getWrittenPartitionsCount());
    }
}
