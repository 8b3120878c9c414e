package io.odradek.log.remote;

/**
 * A manifest's entry for one object. The object consists of {@code summary.bytes()} of record batches, the producer
 * state, and the footer.
 *
 * @param footerCrc the footer's checksum, which ties the entry to exactly this content
 */
public record ObjectEntry(String key, RangeSummary summary, int producersSize, int footerSize, int footerCrc)
        implements ManifestNode {

    /** The limit for the batches of one object. */
    public static final int MAX_DATA_BYTES = Integer.MAX_VALUE - 8;

    /** The limit for the footer, and that for the producer state. */
    public static final int MAX_SECTION_BYTES = 64 << 20;

    public ObjectEntry {
        if (summary.objectCount() != 1
                || summary.baseOffset() == summary.endOffset()
                || summary.bytes() > MAX_DATA_BYTES
                || producersSize < 0
                || producersSize > MAX_SECTION_BYTES
                || footerSize <= 0
                || footerSize > MAX_SECTION_BYTES) {
            throw new IllegalArgumentException("invalid range or size of object " + key);
        }
    }

    public long baseOffset() {
        return summary.baseOffset();
    }

    /** Exclusive. */
    public long endOffset() {
        return summary.endOffset();
    }

    public long producersPosition() {
        return summary.bytes();
    }

    public long footerPosition() {
        return producersPosition() + producersSize;
    }

    /** The size of the whole object. */
    public long size() {
        return footerPosition() + footerSize;
    }

    @Override
    public RangeSummary firstObject() {
        return summary;
    }

    @Override
    public int height() {
        return 0;
    }
}
