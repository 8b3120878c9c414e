package io.odradek.log.partition;

import io.odradek.log.io.DiskFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * The position at which recovery found an invalid batch, and the decision whether it is a torn write or corruption.
 *
 * <p>A crash leaves a torn write: the file is too short, or sectors that were never written back read as zeros.
 * Whatever follows was not flushed either, because a flush covers everything before it. Anything else is corruption of
 * bytes that were once on disk. If valid batches follow it, truncating would silently drop them, so recovery fails. If
 * nothing follows, it cannot be distinguished from a torn write and is treated as one.
 */
record InvalidBatchReport(
        Path path, DiskFile file, int position, int fileSize, long expectedOffset, String description) {

    void failUnlessTorn(List<Path> laterSegments) throws IOException {
        CorruptionProbe probe = new CorruptionProbe(file, fileSize, expectedOffset);
        if (probe.isLostWrite(position)) {
            return;
        }
        int next = probe.validBatchAfter(position);
        if (next >= 0) {
            throw new CorruptLogException(
                    path,
                    position,
                    ("Corrupt bytes followed by valid batches (the next at position %d, so offsets %d to"
                                    + " %d are affected): %s")
                            .formatted(next, expectedOffset, probe.baseOffsetAt(next) - 1, description),
                    null);
        }
        if (!probe.endsInside(position) && !laterSegments.isEmpty()) {
            throw new CorruptLogException(
                    path,
                    position,
                    "Corrupt bytes followed by a later segment ("
                            + laterSegments.getFirst().getFileName()
                            + ", so offsets from " + expectedOffset + " up to that segment are affected): "
                            + description,
                    null);
        }
    }

    /** Whether it is what a crash usually leaves: a short file or unwritten sectors, and no whole batch after them. */
    boolean isPlainTornWrite() throws IOException {
        CorruptionProbe probe = new CorruptionProbe(file, fileSize, expectedOffset);
        return (probe.endsInside(position) || probe.isLostWrite(position)) && probe.validBatchAfter(position) < 0;
    }
}
