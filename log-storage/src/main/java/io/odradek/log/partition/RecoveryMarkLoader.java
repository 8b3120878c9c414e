package io.odradek.log.partition;

import io.odradek.log.io.BlockedPathException;
import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.io.Invariants;
import io.odradek.log.io.WholeFile;
import io.odradek.log.segment.Segment;
import io.odradek.log.segment.SegmentFiles;
import io.odradek.log.segment.SegmentLoader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Restores a log's state at its newest {@link RecoveryMark}, for recovery to continue from there. Not thread-safe. */
record RecoveryMarkLoader(LogState parts, SegmentListing listing) {
    private static final int MAX_FILE_BYTES = 256 << 20;

    /**
     * Returns the segment, positioned at the mark, and replaces the log's producer state. Returns null, and deletes the
     * marks, if none at or above {@code recoveryPoint} matches the log's files.
     */
    @Nullable
    Segment load(RecoveryMarks marks, long recoveryPoint) throws IOException {
        for (Path file : marks.files().reversed()) {
            List<RecoveryMark> chain = read(file);
            if (chain.isEmpty() || chain.getLast().endOffset() < recoveryPoint) {
                continue;
            }
            RecoveryMark last = chain.getLast();
            if (matchesSegment(last)
                    && ProducerSnapshot.producers(last.producers()).isPresent()
                    && restoreIndexes(chain)) {
                Segment segment = open(last);
                if (segment != null) {
                    try {
                        marks.restored(file, last);
                    } catch (IOException e) {
                        segment.closeHandles();
                        throw e;
                    }
                    return segment;
                }
            }
        }
        marks.deleteAll();
        return null;
    }

    private List<RecoveryMark> read(Path file) throws IOException {
        try {
            return WholeFile.read(parts.disk, file, MAX_FILE_BYTES)
                    .map(RecoveryMark::decodeAll)
                    .orElse(List.of());
        } catch (BlockedPathException unreadable) {
            return List.of();
        }
    }

    private boolean matchesSegment(RecoveryMark mark) throws IOException {
        if (!listing.bases().contains(mark.baseOffset()) || !listing.isIndexed(mark.baseOffset())) {
            return false;
        }
        RecoveryMark.Tail tail = mark.tail();
        try (DiskFile segment = parts.disk.open(path(mark, SegmentFiles.LOG), Disk.Mode.READ)) {
            return tail.equals(RecoveryMark.Tail.read(segment, tail.from(), tail.end(), mark.endOffset()));
        }
    }

    /** Makes the indexes what they were at the last mark. The checksums must vouch for the entries before the first. */
    private boolean restoreIndexes(List<RecoveryMark> chain) throws IOException {
        RecoveryMark last = chain.getLast();
        var checksums = SegmentChecksums.read(parts.disk, parts.directory, last.baseOffset());
        int[] covered = checksums.coveredBytes();
        for (int i = 0; i < covered.length; i++) {
            if (covered[i] < chain.getFirst().indexes().get(i).position()) {
                return false;
            }
        }
        boolean[] valid = {false};
        var _ = OptionalWrites.tryWrite(() -> {
            for (int i = 0; i < covered.length; i++) {
                restoreIndex(chain, i, covered[i]);
            }
            valid[0] = checksums.matchesLookupIndexes() && checksums.matchesTransactionIndex();
            for (int i = 0; i < covered.length && valid[0]; i++) {
                if (covered[i] > last.indexes().get(i).end()) {
                    try (DiskFile file =
                            parts.disk.open(path(last, RecoveryMark.INDEXES.get(i)), Disk.Mode.READ_WRITE)) {
                        file.truncate(last.indexes().get(i).end());
                    }
                }
            }
        });
        return valid[0];
    }

    /** Leaves the {@code covered} bytes, so that they can be compared with their checksum. */
    private void restoreIndex(List<RecoveryMark> chain, int index, int covered) throws IOException {
        int from = chain.getFirst().indexes().get(index).position();
        int to = chain.getLast().indexes().get(index).end();
        Path path = path(chain.getLast(), RecoveryMark.INDEXES.get(index));
        if (to == 0 && !parts.disk.exists(path)) {
            return;
        }
        ByteBuffer entries = ByteBuffer.allocate(to - from);
        chain.forEach(mark -> entries.put(mark.indexes().get(index).bytes().duplicate()));
        try (DiskFile file = parts.disk.open(path, Disk.Mode.CREATE)) {
            if (from < to) {
                file.write(entries.flip(), from);
            }
            if (file.size() > Math.max(to, covered)) {
                file.truncate(Math.max(to, covered));
            }
        }
    }

    private @Nullable Segment open(RecoveryMark mark) throws IOException {
        Segment segment = SegmentLoader.openTrusted(
                parts.writes, parts.directory, mark.baseOffset(), mark.endOffset(), parts.config.indexIntervalBytes());
        if (segment != null && segment.sizeInBytes() == mark.tail().end()) {
            parts.producers.clear();
            Invariants.check(
                    ProducerSnapshot.decode(mark.producers(), parts.producers),
                    "a recovery mark's producer state is unreadable");
            parts.producers.restoredAt(mark.endOffset());
            return segment;
        }
        if (segment != null) {
            segment.closeHandles();
        }
        return null;
    }

    private Path path(RecoveryMark mark, String suffix) {
        return SegmentFiles.of(parts.directory, mark.baseOffset(), suffix);
    }
}
