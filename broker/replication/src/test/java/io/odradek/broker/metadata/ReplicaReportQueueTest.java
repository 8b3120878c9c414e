package io.odradek.broker.metadata;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.odradek.controller.image.ReplicaReport;
import io.odradek.log.partition.LogCondition;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ReplicaReportQueueTest {

    private final ReplicaReportQueue queue = new ReplicaReportQueue();

    @Test
    void reportsBeyondOneHeartbeatFollowInOrderAlthoughTheFirstKeepChanging() {
        IntStream.range(0, 50_000).forEach(this::report);
        int next = 0;
        while (next < 50_000) {
            var batch = queue.nextBatch().getReportsList();
            assertEquals(5_000, batch.size());
            for (var sent : batch) {
                assertEquals(next++, sent.getPartition());
            }
            report(0);
        }
        assertEquals(1, queue.nextBatch().getReportsCount());
        assertFalse(queue.hasUnsent());
    }

    private void report(int partition) {
        queue.put(new ReplicaReport(new UUID(1, 1), partition, 0, LogCondition.COMPLETE, 0, 0, 0, Map.of(), false, 0));
    }
}
