package io.odradek.broker.convert;

import io.odradek.broker.net.MemoryRegion;
import io.odradek.broker.net.OutboundRecords;
import java.nio.ByteBuffer;
import java.util.function.IntPredicate;

/** Down-converted records in a fetch response. Their memory stays charged until they are written to the socket. */
@SuppressWarnings("ByteBufferBackingArray") // The whole backing array is charged.
public final class ConvertedRecords implements OutboundRecords {
    private final ByteBuffer records;
    private final ConversionExecutor conversions;
    private boolean released;

    /**
     * @param records backed by their own array, for which {@link #chargeOf} was charged
     */
    public ConvertedRecords(ByteBuffer records, ConversionExecutor conversions) {
        this.records = records;
        this.conversions = conversions;
    }

    /** The memory that {@code records} occupy. */
    public static int chargeOf(ByteBuffer records) {
        return records.array().length;
    }

    @Override
    public int sizeInBytes() {
        return records.remaining();
    }

    @Override
    public int heldBytes() {
        return chargeOf(records);
    }

    @Override
    public void copyTo(ByteBuffer target) {
        target.put(records.duplicate());
        drop();
    }

    /** Returns a region, because Netty would copy a heap buffer into direct memory that is not accounted for. */
    @Override
    public Object toMessage(IntPredicate reserveCopy) {
        released = true;
        ByteBuffer bytes = records.slice();
        return new MemoryRegion(() -> bytes, bytes.limit(), 64 << 10, () -> conversions.release(chargeOf(records)));
    }

    @Override
    public void drop() {
        if (!released) {
            released = true;
            conversions.release(chargeOf(records));
        }
    }
}
