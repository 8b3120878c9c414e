package io.odradek.log.partition;

import io.odradek.log.io.Disk;
import io.odradek.log.io.SharedFile;
import io.odradek.log.journal.Journal;
import io.odradek.log.journal.Piece;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One group commit: makes everything that was in the log when it was begun survive a power cut.
 * {@link PartitionLog#beginFlush} makes it on the shard, {@link #run} may run on any one thread
 * while the shard goes on appending, and {@link PartitionLog#completeFlush} takes it back on the
 * shard, which also makes its result visible there.
 */
public final class FlushTask {
    private final Disk disk;
    private final Path directory;
    private final @Nullable Journal journal;
    private final LogPosition position;
    private final List<SharedFile> files;
    private final AuxiliaryWrites auxiliary;
    private final @Nullable Piece piece;
    private boolean synced;
    private boolean journaled;
    private boolean ran;
    private @Nullable IOException failure;

    /**
     * How the log was when the flush began.
     *
     * @param truncations how many there had been
     * @param checkpoint whether recovery is to begin at this end
     */
    record LogPosition(long endOffset, JournalTicket.SegmentPosition end, long truncations, boolean checkpoint) {}

    /**
     * What is to be written beside the log itself.
     *
     * @param directories with names in them that may not be on the disk yet
     * @param epochs null when they are saved already
     * @param epochVersion of the history that {@code epochs} are from
     * @param producers a snapshot of them, where one is due
     * @param indexed base offsets of the segments whose {@link SegmentChecksums} need an update
     */
    record AuxiliaryWrites(
            List<Path> directories,
            @Nullable List<EpochHistory.Entry> epochs,
            long epochVersion,
            @Nullable ByteBuffer producers,
            JournalTicket.Change ticket,
            List<Long> indexed) {
        static final AuxiliaryWrites NONE = new AuxiliaryWrites(List.of(), null, 0, null, JournalTicket.Change.NONE, List.of());
    }

    /**
     * Takes over one hold on each of {@code files}.
     *
     * @param piece all that is to be made durable, where the journal would take it
     */
    FlushTask(LogState log, LogPosition position, List<SharedFile> files, AuxiliaryWrites auxiliary, @Nullable Piece piece) {
        this.disk = log.disk;
        this.directory = log.directory;
        this.journal = log.ticket.journal();
        this.position = position;
        this.files = files;
        this.auxiliary = auxiliary;
        this.piece = piece;
    }

    /** Everything below this offset is durable once the task has run. */
    public long endOffset() {
        return position.endOffset;
    }

    /** Whether there is nothing to write: {@link #run} returns at once. */
    public boolean isEmpty() {
        return files.isEmpty()
                && auxiliary.directories.isEmpty()
                && auxiliary.epochs == null
                && auxiliary.producers == null
                && auxiliary.ticket.unsynced() == null;
    }

    /** The journal that would take it; null where the log's own files have to be synced. */
    public @Nullable Journal journal() {
        return piece == null ? null : journal;
    }

    /**
     * Runs tasks of one {@link #journal} by a single flush, in place of {@link #run}. Those for
     * which it has no room are left to that: see {@link #hasRun}.
     */
    public static void runTogether(Journal journal, List<FlushTask> tasks) {
        List<Piece> pieces = new ArrayList<>(tasks.size());
        for (FlushTask task : tasks) {
            pieces.add(Objects.requireNonNull(task.piece));
        }
        try {
            for (FlushTask task : tasks.subList(0, journal.write(pieces))) {
                task.journaled = true;
                task.ran = true;
            }
        } catch (IOException e) {
            for (FlushTask task : tasks) {
                task.failure = e;
                task.ran = true;
            }
        }
    }

    /**
     * Syncs the log's own files. Never throws: {@link PartitionLog#completeFlush} reports a failure,
     * on the shard. Call it once.
     */
    public void run() {
        try {
            for (SharedFile file : files) {
                file.file().sync();
            }
            synced = true;
            if (journal != null && auxiliary.ticket.issued().isPresent()) {
                ensureFile(journal);
            }
            auxiliary.ticket.run(disk, directory);
            if (journal != null) {
                journal.requireHealthy();
            }
            if (auxiliary.epochs != null) {
                EpochCheckpoint.save(disk, directory, auxiliary.epochs);
            }
            for (long base : auxiliary.indexed) {
                SegmentChecksums.read(disk, directory, base).extend();
            }
            for (Path changed : auxiliary.directories) {
                disk.syncDirectory(changed);
            }
            if (auxiliary.producers != null) {
                ProducerSnapshotFiles.prepare(disk, directory, position.endOffset, auxiliary.producers);
            }
        } catch (IOException e) {
            failure = e;
            if (journal != null && LogException.categoryOf(e) == LogException.Category.FAILED) {
                journal.halt(e);
            }
        }
        ran = true;
    }

    private static void ensureFile(Journal journal) throws IOException {
        try {
            journal.ensureFile();
        } catch (IOException e) {
            // A journal that may not be created takes no records, and says so itself.
            if (LogException.categoryOf(e) != LogException.Category.BLOCKED) {
                throw e;
            }
        }
    }

    public boolean hasRun() {
        return ran;
    }

    boolean isJournaled() {
        return journaled;
    }

    JournalTicket.SegmentPosition end() {
        return position.end;
    }

    JournalTicket.Change ticketChange() {
        return auxiliary.ticket;
    }

    /** Whether the log itself is on the disk, whatever became of the files beside it. */
    boolean hasSynced() {
        return synced;
    }

    List<Path> directories() {
        return auxiliary.directories;
    }

    boolean isCheckpoint() {
        return position.checkpoint;
    }

    long truncations() {
        return position.truncations;
    }

    boolean hasSnapshot() {
        return auxiliary.producers != null;
    }

    boolean savedEpochs() {
        return auxiliary.epochs != null;
    }

    long epochVersion() {
        return auxiliary.epochVersion;
    }

    @Nullable
    IOException failure() {
        return failure;
    }

    void release() throws IOException {
        for (SharedFile file : files) {
            file.release();
        }
    }
}
