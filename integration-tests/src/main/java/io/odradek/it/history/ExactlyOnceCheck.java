package io.odradek.it.history;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Checks exactly-once processing: the output of a transactional read-process-write has one copy of each input record,
 * in order.
 */
final class ExactlyOnceCheck implements AnomalyCheck {
    @Override
    public List<Anomaly> find(History history, Observations observations) {
        var found = new ArrayList<Anomaly>();
        for (PartitionCopy partitionCopy : history.copies()) {
            ReaderEvent.Poll from = history.last().get(partitionCopy.from());
            ReaderEvent.Poll to = history.last().get(partitionCopy.to());
            if (from != null && to != null) {
                compare(partitionCopy, from.offsets(), to, found);
            }
        }
        return found;
    }

    private static void compare(
            PartitionCopy partitionCopy, long[] originals, ReaderEvent.Poll to, List<Anomaly> found) {
        int next = 0;
        for (int i = 0; i < to.values().length; i++) {
            Long origin = partitionCopy.origins().get(to.values()[i]);
            if (origin == null) {
                continue; // No client wrote this record, which {@link PhantomCheck} reports.
            }
            if (next == originals.length || originals[next] != origin) {
                String expected = next == originals.length ? "nothing" : "a copy of offset " + originals[next];
                found.add(new Anomaly(
                        Anomaly.Kind.WRONG_COPY,
                        partitionCopy.to(),
                        "a copy of offset %d of %s, where %s was expected"
                                .formatted(origin, partitionCopy.from(), expected),
                        List.of(new Observation(
                                "read at the end",
                                to.values()[i],
                                partitionCopy.to(),
                                to.offsets()[i],
                                to.atNanos()))));
            }
            int at = Arrays.binarySearch(originals, origin);
            next = Math.max(next, at + 1);
        }
        if (next < originals.length) {
            found.add(new Anomaly(
                    Anomaly.Kind.WRONG_COPY,
                    partitionCopy.to(),
                    "%d records of %s from offset %d on were not copied"
                            .formatted(originals.length - next, partitionCopy.from(), originals[next]),
                    List.of()));
        }
    }
}
