package io.odradek.tools.log;

import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.io.NioDisk;
import io.odradek.log.io.WholeFile;
import io.odradek.log.segment.IndexEntries;
import io.odradek.log.segment.IndexEntries.Position;
import io.odradek.log.segment.IndexEntries.Time;
import io.odradek.log.segment.SegmentFiles;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Prints {@code .index} and {@code .timeindex} files, and verifies them against their log segments. */
record IndexDump(
        JournaledSegments segments, PrintWriter out, DumpProblems problems, boolean silent, boolean sanityOnly) {
    private static final int BYTES_MAX = 64 << 20;
    private static final int POSITION_BYTES = 8;
    private static final int TIME_BYTES = 12;

    /** Dumps an offset index. */
    void positions(Path file) throws IOException {
        ByteBuffer bytes = read(file);
        if (!bytes.hasRemaining()) {
            out.println(file + " is empty.");
            return;
        }
        List<Position> entries = IndexEntries.positions(bytes, baseOffset(file, SegmentFiles.OFFSET_INDEX));
        if (sanityOnly) {
            requireWhole(bytes, POSITION_BYTES);
            for (int i = 1; i < entries.size(); i++) {
                if (entries.get(i).offset() <= entries.get(i - 1).offset()
                        || entries.get(i).position() <= entries.get(i - 1).position()) {
                    throw outOfOrder(i);
                }
            }
            out.println(file + " passed sanity check.");
            return;
        }
        try (SegmentFile log = segments.open(log(file, SegmentFiles.OFFSET_INDEX))) {
            for (Position entry : entries) {
                if (!silent) {
                    out.printf("offset: %d position: %d%n", entry.offset(), entry.position());
                }
                Optional<RecordBatchView> batch = log.headerAt(entry.position());
                if (batch.isEmpty()) {
                    problems.reportUnreadable(
                            file,
                            "no batch begins at position %d, where offset %d should be"
                                    .formatted(entry.position(), entry.offset()));
                } else if (batch.get().lastOffset() != entry.offset()) {
                    problems.add(
                            DumpProblems.Kind.OFFSET,
                            file,
                            "Index offset: %d, log offset: %d"
                                    .formatted(entry.offset(), batch.get().lastOffset()));
                }
            }
        }
    }

    /** Dumps a time index. */
    void times(Path file) throws IOException {
        ByteBuffer bytes = read(file);
        List<Time> entries = IndexEntries.times(bytes, baseOffset(file, SegmentFiles.TIME_INDEX));
        if (sanityOnly) {
            requireWhole(bytes, TIME_BYTES);
            for (int i = 1; i < entries.size(); i++) {
                if (entries.get(i).offset() <= entries.get(i - 1).offset()
                        || entries.get(i).timestamp() <= entries.get(i - 1).timestamp()) {
                    throw outOfOrder(i);
                }
            }
            out.println(file + " passed sanity check.");
            return;
        }
        try (SegmentFile log = segments.open(log(file, SegmentFiles.TIME_INDEX))) {
            TimeIndexVerifier check = new TimeIndexVerifier(log, problems, file);
            for (Time entry : entries) {
                if (!silent) {
                    out.printf("timestamp: %d offset: %d%n", entry.timestamp(), entry.offset());
                }
                check.next(entry);
            }
        }
    }

    private static ByteBuffer read(Path file) throws IOException {
        return WholeFile.read(new NioDisk(), file, BYTES_MAX)
                .orElseThrow(() -> new IOException("the file was deleted before it could be read"));
    }

    private static long baseOffset(Path file, String suffix) throws IOException {
        return SegmentFiles.offset(file, suffix)
                .orElseThrow(() -> new IOException("an index file must be named after its segment's base offset, in 20"
                        + " digits, because its entries are relative to that offset"));
    }

    private static Path log(Path index, String suffix) throws IOException {
        String name = String.valueOf(index.getFileName());
        Path log = index.resolveSibling(name.substring(0, name.length() - suffix.length()) + SegmentFiles.LOG);
        if (!Files.exists(log)) {
            throw new IOException(("verifying an index needs its log segment, and there is no %s; --index-sanity-check"
                            + " works without it")
                    .formatted(log));
        }
        return log;
    }

    private static void requireWhole(ByteBuffer bytes, int entryBytes) throws IOException {
        if (bytes.remaining() % entryBytes != 0) {
            throw new IOException("the index is corrupt: its size of %d bytes is not a multiple of the entry size %d"
                    .formatted(bytes.remaining(), entryBytes));
        }
    }

    private static IOException outOfOrder(int entry) {
        return new IOException("the index is corrupt: entry %d (counting from 0) is not greater than the previous one"
                .formatted(entry));
    }
}
