package io.odradek.controller.state.context;

import io.odradek.wire.control.metadatalog.MetadataRecord;
import java.util.ArrayList;
import java.util.List;

/**
 * Collects the records of one size-limited metadata batch, for a command that may need several. Confined to its
 * decision.
 */
public final class MetadataBatchBuilder {
    private final List<MetadataRecord> records = new ArrayList<>();
    private final int bytesMax;
    private int bytes;

    public MetadataBatchBuilder(CommandContext context) {
        this.bytesMax = context.settings().batchBytes();
    }

    public void add(MetadataRecord record) {
        records.add(record);
        bytes += record.getSerializedSize();
    }

    /** Whether further records belong in the next batch. */
    public boolean full() {
        return bytes >= bytesMax;
    }

    public List<MetadataRecord> records() {
        return records;
    }
}
