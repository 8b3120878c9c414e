package io.odradek.tools.transfer.logs;

import io.odradek.log.batch.BatchFormat;
import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.wire.control.inventory.EpochStart;
import io.odradek.wire.control.inventory.StoredReplica;
import java.io.IOException;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Finds the end offset and leader epochs of a replica's log for a node inventory. After a clean shutdown it reads only
 * the last few kilobytes; otherwise it reads from the segment of the recovery point up to the first invalid entry.
 * Confined to one thread.
 */
public final class LogEndScanner {

    /**
     * The number of recent leader epochs in an inventory. Replicas that share none of them are compared by high
     * watermark.
     */
    private static final int MAX_EPOCHS = 32;

    private final Disk disk;
    private final PartitionDirectory partitionDir;
    private final StoredReplica.Builder replica;
    private final NavigableMap<Long, Integer> epochs;

    private LogEndScanner(Disk disk, PartitionDirectory partitionDir, StoredReplica checkpointed) {
        this.disk = disk;
        this.partitionDir = partitionDir;
        this.replica = checkpointed.toBuilder();
        this.epochs = new TreeMap<>(partitionDir.epochs());
    }

    /**
     * @param checkpointed the values from the log directory's checkpoint files
     */
    public static StoredReplica of(Disk disk, PartitionDirectory partitionDir, StoredReplica checkpointed)
            throws IOException {
        LogEndScanner scanner = new LogEndScanner(disk, partitionDir, checkpointed);
        if (!checkpointed.getClean() || !scanner.readTail()) {
            scanner = new LogEndScanner(disk, partitionDir, checkpointed);
            scanner.readFrom(checkpointed.getRecoveryPoint());
        }
        return scanner.result();
    }

    private boolean readTail() throws IOException {
        for (long base : partitionDir.baseOffsets().descendingSet()) {
            if (!read(base, partitionDir.lastIndexed(disk, base))) {
                return false;
            }
            if (replica.getEndOffset() > base) {
                break;
            }
        }
        replica.setEndOffset(
                Math.max(replica.getEndOffset(), partitionDir.baseOffsets().last()));
        return true;
    }

    private void readFrom(long recoveryPoint) throws IOException {
        long first = firstUnflushed(partitionDir, recoveryPoint);
        replica.setClean(false).setEndOffset(first);
        for (long base : partitionDir.baseOffsets().tailSet(first, true)) {
            if (replica.getEndOffset() < base && base > recoveryPoint && !replica.hasGapOffset()) {
                replica.setGapOffset(replica.getEndOffset());
            }
            if (!read(base, 0)) {
                return;
            }
        }
    }

    /** The base offset of the first segment that must be verified after an unclean shutdown. */
    static long firstUnflushed(PartitionDirectory partitionDir, long recoveryPoint) {
        return Objects.requireNonNullElse(
                partitionDir.baseOffsets().floor(recoveryPoint),
                partitionDir.baseOffsets().first());
    }

    /** Returns whether all entries from that position on are valid. */
    private boolean read(long base, int position) throws IOException {
        replica.setEndOffset(base);
        try (DiskFile file = partitionDir.open(disk, base)) {
            SegmentEntryCursor segmentEntryCursor = new SegmentEntryCursor(file, position);
            while (segmentEntryCursor.next()
                    && segmentEntryCursor.lastOffset() >= replica.getEndOffset()
                    && segmentEntryCursor.isCrcValid()) {
                if (segmentEntryCursor.isLegacy()) {
                    epochs.headMap(segmentEntryCursor.lastOffset(), true).clear();
                } else if (segmentEntryCursor.epoch()
                        > (epochs.isEmpty() ? -1 : epochs.lastEntry().getValue())) {
                    // The leader epoch checkpoint is written after the log, so it may lack this epoch.
                    long start = segmentEntryCursor.bytes().getLong(BatchFormat.BASE_OFFSET);
                    epochs.tailMap(start, true).clear();
                    epochs.put(start, segmentEntryCursor.epoch());
                }
                replica.setEndOffset(segmentEntryCursor.lastOffset() + 1)
                        .setLastChecksum(segmentEntryCursor.checksum());
            }
            return segmentEntryCursor.isAtEnd() && (position == 0 || replica.getEndOffset() > base);
        }
    }

    private StoredReplica result() throws IOException {
        replica.setStartOffset(
                Math.max(replica.getStartOffset(), partitionDir.baseOffsets().first()));
        replica.setEndOffset(Math.max(replica.getEndOffset(), replica.getStartOffset()));
        Map<Long, Integer> started = epochs.headMap(replica.getEndOffset(), true);
        started.entrySet().stream()
                .skip(Math.max(0, started.size() - MAX_EPOCHS))
                .forEach(start -> replica.addEpochs(
                        EpochStart.newBuilder().setOffset(start.getKey()).setEpoch(start.getValue())));
        for (long base : partitionDir.baseOffsets()) {
            try (DiskFile file = partitionDir.open(disk, base)) {
                replica.setBytes(replica.getBytes() + file.size());
            }
        }
        return replica.build();
    }
}
