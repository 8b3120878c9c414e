package io.odradek.it.history;

import java.util.ArrayList;
import java.util.List;

/** Checks that a producer's acknowledged offsets increase in send order within a partition. */
final class SendOrderCheck implements AnomalyCheck {
    @Override
    public List<Anomaly> find(History history, Observations observations) {
        var found = new ArrayList<Anomaly>();
        for (WriterHistory writer : history.writers()) {
            int before = -1;
            for (int i = 0; i < writer.count(); i++) {
                if (writer.offset(i) < 0) {
                    continue;
                }
                if (before >= 0 && writer.offset(i) <= writer.offset(before)) {
                    found.add(new Anomaly(
                            Anomaly.Kind.NON_MONOTONIC_SEND,
                            writer.partition(),
                            "acknowledged offsets do not increase",
                            List.of(acknowledgement(writer, before), acknowledgement(writer, i))));
                } else {
                    before = i;
                }
            }
        }
        return found;
    }

    private static Observation acknowledgement(WriterHistory writer, int sequence) {
        return new Observation(
                "acknowledged to its producer",
                RecordId.of(writer.id(), sequence),
                writer.partition(),
                writer.offset(sequence),
                writer.responseNanos(sequence));
    }
}
