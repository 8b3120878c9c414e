package io.odradek.log.segment;

import io.odradek.log.io.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;

/** Builds and parses the names of a log's files, and deletes a segment's files. */
public final class SegmentFiles {

    public static final String LOG = ".log";
    public static final String OFFSET_INDEX = ".index";
    public static final String TIME_INDEX = ".timeindex";
    public static final String TRANSACTION_INDEX = ".txnindex";
    public static final String PRODUCER_SNAPSHOT = ".snapshot";

    /** Specific to Odradek: the checksums of the three indexes. */
    public static final String CHECKSUMS = ".checksums";

    /** Specific to Odradek: points from which recovery may start. The previous release must find it under this name after a rollback. */
    public static final String RECOVERY_MARKS = ".marks.tmp";

    /** A second suffix, for a compacted copy that is not part of the log yet. */
    public static final String CLEANED = ".cleaned";

    /** A second suffix, for a file that is no longer part of the log. */
    public static final String DELETED = ".deleted";

    /** All files with a segment's base offset, the log file first. */
    static final List<String> ALL =
            List.of(LOG, OFFSET_INDEX, TIME_INDEX, TRANSACTION_INDEX, CHECKSUMS, PRODUCER_SNAPSHOT);

    /** The segment's own files, without the producer snapshot. */
    static final List<String> OWN = List.of(LOG, OFFSET_INDEX, TIME_INDEX, TRANSACTION_INDEX, CHECKSUMS);

    private static final int DIGITS = 20;

    private SegmentFiles() {}

    public static Path of(Path directory, long offset, String suffix) {
        String digits = Long.toString(offset);
        return directory.resolve("0".repeat(DIGITS - digits.length()) + digits + suffix);
    }

    /** The offset in the name of a file with this suffix; empty for every other file. */
    public static OptionalLong offset(Path file, String suffix) {
        // A path caches its string, and opening a log tests every file for a dozen suffixes.
        if (!file.toString().endsWith(suffix)) {
            return OptionalLong.empty();
        }
        String name = String.valueOf(file.getFileName());
        if (name.length() != DIGITS + suffix.length()) {
            return OptionalLong.empty();
        }
        long offset = 0;
        for (int i = 0; i < DIGITS; i++) {
            char c = name.charAt(i);
            if (c < '0' || c > '9') {
                return OptionalLong.empty();
            }
            offset = offset * 10 + (c - '0');
        }
        return offset < 0 ? OptionalLong.empty() : OptionalLong.of(offset);
    }

    /** Deletes a segment's files. Open handles remain readable. */
    public static void delete(Disk disk, Path directory, long baseOffset) throws IOException {
        for (String suffix : ALL) {
            disk.delete(of(directory, baseOffset, suffix));
        }
    }

    /** Deletes the log and the indexes that have {@code suffix} at the end of their names. */
    public static void delete(Disk disk, Path directory, long baseOffset, String suffix) throws IOException {
        for (String kind : OWN) {
            disk.delete(of(directory, baseOffset, kind + suffix));
        }
    }
}
