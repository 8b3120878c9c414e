package io.odradek.iceberg.store;

import io.odradek.common.objectstore.ObjectStore;
import java.nio.ByteBuffer;
import org.apache.iceberg.io.InputFile;
import org.apache.iceberg.io.SeekableInputStream;

/** An object, read in blocks. One of unknown length is metadata, and is read whole. Confined to one thread. */
final class StoreInputFile implements InputFile {
    static final long UNKNOWN_LENGTH = -1;

    private static final int BLOCK_BYTES = 512 << 10;
    private static final int METADATA_BYTES_MAX = 64 << 20;

    private final ObjectStore store;
    private final String location;
    private final String key;
    private long length;
    private ByteBuffer block = ByteBuffer.allocate(0);
    private long blockStart;

    StoreInputFile(ObjectStore store, String location, String key, long length) {
        this.store = store;
        this.location = location;
        this.key = key;
        this.length = length;
    }

    @Override
    public long getLength() {
        if (length == UNKNOWN_LENGTH) {
            block = StoreFileIO.await(() -> store.getAll(key, METADATA_BYTES_MAX))
                    .slice();
            length = block.limit();
        }
        return length;
    }

    @Override
    public String location() {
        return location;
    }

    @Override
    public boolean exists() {
        return StoreFileIO.await(() -> store.list(key, "")).entries().stream()
                .anyMatch(entry -> entry.key().equals(key));
    }

    /** A block at the end begins earlier, so that it has a Parquet file's footer, or all of a small file. */
    private int read(long position, byte[] target, int offset, int count) {
        if (position >= getLength()) {
            return -1;
        }
        if (position < blockStart || position >= blockStart + block.limit()) {
            int size = (int) Math.min(length, Math.max(count, BLOCK_BYTES));
            long start = Math.min(position, length - size);
            block = StoreFileIO.await(() -> store.get(key, start, size)).slice();
            blockStart = start;
        }
        int at = (int) (position - blockStart);
        int read = Math.min(count, block.limit() - at);
        block.get(at, target, offset, read);
        return read;
    }

    @Override
    public SeekableInputStream newStream() {
        return new SeekableInputStream() {
            private final byte[] one = new byte[1];
            private long position;

            @Override
            public long getPos() {
                return position;
            }

            @Override
            public void seek(long newPosition) {
                position = newPosition;
            }

            @Override
            public int read() {
                return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
            }

            @Override
            public int read(byte[] target, int offset, int count) {
                int read = count == 0 ? 0 : StoreInputFile.this.read(position, target, offset, count);
                position += Math.max(read, 0);
                return read;
            }
        };
    }
}
