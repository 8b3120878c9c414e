package io.odradek.log.partition;

import io.odradek.log.journal.Journal;
import io.odradek.log.segment.Segment;
import io.odradek.log.tail.WriteQueue;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The components of one partition's log. Recovery assembles them, and the classes that append, read, flush, truncate
 * and compact share them. Each component changes only through its own methods. Confined to the log.
 */
final class LogState {

    final LogDisk disk;
    final WriteQueue writes;
    final ReplicaStateFile state;
    final Path directory;
    final SegmentList segments;
    final EpochHistory epochs = new EpochHistory();
    final ProducerStateTable producers = new ProducerStateTable();
    final ProducerSnapshotFiles snapshots;
    final DirtyState dirty = new DirtyState();
    final LogOffsets offsets = new LogOffsets();
    final LogHealth health;
    final CleanerOffset cleaned;
    final JournalTicket ticket;
    final PendingTruncation truncation;
    final StoredLogStart storedStart;
    final LogIntegrity integrity = new LogIntegrity(this);

    /** Replaced by {@link PartitionLog#reconfigure}. */
    LogConfig config;

    /** The segment swap in progress, if any. */
    @Nullable
    SegmentSwap swap;

    /** A restart that a crash interrupted, from when recovery finds it until the log has repeated it. */
    @Nullable
    RestartIntent unfinishedRestart;

    /** Null until the log is compacted. */
    private @Nullable CleanerGate gate;

    /** Null until the log has or needs a recovery mark. */
    @Nullable
    RecoveryMarks marks;

    LogState(LogDisk disk, Path directory, LogConfig config, @Nullable Journal journal) {
        this.disk = disk;
        this.writes = disk.writes;
        this.state = disk.state;
        this.directory = directory;
        this.config = config;
        this.health = new LogHealth(directory);
        this.cleaned = new CleanerOffset(state);
        this.ticket = new JournalTicket(disk, journal);
        this.truncation = new PendingTruncation(disk, ticket);
        this.segments = new SegmentList(writes, directory);
        this.storedStart = new StoredLogStart(state);
        this.snapshots = new ProducerSnapshotFiles(disk, directory);
    }

    /** Changes a fact, durably with the next flush. */
    void store(ReplicaFact fact, long value) throws IOException {
        if (state.set(fact, value)) {
            dirty.directories.add(directory);
        }
    }

    /** The log now ends at {@code end}. */
    void clampFacts(long end) throws IOException {
        for (ReplicaFact fact : List.of(ReplicaFact.COMPACTED_BY_ALL, ReplicaFact.IMPORTED_TO)) {
            store(fact, Math.min(end, state.get(fact)));
        }
    }

    RecoveryMarks marks() {
        if (marks == null) {
            marks = new RecoveryMarks(this);
        }
        return marks;
    }

    /** Whether a snapshot or a recovery mark may vouch for records from {@code offset} on, now or after a crash. */
    boolean mayVouchAbove(long offset) {
        return snapshots.mayExistAbove(offset) || (marks != null && marks.mayExistAbove(offset));
    }

    /** Like {@link ProducerSnapshotFiles#deleteAbove}, for the recovery marks too. */
    boolean deleteStateAbove(long offset) throws IOException {
        if (marks != null) {
            marks.deleteAbove(offset);
        }
        return snapshots.deleteAbove(offset);
    }

    CleanerGate gate() {
        if (gate == null) {
            gate = new CleanerGate();
        }
        return gate;
    }

    /** See {@link CleanerGate#retry}. */
    void retryCompaction() {
        if (gate != null) {
            gate.retry();
        }
    }

    /** The parts of a log, other than the active segment, that are not durable yet. Confined to its log. */
    static final class DirtyState {

        /** Sealed since the last flush: data and indexes must be synced. */
        final List<Segment> sealed = new ArrayList<>(0);

        /** Directories with entries that are not fsynced yet. */
        final Set<Path> directories = new SmallSet<>();
    }
}
