package io.odradek.it.history;

import java.util.ArrayList;
import java.util.List;

/** Finds records that no client sent, or that were sent to another partition. */
final class PhantomCheck implements AnomalyCheck {
    @Override
    public List<Anomaly> find(History history, Observations observations) {
        var found = new ArrayList<Anomaly>();
        for (Partition partition : observations.partitions()) {
            for (long offset = 0; offset < observations.end(partition); offset++) {
                long value = observations.value(partition, offset);
                if (value == Observations.NOTHING) {
                    continue;
                }
                String description;
                if (value == RecordId.CORRUPT) {
                    description = "its bytes match no record that was sent";
                } else if (!history.isWritten(value)) {
                    description = "no client sent it";
                } else if (!history.writer(value).partition().equals(partition)) {
                    description = "sent to " + history.writer(value).partition();
                } else {
                    continue;
                }
                found.add(new Anomaly(
                        Anomaly.Kind.PHANTOM, partition, description, List.of(observations.at(partition, offset))));
            }
        }
        return found;
    }
}
