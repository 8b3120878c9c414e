package io.odradek.broker.replica.partition;

import io.odradek.broker.net.RateLimitedLogger;
import io.odradek.log.batch.RejectReason;
import io.odradek.log.partition.LogException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs a replica's failures, truncations and retention deletions for the operator. */
final class ReplicaEventLogger {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaEventLogger.class);
    private static final RateLimitedLogger RETRIES = new RateLimitedLogger(LOG);

    private ReplicaEventLogger() {}

    static void logFailed(PartitionAccess partition, LogException e) {
        if (e.isTransient()) {
            // Rate-limited: every producer retries too, and the server log may be on the full disk.
            RETRIES.log(
                    "Transient storage error in partition {}-{}; retrying: {}",
                    partition.topic(),
                    partition.key().partition(),
                    String.valueOf(e.getMessage()));
            return;
        }
        LOG.error(
                "Partition {}-{} failed with a storage error: {}",
                partition.topic(),
                partition.key().partition(),
                e.getMessage(),
                e);
    }

    static void rejectedFromLeader(PartitionAccess partition, RejectReason reason, String message) {
        LOG.warn(
                "Rejected records fetched from leader {} for {}-{} ({}): {}",
                partition.replica().leader(),
                partition.topic(),
                partition.key().partition(),
                reason,
                message);
    }

    static void truncation(PartitionAccess partition, long before, long lost) {
        LOG.info(
                "Truncated {}-{} from offset {} to {}: it diverges from leader {}.",
                partition.topic(),
                partition.key().partition(),
                before,
                partition.log().logEndOffset(),
                partition.replica().leader());
        if (lost > 0) {
            LOG.error(
                    "Lost {} committed records of {}-{}: the leader, broker {}, was elected without them.",
                    lost,
                    partition.topic(),
                    partition.key().partition(),
                    partition.replica().leader());
        }
    }

    static void retentionDeleted(PartitionAccess partition, long before) {
        LOG.info(
                "Retention advanced the log start offset of {}-{} from {} to {}.",
                partition.topic(),
                partition.key().partition(),
                before,
                partition.log().logStartOffset());
    }

    static void restart(PartitionAccess partition, long before, long offset) {
        LOG.warn(
                "Emptied the log of {}-{} and restarted it at offset {} (it ended at {}): the leader,"
                        + " broker {}, no longer has the records that follow.",
                partition.topic(),
                partition.key().partition(),
                offset,
                before,
                partition.replica().leader());
    }
}
