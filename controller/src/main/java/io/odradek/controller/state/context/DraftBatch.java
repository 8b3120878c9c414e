package io.odradek.controller.state.context;

import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ImageBuilder;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import java.util.ArrayList;
import java.util.List;

/**
 * A metadata batch under construction, with its resulting image, so that later items of a request see the effects of
 * earlier ones. Confined to its decision.
 */
public final class DraftBatch {
    private final ImageBuilder builder;
    private final List<MetadataRecord> records = new ArrayList<>();
    private final ClusterImage base;
    private long bytes;

    public DraftBatch(ClusterImage base) {
        this.base = base;
        this.builder = new ImageBuilder(base);
    }

    public void add(MetadataRecord record) {
        builder.replay(record);
        records.add(record);
        bytes += record.getSerializedSize();
    }

    public long bytes() {
        return bytes;
    }

    public void addAll(List<MetadataRecord> more) {
        more.forEach(this::add);
    }

    public ClusterImage image() {
        return builder.build(base.offset(), base.epoch());
    }

    public List<MetadataRecord> records() {
        return records;
    }
}
