package io.odradek.it.oracle;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * Compares what was acknowledged with what was read. Every acknowledged record must be read exactly once, at its
 * acknowledged offset; a rejected record never; and one with an unknown outcome at most once. Sequence numbers must
 * increase within each partition.
 *
 * @param violations descriptions of the first few violations in each partition; empty if there are none
 */
public record Verdict(long acknowledged, long refused, long unknown, long read, List<String> violations) {
    private static final int SHOWN_PER_PARTITION = 10;

    public static Verdict of(List<ProduceResults> results, List<List<ConsumerRecord<byte[], byte[]>>> read) {
        var violations = new ArrayList<String>();
        long records = 0;
        for (int p = 0; p < results.size(); p++) {
            records += read.get(p).size();
            var found = new ArrayList<String>();
            compare(p, results.get(p), read.get(p), found);
            violations.addAll(found.subList(0, Math.min(found.size(), SHOWN_PER_PARTITION)));
            if (found.size() > SHOWN_PER_PARTITION) {
                violations.add("partition " + p + ": ... " + found.size() + " violations in total");
            }
        }
        return new Verdict(
                results.stream().mapToLong(ProduceResults::acknowledged).sum(),
                results.stream().mapToLong(ProduceResults::rejected).sum(),
                results.stream().mapToLong(ProduceResults::unknown).sum(),
                records,
                List.copyOf(violations));
    }

    private static void compare(
            int partition, ProduceResults results, List<ConsumerRecord<byte[], byte[]>> read, List<String> violations) {
        var seen = new BitSet();
        int previous = -1;
        for (ConsumerRecord<byte[], byte[]> record : read) {
            int number = NumberedRecord.number(record.value());
            String prefix = "partition " + partition + ", offset " + record.offset() + ": record " + number;
            if (NumberedRecord.partition(record.value()) != partition) {
                violations.add(prefix + " belongs to another partition");
            }
            if (seen.get(number)) {
                violations.add(prefix + " is read a second time");
            } else if (number < previous) {
                violations.add(prefix + " comes after record " + previous);
            }
            if (results.isRejected(number)) {
                violations.add(prefix + " was rejected but is in the log");
            }
            if (results.offset(number) >= 0 && results.offset(number) != record.offset()) {
                violations.add(prefix + " was acknowledged at offset " + results.offset(number));
            }
            seen.set(number);
            previous = number;
        }
        for (int number = 0; number < results.sent(); number++) {
            if (results.isAcknowledged(number) && !seen.get(number)) {
                violations.add("partition "
                        + partition
                        + ": record "
                        + number
                        + " was acknowledged at"
                        + " offset "
                        + results.offset(number)
                        + " and is lost");
            }
        }
    }

    public boolean clean() {
        return violations.isEmpty();
    }

    @Override
    public String toString() {
        String counts =
                "acknowledged %d, rejected %d, unknown %d, read %d: ".formatted(acknowledged, refused, unknown, read);
        return counts + (clean() ? "no violations" : "VIOLATIONS\n  " + String.join("\n  ", violations));
    }
}
