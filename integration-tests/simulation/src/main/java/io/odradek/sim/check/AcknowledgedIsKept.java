package io.odradek.sim.check;

import io.odradek.sim.client.RecordId;
import io.odradek.sim.client.SimPartition;
import io.odradek.sim.node.SimHost;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Checks that no acknowledged record is lost: the final read finds each at its acknowledged offset. */
public final class AcknowledgedIsKept implements ClusterChecker {
    private final Map<SimPartition, Map<RecordId, Long>> acknowledgedOffsets = new HashMap<>();
    private final Map<SimPartition, Map<RecordId, Long>> readOffsets = new HashMap<>();
    private long acknowledged;

    /** The number of acknowledged records. */
    public long acknowledged() {
        return acknowledged;
    }

    @Override
    public void acknowledged(SimPartition at, RecordId first, int count, long offset) {
        acknowledged += count;
        Map<RecordId, Long> ofPartition = acknowledgedOffsets.computeIfAbsent(at, _ -> new HashMap<>());
        for (int i = 0; i < count; i++) {
            ofPartition.put(new RecordId(first.writer(), first.number() + i), offset < 0 ? -1 : offset + i);
        }
    }

    @Override
    public void read(SimPartition at, long offset, RecordId record) {
        readOffsets.computeIfAbsent(at, _ -> new HashMap<>()).put(record, offset);
    }

    @Override
    public void finished(List<SimHost> hosts) {
        acknowledgedOffsets.forEach((at, records) -> records.forEach((record, offset) -> {
            Long readOffset = readOffsets.getOrDefault(at, Map.of()).get(record);
            if (readOffset == null) {
                throw new Violation(
                        AcknowledgedIsKept.class,
                        "record %s of %s was acknowledged at offset %d and is lost; that offset now has %s"
                                .formatted(record, at, offset, recordAt(at, offset)));
            }
            if (offset >= 0 && readOffset != (long) offset) {
                throw new Violation(
                        AcknowledgedIsKept.class,
                        "record %s of %s was acknowledged at offset %d but was read at offset %d"
                                .formatted(record, at, offset, readOffset));
            }
        }));
    }

    private RecordId recordAt(SimPartition at, long offset) {
        return readOffsets.getOrDefault(at, Map.of()).entrySet().stream()
                .filter(read -> read.getValue() == offset)
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(new RecordId(-1, -1));
    }
}
