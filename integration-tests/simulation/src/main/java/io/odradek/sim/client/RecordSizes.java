package io.odradek.sim.client;

import java.nio.ByteBuffer;
import java.util.SplittableRandom;

/**
 * Pads the values of some batches, up to 1 MB per batch. They come in bursts of similar sizes, which fill a broker's
 * buffers although a run writes only a few MB. All producers of a run share one instance.
 */
public final class RecordSizes {
    public static final int BATCH_BYTES_MAX = 1_000_000;

    private static final int[] SIZES = {2_000, 16_000, 70_000, 200_000, BATCH_BYTES_MAX};
    private static final int BURST_BYTES_MAX = 2_000_000;
    private static final int BURST_BATCHES_MAX = 30;
    private static final long QUIET_NANOS_MAX = 12_000 * SimClient.MS;

    private final SplittableRandom random;
    private long nextBurstNanos;
    private int batchesLeft;
    private int size;

    public RecordSizes(SplittableRandom random) {
        this.random = random;
    }

    /** The bytes to add to a new batch. */
    int nextPadding(long nowNanos) {
        if (nowNanos >= nextBurstNanos) {
            nextBurstNanos = nowNanos + random.nextLong(QUIET_NANOS_MAX);
            size = SIZES[random.nextInt(SIZES.length)];
            batchesLeft = 1 + random.nextInt(Math.min(BURST_BATCHES_MAX, BURST_BYTES_MAX / size));
        }
        return batchesLeft-- > 0 ? size - random.nextInt(size / 2) : 0;
    }

    /** The padding is random, so that lost or misplaced bytes change the checksum, and is the same in a retry. */
    static ByteBuffer value(RecordId record, int padding) {
        ByteBuffer id = record.bytes();
        byte[] value = new byte[id.remaining() + padding];
        new SplittableRandom(record.hashCode()).nextBytes(value);
        return ByteBuffer.wrap(value).put(id).clear();
    }
}
