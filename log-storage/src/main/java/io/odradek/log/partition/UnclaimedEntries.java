package io.odradek.log.partition;

import io.odradek.log.batch.BatchValidator;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.io.Fsync;
import io.odradek.log.journal.Journal;
import io.odradek.log.segment.SegmentFiles;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Copies the journal entries that no log has claimed into the {@link Quarantine}, as segment files. Most are of logs that were
 * truncated, closed or deleted. But those of a partition directory that was moved after a crash may be the only copy of
 * acknowledged records. Blocks; not thread-safe.
 */
public final class UnclaimedEntries {
    private static final Pattern NAME = Pattern.compile("\\d{20}\\.(\\p{XDigit}{16})\\.log");

    private final Disk disk;
    private final Path logDirectory;
    private final long nowMs;
    private @Nullable Path directory;
    private @Nullable Path path;
    private @Nullable DiskFile file;

    /** The position in the original segment up to which it has been copied. */
    private long copiedTo;

    private UnclaimedEntries(Disk disk, Path logDirectory, long nowMs) {
        this.disk = disk;
        this.logDirectory = logDirectory;
        this.nowMs = nowMs;
    }

    /** Call it after all logs were opened, and before {@link Journal#begin}. Returns the directory of the copies, if there are any. */
    public static Optional<Path> quarantine(Disk disk, Path logDirectory, Journal journal, long nowMs)
            throws IOException {
        var copy = new UnclaimedEntries(disk, logDirectory, nowMs);
        try (Closeable _ = copy::closeFile) {
            journal.forEachUnclaimed(copy::add);
        } catch (IOException e) {
            if (copy.directory != null) {
                Quarantine.delete(disk, copy.directory);
            }
            throw e;
        }
        if (copy.directory != null) {
            for (Path segment : disk.list(copy.directory)) {
                Fsync.byPath(disk, segment);
            }
            disk.syncDirectory(copy.directory);
        }
        return Optional.ofNullable(copy.directory);
    }

    /** Durably deletes the files in a quarantined journal whose tickets have one of these {@linkplain JournalTicket#markOf marks}. */
    static void erase(Disk disk, Path copies, Set<Integer> marks) throws IOException {
        for (Path file : disk.list(copies)) {
            Matcher name = NAME.matcher(String.valueOf(file.getFileName()));
            if (name.matches() && marks.contains(JournalTicket.markOf(HexFormat.fromHexDigitsToLong(name.group(1))))) {
                disk.delete(file);
                disk.syncDirectory(copies);
            }
        }
    }

    private void add(long ticket, long baseOffset, int position, ByteBuffer bytes) throws IOException {
        if (directory == null) {
            directory = Quarantine.createFor(disk, logDirectory.resolve(Journal.VISIBLE_NAME), nowMs);
        }
        Path target =
                SegmentFiles.of(directory, baseOffset, "." + HexFormat.of().toHexDigits(ticket) + SegmentFiles.LOG);
        if (file == null || !target.equals(path)) {
            closeFile();
            file = disk.open(target, Disk.Mode.CREATE);
            path = target;
            copiedTo = 0;
        }
        long end = (long) position + bytes.remaining();
        if (end > copiedTo) {
            int skipped = position <= copiedTo ? (int) (copiedTo - position) : leadBytes(bytes);
            file.write(bytes.position(bytes.position() + skipped), file.size());
            copiedTo = end;
        }
    }

    /** An entry begins a few bytes before its first batch. */
    private static int leadBytes(ByteBuffer bytes) {
        int lead = JournalTicket.LEAD_BYTES;
        while (lead > 0
                && new BatchValidator()
                                .checkReplicated(
                                        new RecordBatchView().wrap(bytes, bytes.position() + lead),
                                        bytes.remaining() - lead)
                        != null) {
            lead--;
        }
        return lead;
    }

    private void closeFile() throws IOException {
        try (DiskFile _ = file) {
            file = null;
        }
    }
}
