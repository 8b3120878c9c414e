package io.odradek.log.batch;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The bytes of a batch's records, read once and in order. Of compressed records it holds one block at a time. Reusable; not thread-safe.
 *
 * <p>Throws {@link MalformedRecordException} if the bytes end early, cannot be decompressed, or exceed the limit.
 */
final class RecordInput implements AutoCloseable {
    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);
    private static final int INT_BYTES_MAX = 5;
    private static final int LONG_BYTES_MAX = 10;

    /** The current block, of which {@link #at} to {@link #end} is unread. */
    private ByteBuffer in = NOTHING;

    private int at;
    private int end;

    /** The position that index 0 of the current block has. */
    private long blockStart;

    private @Nullable Blocks blocks;

    private record Blocks(Compression codec, Codecs.Decoder decoder, BoundedByteArray buffer, int bytesMax) {}

    void openUncompressed(RecordBatchView batch) {
        in = batch.buffer();
        at = batch.position() + BatchFormat.RECORDS;
        end = batch.position() + batch.sizeInBytes();
        blockStart = -at;
    }

    /**
     * @param buffer holds one block
     * @param bytesMax for all blocks together
     */
    void openCompressed(RecordBatchView batch, Lz4Frames.Dialect dialect, BoundedByteArray buffer, int bytesMax) {
        at = 0;
        end = 0;
        blockStart = 0;
        if (!Compression.isKnown(batch.compressionId())) {
            throw new MalformedRecordException("unknown compression " + batch.compressionId());
        }
        Compression codec = batch.compression();
        Codecs.Decoder decoder =
                Codecs.guarded(codec, () -> Codecs.decoder(codec, Repacking.recordsOf(batch), dialect));
        blocks = new Blocks(codec, decoder, buffer, bytesMax);
    }

    long position() {
        return blockStart + at;
    }

    /** The cost so far: the size of all blocks, including the most that a failed one can have had. */
    long decodedBytes() {
        return blockStart + end;
    }

    boolean hasRemaining() {
        return at < end || nextBlock();
    }

    int readInt() {
        long value = readVarint(INT_BYTES_MAX);
        if (value != (int) value) {
            throw new MalformedRecordException("a number in a record has more than 32 bits");
        }
        return (int) value;
    }

    long readLong() {
        return readVarint(LONG_BYTES_MAX);
    }

    private long readVarint(int bytesMax) {
        long zigzag = 0;
        for (int i = 0; i < bytesMax; i++) {
            byte next = readByte();
            zigzag |= (next & 0x7fL) << (7 * i);
            if (next >= 0) {
                return (zigzag >>> 1) ^ -(zigzag & 1);
            }
        }
        throw new MalformedRecordException("a number in a record is longer than " + bytesMax + " bytes");
    }

    byte readByte() {
        if (at == end) {
            requireBlock();
        }
        return in.get(at++);
    }

    /** Returns a copy, which grows only with the bytes that exist. */
    ByteBuffer read(int length) {
        var copy = new BoundedByteArray(end - at, length);
        while (length - copy.size() > end - at) {
            copy.put(in.slice(at, end - at));
            requireBlock();
        }
        int rest = length - copy.size();
        copy.put(in.slice(at, rest));
        at += rest;
        return copy.view();
    }

    /** Returns false, and skips nothing, if that would pass {@code limit}. A negative length is that of a null field. */
    boolean skip(int length, long limit) {
        if (length > limit - position()) {
            return false;
        }
        int left = Math.max(0, length);
        while (left > end - at) {
            left -= end - at;
            requireBlock();
        }
        at += left;
        return true;
    }

    private void requireBlock() {
        if (!nextBlock()) {
            throw new MalformedRecordException("a record ends before its last field");
        }
    }

    private boolean nextBlock() {
        Blocks source = blocks;
        if (source == null) {
            return false;
        }
        BoundedByteArray buffer = source.buffer;
        buffer.clear();
        try {
            while (buffer.size() == 0) {
                if (!Codecs.guarded(source.codec, () -> source.decoder.next(buffer))) {
                    return false;
                }
            }
        } catch (MalformedRecordException e) {
            blockStart += buffer.size() + buffer.available();
            throw e;
        }
        blockStart += end;
        in = buffer.view();
        at = 0;
        end = buffer.size();
        if (decodedBytes() > source.bytesMax) {
            throw MalformedRecordException.tooLarge(source.bytesMax);
        }
        return true;
    }

    @Override
    public void close() {
        Blocks source = blocks;
        in = NOTHING;
        blocks = null;
        if (source != null) {
            try {
                source.decoder.close();
            } catch (IOException e) {
                throw new UncheckedIOException("Unexpected I/O error while decompressing in memory", e);
            }
        }
    }
}
