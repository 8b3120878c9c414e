package io.odradek.controller.state;

import io.odradek.wire.control.metadata.MetadataRecord;
import java.util.ArrayList;
import java.util.List;

/**
 * Collects the records of one size-limited metadata batch, for a command that may need several. Confined to its
 * decision.
 */
final class MetadataBatchBuilder {
    private final List<MetadataRecord> records = new ArrayList<>();
    private final int bytesMax;
    private int bytes;

    MetadataBatchBuilder(CommandContext context) {
        this.bytesMax = context.settings().batchBytes();
    }

    void add(MetadataRecord record) {
        records.add(record);
        bytes += record.getSerializedSize();
    }

    /** Whether further records belong in the next batch. */
    boolean full() {
        return bytes >= bytesMax;
    }

    List<MetadataRecord> records() {
        return records;
    }
}
