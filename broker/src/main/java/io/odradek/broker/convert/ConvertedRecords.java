package io.odradek.broker.convert;

import io.odradek.broker.net.OutboundRecords;
import java.nio.ByteBuffer;
import java.util.function.IntPredicate;

/** Converted records on their way out; charged until the socket has taken them. */
@SuppressWarnings("ByteBufferBackingArray") // What counts is the whole array behind it.
public final class ConvertedRecords implements OutboundRecords {
    private final ByteBuffer records;
    private final ConversionExecutor conversions;
    private boolean released;

    /**
     * @param records in an array of their own, of which {@link #chargeOf} was charged
     */
    public ConvertedRecords(ByteBuffer records, ConversionExecutor conversions) {
        this.records = records;
        this.conversions = conversions;
    }

    /** What holding {@code records} costs. */
    public static int chargeOf(ByteBuffer records) {
        return records.array().length;
    }

    @Override
    public int sizeInBytes() {
        return records.remaining();
    }

    @Override
    public void copyTo(ByteBuffer target) {
        target.put(records.duplicate());
        drop();
    }

    /** Not as a buffer: Netty would make a copy of it, which nobody counts. */
    @Override
    public Object toMessage(IntPredicate reserveCopy) {
        released = true;
        return new HeapFileRegion(records, () -> conversions.release(chargeOf(records)));
    }

    @Override
    public void drop() {
        if (!released) {
            released = true;
            conversions.release(chargeOf(records));
        }
    }
}
