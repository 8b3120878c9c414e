package io.odradek.sim.check;

import io.odradek.sim.client.RecordId;
import io.odradek.sim.client.ShareEvent;
import io.odradek.sim.client.SimPartition;
import java.util.HashMap;
import java.util.Map;

/** Checks that an offset, once read, always returns the same record to every reader. */
public final class ReadsAgree implements ClusterChecker {
    private record Place(SimPartition at, long offset) {}

    private final Map<Place, RecordId> seen = new HashMap<>();

    @Override
    public void onShareEvent(ShareEvent event) {
        if (event instanceof ShareEvent.Delivered one) {
            read(one.position().at(), one.position().offset(), one.record());
        }
    }

    @Override
    public void read(SimPartition at, long offset, RecordId record) {
        RecordId before = seen.putIfAbsent(new Place(at, offset), record);
        if (before != null && !before.equals(record)) {
            throw new Violation(
                    ReadsAgree.class,
                    "offset %d of %s was read as %s, and then as %s".formatted(offset, at, before, record));
        }
    }
}
