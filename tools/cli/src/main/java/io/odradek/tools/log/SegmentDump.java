package io.odradek.tools.log;

import io.odradek.log.batch.LogRecord;
import io.odradek.log.batch.MalformedRecordException;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.batch.RecordIterator;
import io.odradek.log.segment.HeaderScan;
import io.odradek.log.segment.SegmentFiles;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Prints the batches and records of {@code .log} files, and of the snapshots of Apache Kafka's metadata log. */
record SegmentDump(
        JournaledSegments segments, PrintWriter out, DumpProblems problems, Detail detail, PayloadText payload) {
    static final String CHECKPOINT = ".checkpoint";

    private static final Pattern SNAPSHOT_NAME = Pattern.compile("0*(\\d+)-0*(\\d+)\\.checkpoint");

    /**
     * The level of detail.
     *
     * @param records whether to print the records of each batch
     * @param data whether to print their keys and values
     * @param bare whether to omit the record metadata
     * @param maxBytes the most bytes to read of each file
     */
    record Detail(boolean records, boolean data, boolean bare, int maxBytes) {}

    void dump(Path path) throws IOException {
        SegmentFiles.offset(path, SegmentFiles.LOG).ifPresent(offset -> out.println("Log starting offset: " + offset));
        String name = String.valueOf(path.getFileName());
        Matcher snapshot = SNAPSHOT_NAME.matcher(name);
        if (snapshot.matches()) {
            out.println("Snapshot end offset: %s, epoch: %s".formatted(snapshot.group(1), snapshot.group(2)));
        } else if (name.equals("bootstrap" + CHECKPOINT)) {
            out.println("KRaft bootstrap snapshot");
        }
        try (SegmentFile file = segments.open(path)) {
            long size = file.size();
            long end = Math.min(size, detail.maxBytes);
            long next = dump(path, file, 0, end);
            if (next < end && end == size) {
                // The last batch may have been partly written when the size was read.
                next = dump(path, file, next, file.size());
            }
            if (next < end && end == size) {
                reportTrailingBytes(path, file, next, size);
            }
        }
    }

    /** Prints the batches that fill the first {@code size} bytes of a file. */
    void dumpBatches(Path path, long size) throws IOException {
        try (SegmentFile file = segments.open(path)) {
            long next = dump(path, file, 0, Math.min(size, detail.maxBytes));
            if (next < size && size <= detail.maxBytes) {
                problems.reportUnreadable(path, "no complete batch begins at position " + next);
            }
        }
    }

    /** Returns the position after the last printed batch. */
    private long dump(Path path, SegmentFile file, long start, long end) throws IOException {
        HeaderScan scan = file.headers(start, end);
        long nextOffset = -1;
        while (scan.next()) {
            RecordBatchView header = scan.header();
            boolean crcValid = file.isCrcValid(scan.position(), scan.nextPosition());
            out.println(BatchText.of(header, scan.position(), crcValid));
            if (!crcValid) {
                problems.reportUnreadable(
                        path, "the batch at position %d has an invalid CRC".formatted(scan.position()));
            } else if (detail.records) {
                showRecords(path, file.batch(scan.position(), scan.nextPosition()), scan.position());
            }
            if (detail.records) {
                if (nextOffset >= 0 && header.baseOffset() != nextOffset) {
                    problems.add(
                            DumpProblems.Kind.GAP, path, (nextOffset - 1) + " is followed by " + header.baseOffset());
                }
                nextOffset = header.nextOffset();
            }
        }
        return scan.nextPosition();
    }

    private void showRecords(Path path, RecordBatchView batch, long position) {
        try {
            RecordIterator records = new RecordIterator(batch, SegmentFile.BATCH_BYTES_MAX);
            while (records.hasNext()) {
                LogRecord record = records.next();
                String content = batch.isControl() ? BatchText.marker(record) : detail.data ? payload.of(record) : "";
                if (!detail.bare) {
                    out.println(BatchText.of(batch, record) + content);
                } else {
                    out.println(batch.isControl() || content.isEmpty() ? "" : "|" + content);
                }
            }
        } catch (MalformedRecordException e) {
            problems.reportUnreadable(
                    path, "the batch at position %d cannot be read: %s".formatted(position, e.getMessage()));
        }
    }

    private void reportTrailingBytes(Path path, SegmentFile file, long position, long size) throws IOException {
        int format = file.formatAt(position);
        if (format == 0 || format == 1) {
            throw new IOException(
                    ("from position %d on it has messages in format v%d, which Odradek does not store; use"
                                    + " Apache Kafka's tool to show them")
                            .formatted(position, format));
        }
        out.printf("Found %d invalid bytes at the end of %s%n", size - position, path.getFileName());
        problems.reportUnreadable(
                path,
                "no complete batch begins at position %d, where %d bytes remain".formatted(position, size - position));
    }
}
