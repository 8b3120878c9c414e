package io.odradek.log.partition;

import io.odradek.log.batch.BatchFormat;
import io.odradek.log.segment.HeaderScan;
import io.odradek.log.segment.Segment;
import java.io.IOException;
import java.util.List;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Verifies a log's leader epoch history against its batches, and rebuilds it if they differ. Not thread-safe. */
record LeaderEpochVerifier(LogState parts) {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderEpochVerifier.class);

    /** Reads the batches on both sides of every epoch's start, and at both ends of the log. */
    void run() throws IOException {
        long start = Math.max(parts.offsets.logStart(), parts.epochs.verifiableFrom());
        long end = parts.segments.end();
        if (start >= end) {
            return;
        }
        var probes = new TreeSet<>(List.of(start, end - 1));
        for (EpochHistory.Entry entry : parts.epochs.entries()) {
            probes.add(entry.startOffset() - 1);
            probes.add(entry.startOffset());
        }
        for (long offset : probes.subSet(start, end)) {
            Segment segment = segment(parts.segments.floor(offset));
            HeaderScan headers = segment.headersFrom(segment.positionOf(offset));
            if (!headers.next() || headers.header().leaderEpoch() == BatchFormat.NO_LEADER_EPOCH) {
                continue;
            }
            int expected =
                    parts.epochs.epochAt(Math.max(offset, headers.header().baseOffset()));
            int found = headers.header().leaderEpoch();
            if (expected != found) {
                if (expected >= 0) {
                    // No checksum can show which of the two is wrong.
                    parts.integrity.corrupt("offset %d has leader epoch %d, but %d in leader-epoch-checkpoint"
                            .formatted(offset, found, expected));
                }
                rebuild();
                return;
            }
        }
    }

    private void rebuild() throws IOException {
        LOG.warn("Rebuilding leader-epoch-checkpoint of {} from the batches", parts.directory);
        parts.epochs.clear();
        for (int i = 0; i < parts.segments.count(); i++) {
            HeaderScan headers = segment(i).headersFrom(0);
            while (headers.next()) {
                parts.epochs.assign(
                        headers.header().leaderEpoch(), headers.header().baseOffset());
            }
            segment(i).closeHandles();
        }
        parts.epochs.startAt(parts.offsets.logStart());
    }

    private Segment segment(int i) throws IOException {
        return parts.segments.get(i, parts.config.indexIntervalBytes());
    }
}
