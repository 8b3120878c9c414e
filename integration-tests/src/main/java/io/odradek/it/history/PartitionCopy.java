package io.odradek.it.history;

import java.util.Map;

/**
 * What a program that reads, processes and writes in transactions makes of one partition: a copy of
 * each record, once, in order.
 *
 * @param origins of each record written the offset it was read at, by its {@link RecordId}
 */
public record PartitionCopy(Partition from, Partition to, Map<Long, Long> origins) {
    public PartitionCopy {
        origins = Map.copyOf(origins);
    }
}
