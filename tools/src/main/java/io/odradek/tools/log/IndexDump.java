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

/** Shows {@code .index} and {@code .timeindex} files and holds them against their logs. */
final class IndexDump {
    private static final int BYTES_MAX = 64 << 20;
    private static final int POSITION_BYTES = 8;
    private static final int TIME_BYTES = 12;

    private final JournaledSegments segments;
    private final PrintWriter out;
    private final DumpProblems problems;
    private final boolean silent;
    private final boolean sanityOnly;

    IndexDump(JournaledSegments segments, PrintWriter out, DumpProblems problems, boolean silent, boolean sanityOnly) {
        this.segments = segments;
        this.out = out;
        this.problems = problems;
        this.silent = silent;
        this.sanityOnly = sanityOnly;
    }

    /** An {@code .index}. */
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

    /** A {@code .timeindex}. */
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
                .orElseThrow(() -> new IOException("it has just been deleted"));
    }

    private static long baseOffset(Path file, String suffix) throws IOException {
        return SegmentFiles.offset(file, suffix)
                .orElseThrow(
                        () -> new IOException(
                                "an index is called by the first offset of its segment, in 20 digits, for its own offsets count from there"));
    }

    private static Path log(Path index, String suffix) throws IOException {
        String name = String.valueOf(index.getFileName());
        Path log = index.resolveSibling(name.substring(0, name.length() - suffix.length()) + SegmentFiles.LOG);
        if (!Files.exists(log)) {
            throw new IOException(
                    "an index is shown beside its log, and there is no %s; --index-sanity-check does without it"
                            .formatted(log));
        }
        return log;
    }

    private static void requireWhole(ByteBuffer bytes, int entryBytes) throws IOException {
        if (bytes.remaining() % entryBytes != 0) {
            throw new IOException("it is damaged: %d bytes are no whole number of entries of %d bytes"
                    .formatted(bytes.remaining(), entryBytes));
        }
    }

    private static IOException outOfOrder(int entry) {
        return new IOException(
                "it is damaged: entry %d, counted from 0, does not lie after the one before it".formatted(entry));
    }
}
