package io.odradek.broker.fetch;

import io.odradek.log.partition.LogSlice;
import io.odradek.wire.codec.RecordData;
import java.nio.ByteBuffer;

/**
 * A placeholder in a fetch response for batches that must be down-converted for an old client.
 *
 * @param bytesMax the client's byte limit for this partition
 * @param onCorruption called if a batch fails its CRC check
 */
record UnconvertedSlice(LogSlice slice, int bytesMax, Runnable onCorruption) implements RecordData {

    @Override
    public int sizeInBytes() {
        throw new IllegalStateException("The records have not been down-converted yet");
    }

    @Override
    public void copyTo(ByteBuffer target) {
        throw new IllegalStateException("The records have not been down-converted yet");
    }
}
