package io.odradek.common.undelete;

import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.function.ToLongFunction;

/**
 * One entry in the listing of deleted topics.
 *
 * @param deletedMs epoch milliseconds, like {@code expiresMs}
 * @param bytes the size of all retained replicas, as far as brokers have reported it
 * @param lostPartitions how many partitions have no complete replica left
 * @param offlinePartitions how many have complete replicas only on brokers that are down
 */
public record DeletedTopicSummary(
        String name,
        UUID id,
        int partitions,
        long deletedMs,
        long expiresMs,
        long bytes,
        int lostPartitions,
        int offlinePartitions) {

    public DeletedTopicAddress address() {
        return new DeletedTopicAddress(name, id);
    }

    /** Whether and how completely it can be restored, in a few words. */
    public String status() {
        if (lostPartitions == partitions) {
            return "no data left";
        }
        if (lostPartitions > 0) {
            return "%d of %d partitions lost".formatted(lostPartitions, partitions);
        }
        return offlinePartitions == 0
                ? "restorable"
                : "restorable; %d of %d partitions only on offline brokers".formatted(offlinePartitions, partitions);
    }

    /** The value of its config in the listing. */
    public String encode() {
        return "partitions=" + partitions + ",deleted.ms=" + deletedMs + ",expires.ms=" + expiresMs + ",bytes=" + bytes
                + ",lost.partitions=" + lostPartitions + ",offline.partitions=" + offlinePartitions;
    }

    /** Reads what {@link #encode} wrote. Fields that a later release adds are skipped. */
    public static DeletedTopicSummary decode(DeletedTopicAddress address, String value) {
        Map<String, String> fields = new HashMap<>();
        for (String field : value.split(",", -1)) {
            String[] parts = field.split("=", 2);
            fields.put(parts[0], parts[parts.length - 1]);
        }
        ToLongFunction<String> number = key -> Long.parseLong(fields.getOrDefault(key, "0"));
        return new DeletedTopicSummary(
                address.name(),
                address.id(),
                (int) number.applyAsLong("partitions"),
                number.applyAsLong("deleted.ms"),
                number.applyAsLong("expires.ms"),
                number.applyAsLong("bytes"),
                (int) number.applyAsLong("lost.partitions"),
                (int) number.applyAsLong("offline.partitions"));
    }
}
