package io.odradek.sim.mixed;

import io.odradek.broker.replica.partition.PartitionAccess;
import io.odradek.log.batch.LogRecord;
import io.odradek.log.partition.LogSlice;
import io.odradek.log.partition.PartitionLog;
import io.odradek.sim.mixed.model.FetchedRecords;
import io.odradek.sim.mixed.model.MixedCheckers;
import io.odradek.sim.mixed.model.RoundTrip;
import io.odradek.wire.message.FetchResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Reads a replica's log at both isolation levels, as consumers would if that replica became the leader. */
final class ReplicaScan {
    private static final int READ_BYTES = 1 << 20;

    private ReplicaScan() {}

    static void check(int broker, PartitionAccess replica, MixedCheckers checkers, long nowMs) {
        RoundTrip trip = new RoundTrip("a replica scan", broker, nowMs, nowMs);
        checkers.logStarts().startsAtOrAfter(replica.key(), replica.log().logStartOffset(), nowMs);
        try {
            for (boolean readCommitted : List.of(false, true)) {
                checkers.visibility().scanned(replica.key(), read(replica.log(), readCommitted), readCommitted, trip);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static FetchedRecords read(PartitionLog log, boolean readCommitted) throws IOException {
        List<LogRecord> records = new ArrayList<>();
        long end = log.logEndOffset();
        long offset = log.logStartOffset();
        while (offset < end && log.read(offset, READ_BYTES, end, true) instanceof LogSlice slice) {
            try (slice) {
                ByteBuffer bytes = ByteBuffer.allocate(slice.sizeInBytes());
                slice.copyTo(bytes);
                var aborted = log.aborted(offset, slice.nextOffset()).stream()
                        .map(transaction -> new FetchResponse.AbortedTransaction(
                                transaction.producerId(), transaction.firstOffset()))
                        .toList();
                records.addAll(FetchedRecords.decodeBatches(bytes.flip(), offset, readCommitted ? aborted : List.of())
                        .records());
                offset = slice.nextOffset();
            }
        }
        return new FetchedRecords(log.logStartOffset(), end, records);
    }
}
