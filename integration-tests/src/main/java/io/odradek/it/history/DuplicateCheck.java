package io.odradek.it.history;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds records that appear at two offsets, except for duplicates that the producer itself caused. */
final class DuplicateCheck implements AnomalyCheck {
    @Override
    public List<Anomaly> find(History history, Observations observations) {
        return all(history, observations).stream()
                .filter(a -> !ProducerEpochBump.explainsDuplicate(
                        history, a.records().getLast().value()))
                .toList();
    }

    /** All duplicates, including those that the producer caused. */
    static List<Anomaly> all(History history, Observations observations) {
        var found = new ArrayList<Anomaly>();
        for (Partition partition : history.partitions()) {
            Map<Long, Long> offsets = new HashMap<>();
            for (long offset = 0; offset < observations.end(partition); offset++) {
                long value = observations.value(partition, offset);
                if (value < 0) {
                    continue;
                }
                Long other = offsets.putIfAbsent(value, offset);
                if (other != null) {
                    found.add(new Anomaly(
                            Anomaly.Kind.DUPLICATE,
                            partition,
                            "one record at two offsets",
                            List.of(observations.at(partition, other), observations.at(partition, offset))));
                }
            }
        }
        return found;
    }
}
