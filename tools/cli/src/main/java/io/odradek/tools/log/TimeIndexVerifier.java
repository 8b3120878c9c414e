package io.odradek.tools.log;

import io.odradek.log.segment.HeaderScan;
import io.odradek.log.segment.IndexEntries.Time;
import java.io.IOException;
import java.nio.file.Path;

/** Verifies the entries of a time index, in order, against the log segment. Not thread-safe. */
final class TimeIndexVerifier {
    private final SegmentFile log;
    private final DumpProblems problems;
    private final Path file;
    private HeaderScan scan;
    private long previous = Long.MIN_VALUE;
    private long previousOffset = -1;

    TimeIndexVerifier(SegmentFile log, DumpProblems problems, Path file) throws IOException {
        this.log = log;
        this.problems = problems;
        this.file = file;
        this.scan = log.headers(0, log.size());
    }

    /** Scans the segment only once, as long as the entries' offsets increase. */
    void next(Time entry) throws IOException {
        if (entry.timestamp() < previous) {
            problems.add(
                    DumpProblems.Kind.TIME_ORDER,
                    file,
                    "Index timestamp: %d, Previously indexed timestamp: %d".formatted(entry.timestamp(), previous));
        }
        if (entry.offset() <= previousOffset) {
            scan = log.headers(0, log.size());
        }
        previous = entry.timestamp();
        previousOffset = entry.offset();
        boolean found = false;
        while (!found && scan.next()) {
            found = scan.header().lastOffset() >= entry.offset();
        }
        if (!found) {
            problems.reportUnreadable(
                    file, "offset %d is not in the log, or follows a corrupt batch".formatted(entry.offset()));
        } else if (scan.header().maxTimestamp() != entry.timestamp()) {
            problems.add(
                    DumpProblems.Kind.TIME,
                    file,
                    "Index timestamp: %d, log timestamp: %d"
                            .formatted(entry.timestamp(), scan.header().maxTimestamp()));
        }
    }
}
