package io.odradek.controller.image.table;

import com.google.protobuf.InvalidProtocolBufferException;
import io.odradek.wire.control.metadata.ConfigRecord;
import io.odradek.wire.control.metadata.MetadataRecord;
import io.odradek.wire.control.tables.TableRecord;
import java.util.Base64;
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

    private static final int BROKER_RESOURCE = 4;
    private static final String RESOURCE = "iceberg/tables";

    public static boolean isTable(ConfigRecord record) {
        return record.getResourceType() == BROKER_RESOURCE
                && record.getResourceName().equals(RESOURCE);
    }

    /** @param table null removes it */
    public static MetadataRecord record(String name, @Nullable TableRecord table) {
        ConfigRecord.Builder config = ConfigRecord.newBuilder()
                .setResourceType(BROKER_RESOURCE)
                .setResourceName(RESOURCE)
                .setKey(name);
        if (table != null) {
            config.setValue(Base64.getEncoder().encodeToString(table.toByteArray()));
        }
        return MetadataRecord.newBuilder().setConfig(config).build();
    }

    /** A record of {@link #snapshot}, as a cluster that is restored from a backup must have it. */
    public static MetadataRecord restored(ConfigRecord record) {
        return record(
                record.getKey(),
                parse(record).toBuilder().setRestored(true).clearProblem().build());
    }

    /** @throws IllegalStateException if the record is malformed */
    public TableImage replay(ConfigRecord record) {
        return new TableImage(
                record.hasValue() ? byName.plus(record.getKey(), parse(record)) : byName.minus(record.getKey()));
    }

    private static TableRecord parse(ConfigRecord record) {
        try {
            return TableRecord.parseFrom(Base64.getDecoder().decode(record.getValue()));
        } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
            throw new IllegalStateException("the metadata log has a malformed record for table " + record.getKey(), e);
        }
    }

    public List<MetadataRecord> snapshot() {
        return new TreeMap<>(byName)
                .entrySet().stream()
                        .map(table -> record(table.getKey(), table.getValue()))
                        .toList();
    }
}
