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
public final class LogSurvey {

    /** Replicas that have none of so many in common are compared by their watermarks. */
    private static final int EPOCHS_TOLD = 32;

    private final Disk disk;
    private final LogFolder folder;
    private final StoredReplica.Builder replica;
    private final NavigableMap<Long, Integer> epochs;

    private LogSurvey(Disk disk, LogFolder folder, StoredReplica known) {
        this.disk = disk;
        this.folder = folder;
        this.replica = known.toBuilder();
        this.epochs = new TreeMap<>(folder.epochs());
    }

    /** @param known what the checkpoints of its directory say */
    public static StoredReplica of(Disk disk, LogFolder folder, StoredReplica known) throws IOException {
        LogSurvey survey = new LogSurvey(disk, folder, known);
        if (!known.getClean() || !survey.readTail()) {
            survey = new LogSurvey(disk, folder, known);
            survey.readFrom(known.getRecoveryPoint());
        }
        return survey.result();
    }

    private boolean readTail() throws IOException {
        for (long base : folder.bases().descendingSet()) {
            if (!read(base, folder.lastIndexed(disk, base))) {
                return false;
            }
            if (replica.getEndOffset() > base) {
                break;
            }
        }
        replica.setEndOffset(Math.max(replica.getEndOffset(), folder.bases().last()));
        return true;
    }

    private void readFrom(long recoveryPoint) throws IOException {
        long first = firstUnflushed(folder, recoveryPoint);
        replica.setClean(false).setEndOffset(first);
        for (long base : folder.bases().tailSet(first, true)) {
            if (replica.getEndOffset() < base && base > recoveryPoint && !replica.hasGapOffset()) {
                replica.setGapOffset(replica.getEndOffset());
            }
            if (!read(base, 0)) {
                return;
            }
        }
    }

    /** From this segment on nothing is believed of a log that was not closed. */
    static long firstUnflushed(LogFolder folder, long recoveryPoint) {
        return Objects.requireNonNullElse(
                folder.bases().floor(recoveryPoint), folder.bases().first());
    }

    /** Whether all from that position on is sound. */
    private boolean read(long base, int position) throws IOException {
        replica.setEndOffset(base);
        try (DiskFile file = folder.open(disk, base)) {
            Entries entries = new Entries(file, position);
            while (entries.next() && entries.lastOffset() >= replica.getEndOffset() && entries.isSound()) {
                if (entries.isOld()) {
                    epochs.headMap(entries.lastOffset(), true).clear();
                } else if (entries.epoch()
                        > (epochs.isEmpty() ? -1 : epochs.lastEntry().getValue())) {
                    // The file of epochs is written later than the log.
                    long start = entries.bytes().getLong(BatchFormat.BASE_OFFSET);
                    epochs.tailMap(start, true).clear();
                    epochs.put(start, entries.epoch());
                }
                replica.setEndOffset(entries.lastOffset() + 1).setLastChecksum(entries.checksum());
            }
            return entries.isAtEnd() && (position == 0 || replica.getEndOffset() > base);
        }
    }

    private StoredReplica result() throws IOException {
        replica.setStartOffset(Math.max(replica.getStartOffset(), folder.bases().first()));
        replica.setEndOffset(Math.max(replica.getEndOffset(), replica.getStartOffset()));
        Map<Long, Integer> begun = epochs.headMap(replica.getEndOffset(), true);
        begun.entrySet().stream()
                .skip(Math.max(0, begun.size() - EPOCHS_TOLD))
                .forEach(start -> replica.addEpochs(
                        EpochStart.newBuilder().setOffset(start.getKey()).setEpoch(start.getValue())));
        for (long base : folder.bases()) {
            try (DiskFile file = folder.open(disk, base)) {
                replica.setBytes(replica.getBytes() + file.size());
            }
        }
        return replica.build();
    }
}
