package io.odradek.log.partition;

import io.odradek.log.io.Disk;
import io.odradek.log.journal.Journal;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The parts of one partition's log: recovery puts them together, then the classes share them that
 * append, read, flush, truncate and compact. Each part changes by its own methods only. Confined to
 * the log.
 */
final class LogState {

    final Disk disk;
    final Path directory;
    final SegmentList segments;
    final EpochHistory epochs = new EpochHistory();
    final ProducerStateTable producers = new ProducerStateTable();
    final ProducerSnapshotFiles snapshots;
    final DirtyState dirty = new DirtyState();
    final LogOffsets offsets = new LogOffsets();
    final LogHealth health;
    final CleanerOffset cleaned;
    final GapMarker gaps = new GapMarker(this);
    final CleanerGate gate = new CleanerGate();
    final JournalTicket ticket;
    final PendingTruncation truncation;
    final LogStartMarker startMarker;
    final LogIntegrity integrity = new LogIntegrity(this);

    /** {@link PartitionLog#reconfigure} exchanges it. */
    LogConfig config;

    /** A compacted segment that is being put into its place. */
    @Nullable
    SegmentSwap swap;

    LogState(Disk disk, Path directory, LogConfig config, @Nullable Journal journal) {
        this.disk = disk;
        this.directory = directory;
        this.config = config;
        this.health = new LogHealth(directory);
        this.cleaned = new CleanerOffset(disk, directory);
        this.ticket = new JournalTicket(disk, directory, journal);
        this.truncation = new PendingTruncation(disk, directory, ticket);
        this.segments = new SegmentList(disk, directory);
        this.startMarker = new LogStartMarker(disk, directory);
        this.snapshots = new ProducerSnapshotFiles(disk, directory);
    }
}
