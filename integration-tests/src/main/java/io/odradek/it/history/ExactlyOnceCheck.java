package io.odradek.it.history;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** What was read, processed and written in transactions is there once for each original, in order. */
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

    private static void compare(PartitionCopy partitionCopy, long[] originals, ReaderEvent.Poll to, List<Anomaly> found) {
        int next = 0;
        for (int i = 0; i < to.values().length; i++) {
            Long origin = partitionCopy.origins().get(to.values()[i]);
            if (origin == null) {
                continue; // Nobody wrote it, as another check says.
            }
            if (next == originals.length || originals[next] != origin) {
                String expected = next == originals.length ? "nothing" : "that of offset " + originals[next];
                found.add(new Anomaly(
                        Anomaly.Kind.WRONG_COPY,
                        partitionCopy.to(),
                        "a copy of offset %d of %s, where %s was due".formatted(origin, partitionCopy.from(), expected),
                        List.of(new Observation(
                                "read at the end", to.values()[i], partitionCopy.to(), to.offsets()[i], to.atNanos()))));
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
