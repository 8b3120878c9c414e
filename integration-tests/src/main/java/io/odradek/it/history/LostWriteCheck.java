package io.odradek.it.history;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds records that were acknowledged or read but are missing from the final read: "lost" if the log continues past
 * their offset, and "unseen" if it ends before. For transactions see {@link TornTransactionCheck}.
 */
final class LostWriteCheck implements AnomalyCheck {
    @Override
    public List<Anomaly> find(History history, Observations observations) {
        var found = new ArrayList<Anomaly>();
        for (Partition partition : history.partitions()) {
            ReaderEvent.Poll last = history.last().get(partition);
            if (last == null) {
                continue;
            }
            Set<Long> present = new HashSet<>();
            for (long value : last.values()) {
                present.add(value);
            }
            int count = last.offsets().length;
            long end = count == 0 ? 0 : last.offsets()[count - 1] + 1;
            Set<Long> missing = new HashSet<>();
            for (long offset = 0; offset < observations.end(partition); offset++) {
                long value = observations.value(partition, offset);
                if (history.isWritten(value)
                        && !IsolationCheck.isTransactional(history, value)
                        && !present.contains(value)
                        && missing.add(value)) {
                    found.add(missing(observations.at(partition, offset), end));
                }
            }
            for (WriterHistory writer : history.writers()) {
                boolean transactional = writer.count() > 0 && writer.transaction(0) != Transaction.NONE;
                if (writer.partition().equals(partition) && !transactional) {
                    withoutOffset(writer, present, end, found);
                }
            }
        }
        return found;
    }

    private static void withoutOffset(WriterHistory writer, Set<Long> present, long end, List<Anomaly> found) {
        for (int i = 0; i < writer.count(); i++) {
            long recordId = RecordId.of(writer.id(), i);
            if (writer.isAcknowledged(i) && writer.offset(i) < 0 && !present.contains(recordId)) {
                found.add(missing(
                        new Observation(
                                "acknowledged without an offset",
                                recordId,
                                writer.partition(),
                                -1,
                                writer.responseNanos(i)),
                        end));
            }
        }
    }

    private static Anomaly missing(Observation seen, long end) {
        return seen.offset() < end
                ? new Anomaly(
                        Anomaly.Kind.LOST_WRITE,
                        seen.partition(),
                        "missing from the final read, although the log continues to offset " + end,
                        List.of(seen))
                : new Anomaly(
                        Anomaly.Kind.UNSEEN,
                        seen.partition(),
                        "the log ends at offset " + end + ", before this record",
                        List.of(seen));
    }
}
