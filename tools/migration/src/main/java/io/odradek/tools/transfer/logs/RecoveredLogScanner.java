package io.odradek.tools.transfer.logs;

import io.odradek.log.journal.Journal;
import io.odradek.log.partition.CorruptLogException;
import io.odradek.log.partition.LogCondition;
import io.odradek.log.partition.LogConfig;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.LogIntegrity;
import io.odradek.log.partition.LogSlice;
import io.odradek.log.partition.OpenInfo;
import io.odradek.log.partition.PartitionLog;
import io.odradek.log.partition.PartitionMetadata;
import io.odradek.tools.overlay.OverlayDisk;
import io.odradek.tools.transfer.plan.MetadataRecordFactory;
import io.odradek.wire.control.inventory.ReplicaDamage;
import io.odradek.wire.control.inventory.StoredReplica;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Reads the inventory of an Odradek log directory as its next startup would leave it. It runs the broker's own
 * recovery, with journal (write-ahead log) replay and integrity checks, on a copy-on-write overlay. Confined to one
 * thread.
 */
public final class RecoveredLogScanner {
    private final OverlayDisk disk;
    private final Journal journal;
    private final boolean usedPageCache;

    public RecoveredLogScanner(OverlayDisk disk, Path logDirectory) throws IOException {
        this.disk = disk;
        this.journal = new Journal(disk, logDirectory);
        this.usedPageCache = disk.exists(logDirectory.resolve(".page-cache"));
    }

    /**
     * @param checkpointed the values from the log directory's checkpoint files
     */
    public StoredReplica of(Path partitionDir, StoredReplica checkpointed) throws IOException {
        StoredReplica.Builder replica = checkpointed.toBuilder();
        try {
            PartitionMetadata.read(disk, partitionDir)
                    .map(MetadataRecordFactory::id)
                    .ifPresent(replica::setTopicId);
            recover(partitionDir, replica);
            PartitionDirectory recovered = PartitionDirectory.read(disk, partitionDir);
            replica.addAllShareRecords(ShareRecordScan.of(disk, recovered, checkpointed.getTopic()));
            return LogEndScanner.of(disk, recovered, replica.build());
        } catch (LogException e) {
            if (LogException.categoryOf(e) != LogException.Category.CORRUPT) {
                throw e;
            }
            return replica.setDamage(damage(LogCondition.UNREADABLE, List.of(LogException.reason(e))))
                    .build();
        }
    }

    private void recover(Path partitionDir, StoredReplica.Builder replica) throws IOException {
        long durable = usedPageCache && !replica.getClean() ? 0 : replica.getHighWatermark();
        var info = new OpenInfo(
                replica.getClean(),
                replica.getRecoveryPoint(),
                replica.getStartOffset(),
                replica.getCleanedTo(),
                durable,
                true);
        PartitionLog log =
                PartitionLog.open(disk, partitionDir, LogConfig.DEFAULT, info, journal, System.currentTimeMillis());
        try {
            LogIntegrity integrity = log.integrity();
            if (!replica.hasTopicId() && log.logEndOffset() > 0) {
                integrity.corrupt("partition.metadata is missing, so the records may be those of a deleted topic");
            }
            verifyIndexes(log);
            if (integrity.condition().isAtLeast(LogCondition.SUSPECT)) {
                replica.setDamage(damage(integrity.condition(), integrity.findings()));
            }
            replica.setStartOffset(log.logStartOffset())
                    .setClean(replica.getClean() && integrity.condition() == LogCondition.COMPLETE);
        } finally {
            log.close(true);
        }
    }

    /** A log checks a segment's indexes, and rebuilds them, when it first reads the segment. */
    private void verifyIndexes(PartitionLog log) throws IOException {
        for (long base : PartitionDirectory.read(disk, log.directory()).baseOffsets()) {
            try {
                if (log.read(Math.max(base, log.logStartOffset()), 1, log.logEndOffset(), true)
                        instanceof LogSlice slice) {
                    slice.close();
                }
            } catch (CorruptLogException e) {
                log.integrity().corrupt(LogException.reason(e));
            }
        }
    }

    private static ReplicaDamage damage(LogCondition condition, List<String> findings) {
        return ReplicaDamage.newBuilder()
                .setCondition(condition.name())
                .addAllFindings(findings)
                .build();
    }
}
