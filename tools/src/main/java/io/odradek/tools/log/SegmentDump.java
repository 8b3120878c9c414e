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

/** Shows the batches of {@code .log} files, and their records. */
final class SegmentDump {

    /**
     * How much is shown.
     *
     * @param records of every batch
     * @param data their keys and values, too
     * @param bare and nothing else
     * @param maxBytes of every file
     */
    record Detail(boolean records, boolean data, boolean bare, int maxBytes) {}

    private final JournaledSegments segments;
    private final PrintWriter out;
    private final DumpProblems problems;
    private final Detail detail;
    private final PayloadText payload;

    SegmentDump(JournaledSegments segments, PrintWriter out, DumpProblems problems, Detail detail, PayloadText payload) {
        this.segments = segments;
        this.out = out;
        this.problems = problems;
        this.detail = detail;
        this.payload = payload;
    }

    void dump(Path path) throws IOException {
        SegmentFiles.offset(path, SegmentFiles.LOG).ifPresent(offset -> out.println("Log starting offset: " + offset));
        try (SegmentFile file = segments.open(path)) {
            long size = file.size();
            long end = Math.min(size, detail.maxBytes);
            long next = dump(path, file, 0, end);
            if (next < end && end == size) {
                // The last batch may have been on its way.
                next = dump(path, file, next, file.size());
            }
            if (next < end && end == size) {
                reportTrailingBytes(path, file, next, size);
            }
        }
    }

    /** Returns where the first batch would begin that was not shown. */
    private long dump(Path path, SegmentFile file, long start, long end) throws IOException {
        HeaderScan scan = file.headers(start, end);
        long nextOffset = -1;
        while (scan.next()) {
            RecordBatchView header = scan.header();
            boolean crcValid = file.isCrcValid(scan.position(), scan.nextPosition());
            out.println(BatchText.of(header, scan.position(), crcValid));
            if (!crcValid) {
                problems.reportUnreadable(path, "the batch at position %d does not fit its checksum".formatted(scan.position()));
            } else if (detail.records) {
                showRecords(path, file.batch(scan.position(), scan.nextPosition()), scan.position());
            }
            if (detail.records) {
                if (nextOffset >= 0 && header.baseOffset() != nextOffset) {
                    problems.add(DumpProblems.Kind.GAP, path, (nextOffset - 1) + " is followed by " + header.baseOffset());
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
            problems.reportUnreadable(path, "the batch at position %d cannot be read: %s".formatted(position, e.getMessage()));
        }
    }

    private void reportTrailingBytes(Path path, SegmentFile file, long position, long size) throws IOException {
        int format = file.formatAt(position);
        if (format == 0 || format == 1) {
            throw new IOException(
                    "from position %d on it has messages of format %d, which Odradek does not keep; Apache Kafka's own tool shows them"
                            .formatted(position, format));
        }
        out.printf("Found %d invalid bytes at the end of %s%n", size - position, path.getFileName());
        problems.reportUnreadable(
                path,
                "no whole batch begins at position %d, where %d bytes are left".formatted(position, size - position));
    }
}
