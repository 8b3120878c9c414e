package io.odradek.sim.mixed;

import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.log.batch.LogRecord;
import io.odradek.sim.check.LogChunk;
import io.odradek.sim.mixed.model.FetchedRecords;
import io.odradek.sim.mixed.model.RoundTrip;
import io.odradek.sim.mixed.model.VisibilityChecker;
import io.odradek.wire.message.FetchResponse;
import java.util.ArrayList;
import java.util.List;

/** Reads a replica's log or a remote log at both isolation levels, as consumers would. */
final class ReplicaScan {

    private ReplicaScan() {}

    /** @param chunks in offset order; offsets that none of them has count as skipped */
    static void check(
            PartitionKey key, long from, long to, List<LogChunk> chunks, VisibilityChecker checker, RoundTrip trip) {
        for (boolean readCommitted : List.of(false, true)) {
            checker.scanned(key, new FetchedRecords(from, to, read(chunks, readCommitted)), readCommitted, trip);
        }
    }

    private static List<LogRecord> read(List<LogChunk> chunks, boolean readCommitted) {
        List<LogRecord> records = new ArrayList<>();
        for (LogChunk chunk : chunks) {
            var aborted = chunk.aborted().stream()
                    .filter(_ -> readCommitted)
                    .map(transaction ->
                            new FetchResponse.AbortedTransaction(transaction.producerId(), transaction.firstOffset()))
                    .toList();
            FetchedRecords.decodeBatches(chunk.batches().duplicate(), chunk.from(), aborted).records().stream()
                    .filter(record -> record.offset() < chunk.next())
                    .forEach(records::add);
        }
        return records;
    }
}
