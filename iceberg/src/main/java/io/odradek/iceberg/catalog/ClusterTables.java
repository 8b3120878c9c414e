package io.odradek.iceberg.catalog;

import io.odradek.wire.message.AlterTableRequest;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The cluster's records of tables. Thread-safe. Its methods block, and throw the exceptions of Kafka's clients. */
public interface ClusterTables {
    /**
     * As of the active controller's latest change.
     *
     * @param topic empty for all
     */
    List<TableSpec> describe(String topic);

    void alter(AlterTableRequest request);

    /** By partition. */
    Map<Integer, Long> logStartOffsets(String topic, Collection<Integer> partitions);

    /** The same table as it is now; empty if it was deleted, created again or taken over. */
    default Optional<TableSpec> current(TableSpec table) {
        return describe(table.topic()).stream().filter(table::isSameTable).findFirst();
    }

    /** @throws TableChangedException unless workers should still write the table */
    default TableSpec requireActive(TableSpec table) {
        return current(table)
                .filter(found -> found.described().active())
                .orElseThrow(() -> new TableChangedException("it was deleted, switched off or taken over"));
    }
}
