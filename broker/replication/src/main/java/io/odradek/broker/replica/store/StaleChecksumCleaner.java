package io.odradek.broker.replica.store;

import io.odradek.log.io.Disk;
import io.odradek.log.partition.CheckpointFile;
import io.odradek.log.partition.CheckpointFile.Partition;
import io.odradek.log.partition.LogException;
import io.odradek.log.segment.SegmentFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/**
 * Deletes the checksum and log start files that a downgrade has made stale. Releases 1 and 2 compact, truncate and
 * delete segments without updating these files, which would then report intact logs as corrupt.
 */
final class StaleChecksumCleaner {
    private StaleChecksumCleaner() {}

    /** Deletes them if such a release wrote the checkpoints last. Blocks; call before any log is opened. */
    static void deleteAfterDowngrade(Disk disk, Path logDirectory, Map<Partition, PartitionDirScan.PartitionDir> logs)
            throws IOException {
        try {
            // Checks two files, so that corruption of one does not switch the checks off.
            if (new CheckpointFile(disk, logDirectory, CheckpointFile.HIGH_WATERMARKS).lacksChecksum()
                    && new CheckpointFile(disk, logDirectory, CheckpointFile.RECOVERY_POINTS).lacksChecksum()) {
                for (Map.Entry<Partition, PartitionDirScan.PartitionDir> log : logs.entrySet()) {
                    if (log.getValue().readable()) {
                        delete(disk, PartitionDirScan.pathOf(logDirectory, log.getKey()));
                    }
                }
            }
        } catch (IOException e) {
            switch (LogException.categoryOf(e)) {
                case CORRUPT, BLOCKED -> {} // Reported where the file or log is opened.
                case FULL, RETRIABLE, CLOSED, FAILED -> throw e;
            }
        }
    }

    private static void delete(Disk disk, Path log) throws IOException {
        boolean deleted = false;
        for (Path file : disk.list(log)) {
            if (file.toString().endsWith(SegmentFiles.CHECKSUMS)
                    || file.toString().endsWith(SegmentFiles.LOG_START)) {
                disk.delete(file);
                deleted = true;
            }
        }
        if (deleted) {
            disk.syncDirectory(log);
        }
    }
}
