package io.odradek.log.segment;

import io.odradek.log.batch.BatchFormat;
import io.odradek.log.batch.ProducerReset;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.io.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * Verifies the batches of a file: each must be complete, in offset order, and match its checksum. Uses one fixed-size
 * buffer, whatever size a batch declares. Not thread-safe, but usable on any thread.
 */
public final class SegmentVerifier {
    private static final int CHUNK = 128 * 1024;

    private final DiskFile file;
    private final long end;
    private final long endOffset;
    private final ByteBuffer chunk;
    private final RecordBatchView header = new RecordBatchView();
    private final CRC32C crc = new CRC32C();
    private long chunkStart;
    private long position;
    private long nextOffset;
    private long baseOffset = -1;
    private int leaderEpoch = -1;
    private boolean producerReset;

    /**
     * @param start the position of the first batch
     * @param end the position after the last batch
     * @param nextOffset no batch may begin below it
     * @param endOffset no batch may extend beyond it
     */
    public SegmentVerifier(DiskFile file, long start, long end, long nextOffset, long endOffset) {
        this.file = file;
        this.position = start;
        this.end = end;
        this.nextOffset = nextOffset;
        this.endOffset = endOffset;
        this.chunk = ByteBuffer.allocate(Math.clamp(end - start, 0, CHUNK));
        this.chunk.limit(0);
    }

    /** Verifies the next batch and moves past it. Returns false at the end or at an invalid batch. */
    public boolean next() throws IOException {
        if (end - position < BatchFormat.RECORDS || !load(position, BatchFormat.RECORDS)) {
            return false;
        }
        header.wrap(chunk, (int) (position - chunkStart));
        int size = header.sizeInBytes();
        if (header.magic() != BatchFormat.CURRENT_MAGIC
                || size < BatchFormat.RECORDS
                || size > end - position
                || header.baseOffset() < nextOffset
                || header.lastOffsetDelta() < 0
                || header.nextOffset() > endOffset) {
            return false;
        }
        int stored = header.crc();
        long first = header.baseOffset();
        int epoch = header.leaderEpoch();
        long following = header.nextOffset();
        boolean reset = ProducerReset.is(header);
        if (crcOf(position + BatchFormat.ATTRIBUTES, position + size) != stored) {
            return false;
        }
        position += size;
        baseOffset = first;
        leaderEpoch = epoch;
        nextOffset = following;
        producerReset = reset;
        return true;
    }

    /** Verifies all remaining batches. Returns true if it reached the end. */
    public boolean run() throws IOException {
        boolean more = true;
        while (more) {
            more = next();
        }
        return position == end;
    }

    private int crcOf(long from, long to) throws IOException {
        crc.reset();
        for (long at = from; at < to; ) {
            int needed = (int) Math.min(chunk.capacity(), to - at);
            int here = (int) Math.min(needed, chunkStart + chunk.limit() - at);
            if (at < chunkStart || here <= 0) {
                if (!load(at, needed)) {
                    return ~header.crc();
                }
                here = needed;
            }
            crc.update(chunk.array(), chunk.arrayOffset() + (int) (at - chunkStart), here);
            at += here;
        }
        return (int) crc.getValue();
    }

    /** Ensures that {@code bytes} bytes from {@code at} are in the buffer. Returns false if the file is shorter. */
    private boolean load(long at, int bytes) throws IOException {
        if (at >= chunkStart && at + bytes <= chunkStart + chunk.limit()) {
            return true;
        }
        chunk.clear().limit((int) Math.min(chunk.capacity(), end - at));
        chunkStart = at;
        while (chunk.hasRemaining()) {
            if (file.read(chunk, at + chunk.position()) < 0) {
                break;
            }
        }
        chunk.flip();
        return chunk.limit() >= bytes;
    }

    /** Returns the position of the next batch; everything before it is valid. */
    public long position() {
        return position;
    }

    /** Returns the leader epoch of the last valid batch, which no checksum covers. */
    public int leaderEpoch() {
        return leaderEpoch;
    }

    /** Returns whether the last valid batch is a {@link ProducerReset}. */
    public boolean isProducerReset() {
        return producerReset;
    }

    /** Returns the base offset of the last valid batch. */
    public long baseOffset() {
        return baseOffset;
    }

    /** Returns the offset after the last valid batch. */
    public long nextOffset() {
        return nextOffset;
    }
}
