package io.odradek.iceberg.store;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.iceberg.io.InputFile;
import org.apache.iceberg.io.OutputFile;
import org.apache.iceberg.io.PositionOutputStream;

/** An object that is stored when its stream is closed. Names are random, so none exists already. */
record StoreOutputFile(StoreFileIO files, String location) implements OutputFile {
    private static final int FIRST_PART_BYTES = 8 << 10;
    private static final int PART_BYTES_MAX = 256 << 10;

    @Override
    public PositionOutputStream create() {
        return new Upload();
    }

    @Override
    public PositionOutputStream createOrOverwrite() {
        return create();
    }

    @Override
    public InputFile toInputFile() {
        return files.newInputFile(location);
    }

    private final class Upload extends PositionOutputStream {
        private final List<ByteBuffer> parts = new ArrayList<>();
        private long size;
        private boolean closed;

        @Override
        public long getPos() {
            return size;
        }

        @Override
        public void write(int value) {
            partWithSpace().put((byte) value);
            size++;
        }

        @Override
        public void write(byte[] bytes, int offset, int count) {
            for (int written = 0; written < count; ) {
                ByteBuffer part = partWithSpace();
                int now = Math.min(count - written, part.remaining());
                part.put(bytes, offset + written, now);
                written += now;
                size += now;
            }
        }

        private ByteBuffer partWithSpace() {
            if (closed) {
                throw new IllegalStateException(location + " is closed");
            }
            if (parts.isEmpty() || !parts.getLast().hasRemaining()) {
                parts.add(ByteBuffer.allocate(Math.clamp(size, FIRST_PART_BYTES, PART_BYTES_MAX)));
            }
            return parts.getLast();
        }

        @Override
        public void close() {
            if (!closed) {
                closed = true;
                List<ByteBuffer> content = parts.stream().map(ByteBuffer::flip).toList();
                parts.clear();
                files.put(location, content);
            }
        }
    }
}
