package io.odradek.log.partition;

import io.odradek.log.io.Disk;
import io.odradek.log.segment.SegmentFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Atomically replaces segments with their compacted copy, so that a crash at any moment leaves either the old segments
 * or the new one.
 *
 * <p>The copy ({@code .cleaned}) is already durable next to the log. {@link #announce} creates an empty marker file
 * {@code first-next.swap} that names the offset range. Once the marker is durable the swap is committed, unless
 * {@link #withdraw} cancels it. {@link #rename} retires the old segments and gives the copy its final names.
 * {@link #settle} fsyncs the directory and only then removes the marker; while the marker exists, {@link #recover}
 * completes the swap after a crash.
 *
 * <p>The renames go through the log's queue, and so keep their order with a truncation.
 */
final class SegmentSwap {

    private static final String SUFFIX = ".swap";
    private static final Pattern ANNOUNCEMENT = Pattern.compile("(\\d{20})-(\\d{20})\\.swap");

    private final LogDisk disk;
    private final Path directory;
    private final List<Long> bases;
    private final long end;
    private final Path announcement;
    private volatile boolean announced;
    private volatile boolean renamed;
    private volatile boolean withdrawn;

    /**
     * @param bases the base offsets of the old segments; the new one takes the first
     * @param end the end offset of the last old segment
     */
    SegmentSwap(LogDisk disk, Path directory, List<Long> bases, long end) {
        this.disk = disk;
        this.directory = directory;
        this.bases = List.copyOf(bases);
        this.end = end;
        this.announcement =
                directory.resolve(String.format(Locale.ROOT, "%020d-%020d%s", bases.getFirst(), end, SUFFIX));
    }

    /** Commits the swap, unless it was withdrawn. Blocks. */
    void announce() throws IOException {
        disk.writes.runExclusively(() -> {
            if (!withdrawn) {
                disk.open(announcement, Disk.Mode.CREATE).close();
                announced = true;
            }
        });
        disk.syncDirectory(directory);
    }

    boolean isAnnounced() {
        return announced;
    }

    /** Confined to the log. */
    void rename() throws IOException {
        renamed = true;
        for (long base : bases) {
            rename(base, SegmentFiles.LOG, SegmentFiles.LOG + SegmentFiles.DELETED);
            disk.writes.submit(() -> SegmentFiles.delete(disk, directory, base, ""));
        }
        long first = bases.getFirst();
        Path aborts = SegmentFiles.of(directory, first, SegmentFiles.TRANSACTION_INDEX + SegmentFiles.CLEANED);
        disk.writes.submit(() -> {
            if (disk.exists(aborts)) {
                disk.rename(aborts, SegmentFiles.of(directory, first, SegmentFiles.TRANSACTION_INDEX));
            }
        });
        for (String kind : List.of(SegmentFiles.TIME_INDEX, SegmentFiles.OFFSET_INDEX, SegmentFiles.LOG)) {
            rename(first, kind + SegmentFiles.CLEANED, kind);
        }
    }

    private void rename(long base, String from, String to) throws IOException {
        disk.writes.submit(
                () -> disk.rename(SegmentFiles.of(directory, base, from), SegmentFiles.of(directory, base, to)));
    }

    /** Makes the swap durable and deletes the old files. Runs on an I/O thread after {@link #rename}. */
    void settle() throws IOException {
        disk.writes.runExclusively(() -> {
            if (!withdrawn) {
                SegmentChecksums.writeCompacted(disk, directory, bases.getFirst());
                SegmentBoundary.storeCurrent(disk, directory, bases.getFirst(), end);
            }
        });
        disk.syncDirectory(directory);
        for (long base : bases) {
            disk.delete(SegmentFiles.of(directory, base, SegmentFiles.LOG + SegmentFiles.DELETED));
        }
        disk.delete(announcement);
        disk.syncDirectory(directory);
    }

    /**
     * Durably ends the swap before a change to these offsets that recovery must not undo. Cancels a swap that is only
     * announced, and completes one that is already renamed.
     */
    void withdraw() throws IOException {
        withdrawn = true;
        if (renamed) {
            disk.syncDirectory(directory);
        }
        disk.delete(announcement);
        disk.syncDirectory(directory);
    }

    /** Like {@link #withdraw}, through the log's queue. Confined to the log. */
    void withdrawInOrder() throws IOException {
        withdrawn = true;
        disk.writes.submit(this::withdraw);
    }

    /**
     * Completes the swaps that a crash interrupted, and deletes unannounced copies. Returns true if it changed
     * anything. {@code files} is the directory listing.
     */
    static boolean recover(Disk disk, Path directory, List<Path> files) throws IOException {
        boolean any = false;
        for (Path file : files) {
            Matcher matcher = ANNOUNCEMENT.matcher(String.valueOf(file.getFileName()));
            if (matcher.matches()) {
                complete(disk, directory, files, Long.parseLong(matcher.group(1)), Long.parseLong(matcher.group(2)));
                disk.delete(file);
                any = true;
            }
        }
        if (any) {
            disk.syncDirectory(directory);
        }
        for (Path file : files) {
            String name = String.valueOf(file.getFileName());
            if (name.endsWith(SegmentFiles.CLEANED) || name.endsWith(SegmentFiles.DELETED)) {
                disk.delete(file);
                any = true;
            }
        }
        return any;
    }

    /** Works for any subset of the renames that survived the crash. */
    private static void complete(Disk disk, Path directory, List<Path> files, long first, long end) throws IOException {
        for (Path file : files) {
            OptionalLong base = SegmentFiles.offset(file, SegmentFiles.LOG);
            if (base.isPresent() && base.getAsLong() > first && base.getAsLong() < end) {
                SegmentFiles.delete(disk, directory, base.getAsLong(), "");
            }
        }
        // These indexes may belong to the old or the new segment, so they are rebuilt from the log.
        disk.delete(SegmentFiles.of(directory, first, SegmentFiles.OFFSET_INDEX));
        disk.delete(SegmentFiles.of(directory, first, SegmentFiles.TIME_INDEX));
        disk.delete(SegmentFiles.of(directory, first, SegmentFiles.TRANSACTION_INDEX));
        SegmentChecksums.invalidate(disk, directory, first);
        Path log = SegmentFiles.of(directory, first, SegmentFiles.LOG);
        Path cleaned = log.resolveSibling(log.getFileName() + SegmentFiles.CLEANED);
        if (disk.exists(cleaned)) {
            disk.rename(cleaned, log);
        }
        disk.syncDirectory(directory);
    }
}
