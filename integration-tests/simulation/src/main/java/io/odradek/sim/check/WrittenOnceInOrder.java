package io.odradek.sim.check;

import io.odradek.sim.client.RecordId;
import io.odradek.sim.client.SimPartition;
import java.util.HashMap;
import java.util.Map;

/** Checks that an idempotent producer's records are in the log exactly once, in order and without gaps. */
public final class WrittenOnceInOrder implements ClusterChecker {
    private record Writer(SimPartition at, int writer) {}

    private record Last(long number, long offset) {}

    private final Map<Writer, Last> last = new HashMap<>();

    @Override
    public void read(SimPartition at, long offset, RecordId record) {
        Writer writer = new Writer(at, record.writer());
        Last before = last.getOrDefault(writer, new Last(-1, -1));
        if (offset <= before.offset) {
            return;
        }
        if (record.number() != before.number + 1) {
            throw new Violation(
                    WrittenOnceInOrder.class,
                    "record %s of %s at offset %d is out of sequence: it follows number %d at offset %d"
                            .formatted(record, at, offset, before.number, before.offset));
        }
        last.put(writer, new Last(record.number(), offset));
    }

    @Override
    public void unexpected(String client, String message) {
        throw new Violation(WrittenOnceInOrder.class, client + ": " + message);
    }
}
