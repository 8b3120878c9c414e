package io.odradek.it.history;

import java.util.Map;

/**
 * A partition that a transactional read-process-write job copies to another: each record once, in order.
 *
 * @param origins the source offset of each written record, by its {@link RecordId}
 */
public record PartitionCopy(Partition from, Partition to, Map<Long, Long> origins) {
    public PartitionCopy {
        origins = Map.copyOf(origins);
    }
}
