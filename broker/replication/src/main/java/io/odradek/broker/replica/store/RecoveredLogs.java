package io.odradek.broker.replica.store;

import io.odradek.log.partition.CheckpointFile.Partition;
import io.odradek.log.partition.PartitionLog;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the logs that {@link StartupRecovery} has opened until the metadata assigns their partitions. Confined to the
 * control event loop.
 */
public final class RecoveredLogs {
    private static final Logger LOG = LoggerFactory.getLogger(RecoveredLogs.class);

    private record Recovered(UUID topicId, LogOpenResult result) {}

    private final Map<Partition, Recovered> recovered = new HashMap<>();

    void put(Partition partition, UUID topicId, LogOpenResult result) {
        recovered.put(partition, new Recovered(topicId, result));
    }

    /** Hands over the result of opening the log, once. A log of another topic is closed instead. */
    @Nullable
    LogOpenResult take(Partition partition, UUID topicId) {
        @Nullable Recovered ready = recovered.remove(partition);
        if (ready != null && ready.topicId.equals(topicId)) {
            return ready.result;
        }
        close(ready);
        return null;
    }

    /** Like {@link #take}, for a caller that needs only an open log. */
    @Nullable
    PartitionLog takeLog(Partition partition, UUID topicId) {
        return take(partition, topicId) instanceof LogOpenResult.Ready(PartitionLog opened, long _) ? opened : null;
    }

    /** Closes a log that will not be claimed. */
    void close(Partition partition) {
        close(recovered.remove(partition));
    }

    private static void close(@Nullable Recovered unclaimed) {
        if (unclaimed != null && unclaimed.result instanceof LogOpenResult.Ready(PartitionLog opened, long _)) {
            try {
                opened.writes().close(); // What a full disk has left there is also in the journal.
                opened.close(false);
            } catch (IOException e) {
                LOG.warn("Failed to close {}.", opened, e);
            }
        }
    }

    /** Hands over a directory's logs that the metadata has not claimed. */
    List<PartitionLog> takeUnclaimed(LogDirectory directory) {
        List<PartitionLog> logs = new ArrayList<>();
        for (var each = recovered.values().iterator(); each.hasNext(); ) {
            if (each.next().result instanceof LogOpenResult.Ready(PartitionLog opened, long _)
                    && directory.holds(opened)) {
                logs.add(opened);
                each.remove();
            }
        }
        return logs;
    }
}
