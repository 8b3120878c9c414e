package io.odradek.it.history;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Checks that every record of a committed transaction is in the final read. */
final class TornTransactionCheck implements AnomalyCheck {
    @Override
    public List<Anomaly> find(History history, Observations observations) {
        var found = new ArrayList<Anomaly>();
        for (WriterHistory writer : history.writers()) {
            ReaderEvent.Poll last = history.last().get(writer.partition());
            if (last == null || writer.count() == 0 || writer.transaction(0) == Transaction.NONE) {
                continue;
            }
            Set<Long> present = new HashSet<>();
            for (long value : last.values()) {
                present.add(value);
            }
            for (int i = 0; i < writer.count(); i++) {
                long recordId = RecordId.of(writer.id(), i);
                Transaction transaction = history.transactions().get(writer.transaction(i));
                if (transaction.outcome() == Transaction.Outcome.COMMITTED && !present.contains(recordId)) {
                    found.add(new Anomaly(
                            Anomaly.Kind.TORN_TRANSACTION,
                            writer.partition(),
                            "transaction %d was committed, but this record of it is missing"
                                    .formatted(transaction.id()),
                            List.of(new Observation(
                                    "written", recordId, writer.partition(), writer.offset(i), writer.startNanos(i)))));
                }
            }
        }
        return found;
    }
}
