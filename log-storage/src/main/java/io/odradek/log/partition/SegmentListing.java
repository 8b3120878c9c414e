package io.odradek.log.partition;

import io.odradek.log.io.Disk;
import io.odradek.log.segment.SegmentFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;

/** Lists a log's directory for recovery, and removes the leftovers of interrupted operations. Not thread-safe. */
final class SegmentListing {
    private final LogState parts;
    private final Disk disk;
    private final Path directory;
    private final TreeSet<Long> bases = new TreeSet<>();
    private final Set<Long> indexed = new HashSet<>();
    private long importedTo = -1;

    SegmentListing(LogState parts) {
        this.parts = parts;
        this.disk = parts.disk;
        this.directory = parts.directory;
    }

    /** A live view of the segments' base offsets. */
    NavigableSet<Long> bases() {
        return Collections.unmodifiableNavigableSet(bases);
    }

    /** Whether a segment's offset and time indexes exist. */
    boolean isIndexed(long base) {
        return indexed.contains(base);
    }

    /** Apache Kafka wrote the segments below this offset; -1 for none. */
    long importedTo() {
        return importedTo;
    }

    void read(JournalReplay replay) throws IOException {
        List<Path> files = disk.list(directory);
        if (SegmentSwap.recover(disk, directory, files)) {
            files = disk.list(directory);
        }
        if (files.isEmpty()) {
            disk.createDirectories(directory);
            parts.dirty.directories.add(directory);
            Path parent = directory.getParent();
            if (parent != null) {
                parts.dirty.directories.add(parent);
            }
            return;
        }
        Set<Long> offsetIndexes = new HashSet<>();
        for (Path file : files) {
            SegmentFiles.offset(file, SegmentFiles.LOG).ifPresent(bases::add);
            SegmentFiles.offset(file, SegmentFiles.OFFSET_INDEX).ifPresent(offsetIndexes::add);
            SegmentFiles.offset(file, SegmentFiles.PRODUCER_SNAPSHOT).ifPresent(parts.snapshots::found);
            importedTo = SegmentFiles.offset(file, SegmentFiles.IMPORTED).orElse(importedTo);
            replay.found(file);
            parts.integrity.found(file);
            parts.startMarker.found(file);
            parts.gaps.found(file);
            parts.compactedByAll.found(file);
            parts.tiered.found(file);
            if (file.endsWith(PendingTruncation.MARKER_FILE)) {
                parts.truncation.found();
            }
            if (file.endsWith(RestartIntent.FILE)) {
                parts.unfinishedRestart = RestartIntent.read(disk, directory);
            } else if (SegmentFiles.offset(file, SegmentFiles.RECOVERY_MARKS).isPresent()) {
                parts.marks().found(file);
            } else if (file.toString().endsWith(".tmp")) {
                disk.delete(file); // left by an atomic replacement that a crash interrupted
            }
        }
        for (Path file : files) {
            OptionalLong base = SegmentFiles.offset(file, SegmentFiles.TIME_INDEX);
            if (base.isPresent() && offsetIndexes.contains(base.getAsLong())) {
                indexed.add(base.getAsLong());
            }
            deleteIfOrphan(file, base);
            deleteIfOrphan(file, SegmentFiles.offset(file, SegmentFiles.OFFSET_INDEX));
            deleteIfOrphan(file, SegmentFiles.offset(file, SegmentFiles.TRANSACTION_INDEX));
            deleteIfOrphan(file, SegmentFiles.offset(file, SegmentFiles.CHECKSUMS));
        }
    }

    private void deleteIfOrphan(Path file, OptionalLong base) throws IOException {
        if (base.isPresent() && !bases.contains(base.getAsLong())) {
            disk.delete(file);
        }
    }

    /** Deletes the segments that end at or below the log start offset, whose deletion a crash may have interrupted. */
    void deleteBelow(long logStart, long nowMs) throws IOException {
        Long first = bases.floor(logStart);
        if (first != null && first > bases.first()) {
            new FirstSnapshot(disk, directory, parts.startMarker, parts.startMarker.generation(), nowMs)
                    .secure(List.copyOf(bases.headSet(first)), first);
            disk.syncDirectory(directory);
            parts.snapshots.discover(first);
        }
        while (bases.size() > 1) {
            Long second = bases.higher(bases.first());
            if (second == null || second > logStart) {
                break;
            }
            SegmentFiles.delete(disk, directory, bases.first());
            bases.pollFirst();
        }
        if (!bases.isEmpty()) {
            // Replay from such a snapshot would miss the markers in the deleted segments.
            parts.snapshots.deleteBelow(bases.first(), List.of());
        }
    }
}
