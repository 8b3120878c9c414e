package io.odradek.it.history;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds records of one producer whose offsets are not in send order. */
final class ReorderingCheck implements AnomalyCheck {
    @Override
    public List<Anomaly> find(History history, Observations observations) {
        var found = new ArrayList<Anomaly>();
        for (Partition partition : history.partitions()) {
            Map<Integer, Observation> latest = new HashMap<>();
            for (long offset = 0; offset < observations.end(partition); offset++) {
                long value = observations.value(partition, offset);
                if (value < 0) {
                    continue;
                }
                Observation current = observations.at(partition, offset);
                Observation before = latest.get(RecordId.writer(value));
                if (before != null && RecordId.sequence(before.value()) > RecordId.sequence(value)) {
                    if (ProducerEpochBump.explainsDuplicate(history, value)) {
                        continue;
                    }
                    found.add(new Anomaly(
                            Anomaly.Kind.REORDERED, partition, "sent in the opposite order", List.of(before, current)));
                } else {
                    latest.put(RecordId.writer(value), current);
                }
            }
        }
        return found;
    }
}
