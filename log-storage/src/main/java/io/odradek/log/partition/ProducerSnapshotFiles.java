package io.odradek.log.partition;

import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.io.WholeFile;
import io.odradek.log.segment.SegmentFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;

/**
 * Manages the {@code .snapshot} files of a log, each of which holds the producer state as of one offset. One is written
 * at every roll and one by every checkpoint; the latter also proves that the log below it was durable. Confined to its
 * log.
 */
final class ProducerSnapshotFiles {

    /** Far more than the producers that a broker with this heap admits to one partition. */
    private static final int MAX_BYTES =
            Math.clamp(Runtime.getRuntime().maxMemory() / 8, 256 << 20, Integer.MAX_VALUE - 64);

    private final LogDisk disk;
    private final Path directory;
    private final SortedOffsets offsets = new SortedOffsets();

    /** Some were deleted, and a crash could still bring them back. */
    private boolean hasUnsyncedDeletions;

    /** How many a {@link #prefetch} has found missing or torn since the last load. An int would enlarge each idle log. */
    private volatile short unreadable;

    ProducerSnapshotFiles(LogDisk disk, Path directory) {
        this.disk = disk;
        this.directory = directory;
    }

    static Path path(Path directory, long offset) {
        return SegmentFiles.of(directory, offset, SegmentFiles.PRODUCER_SNAPSHOT);
    }

    void found(long offset) {
        offsets.add(offset);
    }

    List<Long> between(long from, long to) {
        return offsets.between(from, to);
    }

    /** The producers of a snapshot; none if it is missing or torn. Any thread may call it. */
    static List<ProducerSnapshot.Producer> read(Disk disk, Path directory, long offset) throws IOException {
        return WholeFile.read(disk, path(directory, offset), MAX_BYTES)
                .flatMap(ProducerSnapshot::producers)
                .orElse(List.of());
    }

    /** Whether the latest snapshot has a producer that has ended a transaction. */
    boolean showsTransactions() throws IOException {
        return offsets.last() >= 0
                && read(disk, directory, offsets.last()).stream()
                        .anyMatch(producer -> producer.coordinatorEpoch() >= 0);
    }

    boolean has(long offset) {
        return offsets.contains(offset);
    }

    /** The one that {@link #loadAtMost} is expected to load, or -1. */
    long expectedAtMost(long offset) {
        long at = offsets.floor(offset);
        for (int i = 0; i < unreadable && at >= 0; i++) {
            at = offsets.floor(at - 1);
        }
        return at;
    }

    /** Brings the expected snapshot and those after it into the page cache. Runs on an I/O thread. */
    void prefetch(long expected, List<Long> later) throws IOException {
        for (long offset : later) {
            var _ = read(disk, directory, offset);
        }
        if (!load(disk, directory, expected, new ProducerStateTable())) {
            unreadable = (short) Math.min(Short.MAX_VALUE, later.size() + 1);
        }
    }

    /**
     * Loads the latest readable snapshot at or below {@code offset} into {@code table}; returns its
     * offset, or -1 when there is none (and the table is empty).
     */
    long loadAtMost(long offset, ProducerStateTable table) throws IOException {
        table.clear();
        unreadable = 0;
        long at = offsets.floor(offset);
        while (at >= 0) {
            if (load(disk, directory, at, table)) {
                table.restoredAt(at);
                return at;
            }
            delete(at); // torn by a crash; the state is rebuilt from the log
            at = offsets.floor(offset);
        }
        return -1;
    }

    /** Fills {@code table}; false if the snapshot is missing or torn. Any thread may call it. */
    static boolean load(Disk disk, Path directory, long offset, ProducerStateTable table) throws IOException {
        ByteBuffer bytes =
                WholeFile.read(disk, path(directory, offset), MAX_BYTES).orElse(null);
        return bytes != null && ProducerSnapshot.decode(bytes, table);
    }

    /** Registers the snapshot at {@code offset} if {@link FirstSnapshot} has written it on another thread. */
    void discover(long offset) throws IOException {
        if (!has(offset) && disk.exists(path(directory, offset))) {
            found(offset);
        }
    }

    /** Writes a snapshot that is durable with the directory's next fsync. */
    void writeSynced(long offset, ByteBuffer bytes) throws IOException {
        disk.writes.submit(() -> write(disk, path(directory, offset), bytes, true));
        offsets.add(offset);
    }

    /** Writes a snapshot without an fsync. The checksum detects a torn one. */
    void writeAtRoll(long offset, ProducerStateTable table) throws IOException {
        ByteBuffer bytes = ProducerSnapshot.encode(table);
        OptionalWrites.Write write = () -> write(disk, path(directory, offset), bytes, false);
        // In a queue, it must not hold up the deletion that would free space for it.
        disk.writes.submit(disk.writes.defers() ? () -> OptionalWrites.unlessFull(write) : write::run);
        offsets.add(offset);
    }

    /** Writes a checkpoint's snapshot under a temporary name. Runs on the flushing thread. */
    static void prepare(Disk disk, Path directory, long offset, ByteBuffer bytes) throws IOException {
        write(disk, prepared(directory, offset), bytes, true);
    }

    private static void write(Disk disk, Path path, ByteBuffer bytes, boolean fsync) throws IOException {
        try (DiskFile file = disk.open(path, Disk.Mode.CREATE)) {
            file.truncate(0);
            file.write(bytes.duplicate(), 0);
            if (fsync) {
                file.sync();
            }
        }
    }

    /**
     * Renames the prepared snapshot into place, without an fsync: if a crash undoes the rename, recovery starts from an
     * older snapshot.
     */
    void publish(long offset) throws IOException {
        disk.writes.submit(() -> disk.rename(prepared(directory, offset), path(directory, offset)));
        offsets.add(offset);
    }

    void discardPrepared(long offset) throws IOException {
        disk.deleteInOrder(prepared(directory, offset));
    }

    private static Path prepared(Path directory, long offset) {
        return SegmentFiles.of(directory, offset, SegmentFiles.PRODUCER_SNAPSHOT + ".tmp");
    }

    private void delete(long at) throws IOException {
        disk.deleteInOrder(path(directory, at));
        offsets.remove(at);
        hasUnsyncedDeletions = true;
    }

    /** Another file that vouches for the log was deleted, and a crash could still bring it back. */
    void noteUnsyncedDeletion() {
        hasUnsyncedDeletions = true;
    }

    /** Returns whether snapshots exist above {@code offset}, or could reappear there after a crash. */
    boolean mayExistAbove(long offset) {
        return hasUnsyncedDeletions || offsets.last() > offset;
    }

    /**
     * Deletes the snapshots above {@code offset}. Returns true if the directory must be fsynced before the next write,
     * because a crash could otherwise bring back one of these or one deleted earlier.
     */
    boolean deleteAbove(long offset) throws IOException {
        if (offsets.last() > offset) {
            for (long at : offsets.between(offset + 1, Long.MAX_VALUE)) {
                delete(at);
            }
        }
        boolean sync = hasUnsyncedDeletions;
        hasUnsyncedDeletions = false;
        return sync;
    }

    /**
     * Deletes the snapshots below {@code offset}.
     *
     * @param bases the base offsets of segments that will be deleted together with their snapshots
     */
    void deleteBelow(long offset, List<Long> bases) throws IOException {
        bases.forEach(offsets::remove);
        for (long at : offsets.between(0, offset)) {
            delete(at);
        }
    }

    /** Deletes the snapshots at {@code bases}, which are no longer segment base offsets. */
    void deleteAt(Iterable<Long> bases) throws IOException {
        for (Long base : bases) {
            if (offsets.remove(base)) {
                delete(base);
            }
        }
    }

    /** After a checkpoint at {@code latest}, deletes older snapshots that are not at a segment's base offset. */
    void deleteSuperseded(long latest, SegmentList segments) throws IOException {
        for (long at : offsets.between(0, latest)) {
            int segment = segments.floor(at);
            if (segment < 0 || segments.baseOffset(segment) != at) {
                delete(at);
            }
        }
    }
}
