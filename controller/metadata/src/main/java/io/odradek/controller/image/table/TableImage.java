package io.odradek.controller.image.table;

import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.control.metadatalog.TableEntry;
import io.odradek.wire.control.tables.TableRecord;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;

/**
 * The Iceberg tables that workers have registered, and their encoding in the metadata log; see tables.proto. Immutable.
 *
 * @param byName with the namespace
 */
public record TableImage(PMap<String, TableRecord> byName) {
    public static final TableImage EMPTY = new TableImage(HashTreePMap.empty());

    /** @param table null removes it */
    public static MetadataRecord record(String name, @Nullable TableRecord table) {
        var entry = TableEntry.newBuilder().setName(name);
        return MetadataRecord.newBuilder()
                .setTable(table == null ? entry : entry.setValue(table))
                .build();
    }

    /** An entry of {@link #snapshot}, as a cluster that is restored from a backup must have it. */
    public static MetadataRecord restored(TableEntry entry) {
        return record(
                entry.getName(),
                entry.getValue().toBuilder().setRestored(true).clearProblem().build());
    }

    public TableImage replay(TableEntry entry) {
        return new TableImage(
                entry.hasValue() ? byName.plus(entry.getName(), entry.getValue()) : byName.minus(entry.getName()));
    }

    public List<MetadataRecord> snapshot() {
        return new TreeMap<>(byName)
                .entrySet().stream()
                        .map(table -> record(table.getKey(), table.getValue()))
                        .toList();
    }
}
