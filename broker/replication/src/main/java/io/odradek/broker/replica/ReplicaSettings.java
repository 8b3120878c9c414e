package io.odradek.broker.replica;

import io.odradek.broker.limit.HeapBudget;
import io.odradek.broker.replica.follow.ReplicaFetchSettings;
import io.odradek.broker.replica.repair.LogScrubber.ScrubSettings;
import io.odradek.broker.replica.rules.Durability;
import io.odradek.broker.replica.rules.ReplicationPolicy;
import io.odradek.broker.replica.schedule.IdleSettings;
import io.odradek.config.FlushPolicy;
import io.odradek.config.LimitKeys;
import io.odradek.config.LogKeys;
import io.odradek.config.ReplicationKeys;
import io.odradek.config.node.BrokerConfig;
import io.odradek.log.journal.JournalConfig;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/**
 * The static configuration of a broker's replicas.
 *
 * @param incarnationId the id under which this process registers; metadata is applied only once it contains this
 *     id
 * @param watermarkCheckpointNanos the interval of high watermark checkpoints
 * @param retentionCheckNanos the interval at which leaders enforce retention
 * @param firstRetentionCheckNanos the delay before the first retention check; short, so that a node that restarts
 *     repeatedly does not fill its disk
 * @param quotaWindows the number of windows over which the throttled replication rate is measured
 * @param scrubSettings the settings for re-reading records to detect disk corruption
 * @param openLogsMax how many idle logs may keep their files open
 * @param idle when an unused replica releases its memory and files
 * @param recentBytes how many of the most recently written bytes are assumed to be in the page cache
 * @param producerBudget the heap budget for producer state, shared by all event loops
 * @param heapBytes the maximum size of the Java heap
 */
public record ReplicaSettings(
        ReplicationPolicy rules,
        UUID incarnationId,
        ReplicaFetchSettings fetching,
        long watermarkCheckpointNanos,
        long retentionCheckNanos,
        long firstRetentionCheckNanos,
        int quotaWindows,
        long quotaWindowNanos,
        ScrubSettings scrubSettings,
        int openLogsMax,
        IdleSettings idle,
        long recentBytes,
        HeapBudget producerBudget,
        long heapBytes,
        JournalConfig journal,
        long quarantineRetentionMs) {
    /** The active segment and its two indexes. */
    private static final int FILES_PER_LOG = 3;

    /** Only this fraction (1/n) of memory is assumed to cache recent writes; other processes and files use the rest. */
    private static final int PAGE_CACHE_DIVISOR = 8;

    /** Divides the broker-wide limits among the event loops. */
    ReplicaSettings perShard(int shards) {
        return new ReplicaSettings(
                rules,
                incarnationId,
                fetching,
                watermarkCheckpointNanos,
                retentionCheckNanos,
                firstRetentionCheckNanos,
                quotaWindows,
                quotaWindowNanos,
                scrubSettings.perShard(shards),
                openLogsMax / shards + 1,
                idle,
                recentBytes / shards,
                producerBudget,
                heapBytes,
                journal,
                quarantineRetentionMs);
    }

    /**
     * @param limits half of the file descriptors are for idle logs, the rest for connections and reads
     */
    public static ReplicaSettings of(
            BrokerConfig config, int brokerId, UUID incarnationId, String interBrokerListener, HostLimits limits) {
        ReplicationPolicy rules = new ReplicationPolicy(
                brokerId,
                config.get(LogKeys.FLUSH_POLICY) == FlushPolicy.SYNC ? Durability.SYNC : Durability.PAGE_CACHE,
                TimeUnit.MILLISECONDS.toNanos(config.get(ReplicationKeys.LAG_MS)),
                TimeUnit.SECONDS.toNanos(1),
                !config.get(ReplicationKeys.SELECTOR).isEmpty());
        long retentionMs = config.get(LogKeys.RETENTION_CHECK_MS);
        int waitMs = config.get(ReplicationKeys.FETCH_WAIT_MS);
        return new ReplicaSettings(
                rules,
                incarnationId,
                new ReplicaFetchSettings(
                        interBrokerListener,
                        waitMs,
                        config.get(ReplicationKeys.FETCH_BYTES),
                        config.get(ReplicationKeys.FETCH_RESPONSE_BYTES),
                        TimeUnit.MILLISECONDS.toNanos(waitMs + (long) config.get(ReplicationKeys.SOCKET_TIMEOUT_MS)),
                        TimeUnit.MILLISECONDS.toNanos(config.get(ReplicationKeys.FETCH_BACKOFF_MS))),
                TimeUnit.MILLISECONDS.toNanos(config.get(ReplicationKeys.CHECKPOINT_MS)),
                TimeUnit.MILLISECONDS.toNanos(retentionMs),
                TimeUnit.MILLISECONDS.toNanos(Math.min(retentionMs, config.get(LogKeys.INITIAL_TASK_DELAY_MS))),
                config.get(ReplicationKeys.QUOTA_WINDOWS),
                TimeUnit.SECONDS.toNanos(config.get(ReplicationKeys.QUOTA_WINDOW_SECONDS)),
                ScrubSettings.of(config),
                (int) Math.min(limits.openFiles() / 2 / FILES_PER_LOG, Integer.MAX_VALUE),
                limits.idle(),
                limits.memoryBytes() / PAGE_CACHE_DIVISOR,
                HeapBudget.of(LimitKeys.PRODUCERS, config.given(), limits.heapBytes()),
                limits.heapBytes(),
                new JournalConfig(
                        rules.durability() == Durability.SYNC ? config.get(LogKeys.JOURNAL_BYTES) : 0,
                        incarnationId.getMostSignificantBits() ^ incarnationId.getLeastSignificantBits()),
                config.get(LogKeys.QUARANTINE_RETENTION_MS));
    }
}
