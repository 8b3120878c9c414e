package io.odradek.broker.replica.partition;

import io.odradek.broker.net.RateLimitedLogger;
import io.odradek.log.batch.RejectReason;
import io.odradek.log.partition.LogException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What an operator reads of a replica's fate. */
final class ReplicaEventLogger {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaEventLogger.class);
    private static final RateLimitedLogger RETRIES = new RateLimitedLogger(LOG);

    private ReplicaEventLogger() {}

    static void logFailed(PartitionAccess partition, LogException e) {
        if (e.isTransient()) {
            // Every producer tries again, too, and the log may be on the disk that is full.
            RETRIES.log(
                    "Partition {}-{} tries again in a moment: {}",
                    partition.topic(),
                    partition.key().partition(),
                    String.valueOf(e.getMessage()));
            return;
        }
        LOG.error(
                "Partition {}-{} cannot go on: {}",
                partition.topic(),
                partition.key().partition(),
                e.getMessage(),
                e);
    }

    static void rejectedFromLeader(PartitionAccess partition, RejectReason reason, String message) {
        LOG.warn(
                "What broker {} sent for {}-{} is not taken ({}): {}",
                partition.replica().leader(),
                partition.topic(),
                partition.key().partition(),
                reason,
                message);
    }

    static void truncation(PartitionAccess partition, long before, long lost) {
        LOG.info(
                "Cut {}-{} from offset {} to {}, where its log parts from that of broker {}.",
                partition.topic(),
                partition.key().partition(),
                before,
                partition.log().logEndOffset(),
                partition.replica().leader());
        if (lost > 0) {
            LOG.error(
                    "{} records of {}-{} that were committed are lost: the leader, broker {}, was"
                            + " elected without them.",
                    lost,
                    partition.topic(),
                    partition.key().partition(),
                    partition.replica().leader());
        }
    }

    static void retentionDeleted(PartitionAccess partition, long before) {
        LOG.info(
                "Dropped {}-{} from offset {} to {}, which its retention does not keep.",
                partition.topic(),
                partition.key().partition(),
                before,
                partition.log().logStartOffset());
    }

    static void restart(PartitionAccess partition, long before, long offset) {
        LOG.warn(
                "Restarted {}-{} at offset {} (it ended at {}): the leader, broker {}, no longer has the records that follow.",
                partition.topic(),
                partition.key().partition(),
                offset,
                before,
                partition.replica().leader());
    }
}
