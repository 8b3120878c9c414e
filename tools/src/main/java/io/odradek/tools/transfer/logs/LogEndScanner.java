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
 * Finds where a log ends. Of one that was closed it reads the last few kilobytes; of any other all from the segment of the
 * recovery point on, up to the first entry that is not sound. Confined.
 */
public final class LogEndScanner {

    /** Replicas that have none of so many in common are compared by their watermarks. */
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

    /** @param checkpointed what the checkpoints of its directory say */
    public static StoredReplica of(Disk disk, PartitionDirectory partitionDir, StoredReplica checkpointed) throws IOException {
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
        replica.setEndOffset(Math.max(replica.getEndOffset(), partitionDir.baseOffsets().last()));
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

    /** From this segment on nothing is believed of a log that was not closed. */
    static long firstUnflushed(PartitionDirectory partitionDir, long recoveryPoint) {
        return Objects.requireNonNullElse(
                partitionDir.baseOffsets().floor(recoveryPoint), partitionDir.baseOffsets().first());
    }

    /** Whether all from that position on is sound. */
    private boolean read(long base, int position) throws IOException {
        replica.setEndOffset(base);
        try (DiskFile file = partitionDir.open(disk, base)) {
            SegmentEntryCursor segmentEntryCursor = new SegmentEntryCursor(file, position);
            while (segmentEntryCursor.next() && segmentEntryCursor.lastOffset() >= replica.getEndOffset() && segmentEntryCursor.isCrcValid()) {
                if (segmentEntryCursor.isLegacy()) {
                    epochs.headMap(segmentEntryCursor.lastOffset(), true).clear();
                } else if (segmentEntryCursor.epoch()
                        > (epochs.isEmpty() ? -1 : epochs.lastEntry().getValue())) {
                    // The file of epochs is written later than the log.
                    long start = segmentEntryCursor.bytes().getLong(BatchFormat.BASE_OFFSET);
                    epochs.tailMap(start, true).clear();
                    epochs.put(start, segmentEntryCursor.epoch());
                }
                replica.setEndOffset(segmentEntryCursor.lastOffset() + 1).setLastChecksum(segmentEntryCursor.checksum());
            }
            return segmentEntryCursor.isAtEnd() && (position == 0 || replica.getEndOffset() > base);
        }
    }

    private StoredReplica result() throws IOException {
        replica.setStartOffset(Math.max(replica.getStartOffset(), partitionDir.baseOffsets().first()));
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
