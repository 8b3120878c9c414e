package io.odradek.broker.replica;

import io.odradek.broker.config.BrokerConfig;
import io.odradek.broker.limit.HeapBudget;
import io.odradek.broker.replica.follow.ReplicaFetchSettings;
import io.odradek.broker.replica.repair.ScrubSettings;
import io.odradek.broker.replica.rules.Durability;
import io.odradek.broker.replica.rules.ReplicationPolicy;
import io.odradek.controller.image.config.FlushPolicy;
import io.odradek.controller.image.config.LimitKeys;
import io.odradek.controller.image.config.LogKeys;
import io.odradek.controller.image.config.ReplicationKeys;
import io.odradek.log.journal.JournalConfig;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/**
 * What replication is configured to do.
 *
 * @param incarnationId under which this process registers; metadata counts from when the cluster
 *     knows it
 * @param watermarkCheckpointNanos how often high watermarks are written down
 * @param retentionCheckNanos how often leaders look for records that are not to be kept any longer
 * @param firstRetentionCheckNanos when they do so first; early, for a node that is restarted again and again must not fill its disk
 * @param quotaWindows over how many windows the rate of throttled replication is measured
 * @param scrubSettings how records are read again to find what a disk changed
 * @param openLogsMax how many logs may keep their files open when nobody needs them
 * @param recentBytes how much of what was written last is taken to be in the page cache
 * @param producerBudget for producer state; one for all shards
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
        long recentBytes,
        HeapBudget producerBudget,
        long heapBytes,
        JournalConfig journal,
        long quarantineRetentionMs) {
    /** A log has its newest records' file open, and two indexes. */
    private static final int FILES_PER_LOG = 3;

    /** Other processes have their share of the memory, and other files of the page cache. */
    private static final int PAGE_CACHE_DIVISOR = 8;

    /** What each of so many shards may do, where all of them have one limit. */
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
                recentBytes / shards,
                producerBudget,
                heapBytes,
                journal,
                quarantineRetentionMs);
    }

    /**
     * @param limits half of the files are for logs at rest, the others for connections and whatever
     *     is being read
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
                limits.memoryBytes() / PAGE_CACHE_DIVISOR,
                HeapBudget.of(LimitKeys.PRODUCERS, config.given(), limits.heapBytes()),
                limits.heapBytes(),
                new JournalConfig(
                        rules.durability() == Durability.SYNC ? config.get(LogKeys.JOURNAL_BYTES) : 0,
                        incarnationId.getMostSignificantBits() ^ incarnationId.getLeastSignificantBits()),
                config.get(LogKeys.QUARANTINE_RETENTION_MS));
    }
}
