package io.odradek.log.partition;

import io.odradek.log.io.SharedFile;
import io.odradek.log.journal.Journal;
import io.odradek.log.journal.JournalLimit;
import io.odradek.log.journal.Piece;
import io.odradek.log.segment.Segment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One group commit: an fsync of everything that was in the log when the task was created.
 * {@link PartitionLog#beginFlush} creates it on the event loop, {@link #run} may execute on any thread while appends
 * continue, and {@link PartitionLog#completeFlush} applies its result on the event loop.
 */
public final class FlushTask {
    private final LogFlusher flusher;
    private final LogDisk disk;
    private final Path directory;
    private final @Nullable Journal journal;
    private final LogPosition position;
    private final List<SharedFile> files;
    private final AuxiliaryWrites auxiliary;
    private final @Nullable Piece piece;
    private boolean syncing;
    private boolean journaled;
    private boolean ran;
    private boolean released;
    private @Nullable IOException failure;

    /**
     * The state of the log when the flush began.
     *
     * @param newBytes of the active segment, which no earlier flush covers
     * @param truncations the number of truncations so far
     * @param checkpoint whether this end offset becomes the recovery point
     */
    record LogPosition(
            long endOffset, JournalTicket.SegmentPosition end, int newBytes, long truncations, boolean checkpoint) {}

    /**
     * What the flush writes in addition to the segment data.
     *
     * @param directories directories whose entries may not be durable yet
     * @param epochs the leader epochs to checkpoint; null if they are unchanged
     * @param epochVersion the version of the history that {@code epochs} came from
     * @param producers a producer state snapshot, if one is due
     * @param indexed base offsets of the segments whose {@link SegmentChecksums} need an update
     * @param sealed the sealed segments that it fsyncs; only the log may use them
     * @param mark a recovery mark, if one is due
     */
    record AuxiliaryWrites(
            List<Path> directories,
            @Nullable List<EpochHistory.Entry> epochs,
            long epochVersion,
            @Nullable ByteBuffer producers,
            JournalTicket.Change ticket,
            List<Long> indexed,
            List<Segment> sealed,
            @Nullable RecoveryMarkWrite mark) {
        static final AuxiliaryWrites NONE =
                new AuxiliaryWrites(List.of(), null, 0, null, JournalTicket.Change.NONE, List.of(), List.of(), null);
    }

    /**
     * Takes over one reference to each of {@code files}.
     *
     * @param piece the unflushed range, if the journal can make it durable
     */
    FlushTask(
            LogFlusher flusher,
            LogState log,
            LogPosition position,
            List<SharedFile> files,
            AuxiliaryWrites auxiliary,
            @Nullable Piece piece) {
        this.flusher = flusher;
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

    /** The log's directory. */
    public Path directory() {
        return directory;
    }

    /** Whether there is nothing to write: {@link #run} returns at once. */
    public boolean isEmpty() {
        return files.isEmpty()
                && auxiliary.directories.isEmpty()
                && auxiliary.epochs == null
                && auxiliary.producers == null
                && auxiliary.mark == null
                && auxiliary.ticket.unsynced() == null;
    }

    /** Returns the journal that can run this task; null if the log's own files must be fsynced. */
    public @Nullable Journal journal() {
        return piece == null ? null : journal;
    }

    /**
     * Whether {@link PartitionLog#beginFlush} may be called although this task is in flight: there are new records, and
     * all flushes of the log go through the journal. They may then run and complete in any order. Call it on the event loop.
     */
    public boolean mayBeOverlapped() {
        return flusher.mayBeginOverlappingFlush();
    }

    /**
     * Runs tasks of the same {@link #journal} with a single journal write, instead of {@link #run}. Tasks for which the
     * journal has no space still need {@link #run}: see {@link #hasRun}.
     */
    public static void runTogether(Journal journal, List<FlushTask> tasks) {
        try {
            markJournaled(tasks.subList(0, journal.write(pieces(tasks))));
        } catch (IOException e) {
            for (FlushTask task : tasks) {
                task.failure = e;
                task.ran = true;
            }
        }
    }

    /**
     * Like {@link #runTogether}, under the conditions of {@link Journal#tryStartWrite}.
     *
     * @param done told whether the tasks have run; otherwise they still need {@link #runTogether}
     */
    public static boolean tryStartTogether(Journal journal, List<FlushTask> tasks, Consumer<Boolean> done) {
        return journal.tryStartWrite(pieces(tasks), durable -> {
            if (durable) {
                markJournaled(tasks);
            }
            done.accept(durable);
        });
    }

    /** Tells their log directory's {@link JournalLimit} how long these tasks took, which have run alone or together. */
    public static void reportDuration(List<FlushTask> tasks, long startNanos, long endNanos) {
        @Nullable Journal journal = tasks.isEmpty() ? null : tasks.getFirst().journal;
        if (journal != null) {
            long bytes = 0;
            long affected = 0;
            for (FlushTask task : tasks) {
                int flushed = task.ran ? Math.max(0, task.position.newBytes) : 0;
                bytes += flushed;
                affected += JournalLimit.affected(flushed);
            }
            journal.limit().onFlushed(bytes, affected, startNanos, endNanos);
        }
    }

    private static List<Piece> pieces(List<FlushTask> tasks) {
        List<Piece> pieces = new ArrayList<>(tasks.size());
        for (FlushTask task : tasks) {
            pieces.add(Objects.requireNonNull(task.piece));
        }
        return pieces;
    }

    private static void markJournaled(List<FlushTask> tasks) {
        for (FlushTask task : tasks) {
            task.journaled = true;
            task.ran = true;
        }
    }

    /**
     * Fsyncs the log's own files. Call it once. {@link PartitionLog#completeFlush} reports a failure on
     * the event loop.
     */
    public void run() {
        if (isEmpty()) {
            ran = true;
            return;
        }
        // Overlapping flushes that the journal refused fsync the same descriptor. The kernel reports an error to
        // only one of them, which must halt the journal before the next checks it.
        synchronized (flusher) {
            syncOwnFiles();
        }
    }

    private void syncOwnFiles() {
        try {
            disk.writes.drain();
            for (SharedFile file : files) {
                syncing = true;
                file.file().sync();
                syncing = false;
            }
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
            if (auxiliary.mark != null) {
                auxiliary.mark.run();
            }
        } catch (IOException e) {
            failure = e;
            if (journal != null && LogException.categoryOf(e) == LogException.Category.FAILED) {
                journal.halt(e);
            }
        } catch (RuntimeException | Error e) {
            failure = new LogException(LogException.Category.CLOSED, "Cannot flush the log " + directory + ": " + e, e);
            throw e;
        } finally {
            ran = true;
        }
    }

    private static void ensureFile(Journal journal) throws IOException {
        try {
            journal.ensureFile();
        } catch (IOException e) {
            // A journal that cannot be created accepts no records, and logs that itself.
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

    /** Returns whether the failure is that of a segment's fsync, which must not be repeated. */
    boolean failedInFsync() {
        return syncing;
    }

    List<Path> directories() {
        return auxiliary.directories;
    }

    List<Segment> sealed() {
        return auxiliary.sealed;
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

    @Nullable
    RecoveryMarkWrite mark() {
        return auxiliary.mark;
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

    @SuppressWarnings("ReferenceEquality") // Each log has one flusher.
    boolean isInFlightFor(LogFlusher owner) {
        return flusher == owner && !released;
    }

    void release() throws IOException {
        released = true;
        for (SharedFile file : files) {
            file.release();
        }
    }
}
