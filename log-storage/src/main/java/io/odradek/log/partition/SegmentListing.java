package io.odradek.log.partition;

import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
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
        return parts.state.get(ReplicaFact.IMPORTED_TO);
    }

    void read(JournalReplay replay, OpenInfo info) throws IOException {
        List<Path> files = disk.list(directory);
        loadState(files, info);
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
            replay.found(file);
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

    private void loadState(List<Path> files, OpenInfo info) throws IOException {
        ReplicaState found = ReplicaState.read(disk, directory).orElse(null);
        if (found == null) {
            found = inPlaceOfMissingState(files, info);
        }
        found = FormatMigration.absorbMarkers(disk, directory, files, found);
        parts.state.open(found);
        parts.integrity.worsen(found.condition());
        if (parts.state.isUnsynced()) {
            parts.dirty.directories.add(directory);
        }
    }

    private ReplicaState inPlaceOfMissingState(List<Path> files, OpenInfo info) throws IOException {
        if (files.isEmpty()) {
            return ReplicaState.INITIAL.with(ReplicaFact.UNSYNCED, 1);
        }
        // Its creation was interrupted, or an earlier release wrote it.
        if (!isUsed(files, info)
                || (!FormatMigration.mustHaveState(disk, directory)
                        && !files.contains(directory.resolve(ReplicaState.FILE)))) {
            return FormatMigration.createState(disk, directory, files);
        }
        parts.integrity.corrupt(ReplicaState.FILE + " is missing or corrupt");
        return ReplicaState.UNKNOWN.with(ReplicaFact.LOG_START, info.logStartOffset());
    }

    private boolean isUsed(List<Path> files, OpenInfo info) throws IOException {
        for (Path file : files) {
            OptionalLong base = SegmentFiles.offset(file, SegmentFiles.LOG);
            if (base.isPresent() && (info.expected() || base.getAsLong() > 0 || hasBytes(file))) {
                return true;
            }
        }
        return false;
    }

    private boolean hasBytes(Path path) throws IOException {
        try (DiskFile file = disk.open(path, Disk.Mode.READ)) {
            return file.size() > 0;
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
            List<Long> below = List.copyOf(bases.headSet(first));
            int generation = parts.storedStart.generation();
            new FirstSnapshot(disk, directory, parts.storedStart, generation, nowMs).secure(below, first);
            parts.storedStart.deleteBelow(logStart, generation, disk, directory, below);
            parts.snapshots.discover(first);
            bases.headSet(first).clear();
        }
        if (!bases.isEmpty()) {
            // Replay from such a snapshot would miss the markers in the deleted segments.
            parts.snapshots.deleteBelow(bases.first(), List.of());
        }
    }
}
