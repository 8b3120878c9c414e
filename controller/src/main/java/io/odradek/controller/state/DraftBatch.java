package io.odradek.controller.state;

import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ImageBuilder;
import io.odradek.wire.control.metadata.MetadataRecord;
import java.util.ArrayList;
import java.util.List;

/**
 * A metadata batch under construction, with its resulting image, so that later items of a request see the effects of
 * earlier ones. Confined to its decision.
 */
final class DraftBatch {
    private final ImageBuilder builder;
    private final List<MetadataRecord> records = new ArrayList<>();
    private final ClusterImage base;
    private long bytes;

    DraftBatch(ClusterImage base) {
        this.base = base;
        this.builder = new ImageBuilder(base);
    }

    void add(MetadataRecord record) {
        builder.replay(record);
        records.add(record);
        bytes += record.getSerializedSize();
    }

    long bytes() {
        return bytes;
    }

    void addAll(List<MetadataRecord> more) {
        more.forEach(this::add);
    }

    ClusterImage image() {
        return builder.build(base.offset(), base.epoch());
    }

    List<MetadataRecord> records() {
        return records;
    }
}
