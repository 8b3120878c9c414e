package io.odradek.benchmarks.settings;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.CRC32C;

/** The number and the checksum of each partition's records, in their order. */
final class RecordDigest {
    private final Map<Integer, CRC32C> partitions = new TreeMap<>();
    private int count;

    void add(int partition, String key, String value) {
        partitions
                .computeIfAbsent(partition, _ -> new CRC32C())
                .update((key + ":" + value).getBytes(StandardCharsets.UTF_8));
        count++;
    }

    int count() {
        return count;
    }

    @Override
    public String toString() {
        return count + " records "
                + partitions.values().stream()
                        .map(crc -> Long.toHexString(crc.getValue()))
                        .toList();
    }
}
