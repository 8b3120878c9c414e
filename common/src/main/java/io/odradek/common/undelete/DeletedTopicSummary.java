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
 * @param lostPartitions how many partitions have neither a complete replica left, nor all their records in the bucket
 * @param offlinePartitions how many would have no leader until a broker that is down returns
 * @param remoteBytes what the bucket has of the partitions without a complete replica
 */
public record DeletedTopicSummary(
        String name,
        UUID id,
        int partitions,
        long deletedMs,
        long expiresMs,
        long bytes,
        int lostPartitions,
        int offlinePartitions,
        long remoteBytes) {

    public DeletedTopicAddress address() {
        return new DeletedTopicAddress(name, id);
    }

    public boolean hasData() {
        return lostPartitions < partitions || remoteBytes > 0;
    }

    /** Whether and how completely it can be restored, in a few words. */
    public String status() {
        if (!hasData()) {
            return "no data left";
        }
        if (lostPartitions > 0) {
            return remoteBytes == 0
                    ? "%d of %d partitions lost".formatted(lostPartitions, partitions)
                    : "%d of %d partitions incomplete; the bucket has %d bytes"
                            .formatted(lostPartitions, partitions, remoteBytes);
        }
        if (remoteBytes > 0) {
            return "restorable; %d bytes only in the bucket".formatted(remoteBytes);
        }
        return offlinePartitions == 0
                ? "restorable"
                : "restorable; %d of %d partitions only on offline brokers".formatted(offlinePartitions, partitions);
    }

    /** The value of its config in the listing. */
    public String encode() {
        return "partitions=" + partitions + ",deleted.ms=" + deletedMs + ",expires.ms=" + expiresMs + ",bytes=" + bytes
                + ",lost.partitions=" + lostPartitions + ",offline.partitions=" + offlinePartitions + ",remote.bytes="
                + remoteBytes;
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
                (int) number.applyAsLong("offline.partitions"),
                number.applyAsLong("remote.bytes"));
    }
}
