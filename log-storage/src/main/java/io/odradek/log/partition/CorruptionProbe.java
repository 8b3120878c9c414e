package io.odradek.log.partition;

import io.odradek.log.batch.BatchFormat;
import io.odradek.log.batch.BatchValidator;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.io.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Inspects the bytes at and after an invalid batch, to distinguish a torn write from corruption. Not thread-safe. */
final class CorruptionProbe {

    /** The smallest unit that a disk writes, and so the smallest that it can lose. */
    private static final int SECTOR = 512;

    private static final int CHUNK = 1 << 20;

    /** Limits the bytes that the search for a later batch rereads to verify checksums. */
    private static final long SEARCH_BYTES_MAX = 1L << 28;

    private final DiskFile file;
    private final int fileSize;
    private final long expectedOffset;
    private final BatchValidator validator = new BatchValidator();

    CorruptionProbe(DiskFile file, int fileSize, long expectedOffset) {
        this.file = file;
        this.fileSize = fileSize;
        this.expectedOffset = expectedOffset;
    }

    /** Returns whether the batch at {@code position} extends beyond the end of the file. */
    boolean endsInside(int position) throws IOException {
        if (fileSize - position < BatchFormat.RECORDS) {
            return true;
        }
        ByteBuffer header = read(position, BatchFormat.RECORDS);
        long size = (long) BatchFormat.PREFIX + header.getInt(BatchFormat.LENGTH);
        return size > fileSize - position;
    }

    /**
     * Whether a whole sector of the batch at {@code position} (or the part of it that the batch
     * could have written) is zeros.
     */
    boolean isLostWrite(int position) throws IOException {
        long end = fileSize;
        if (fileSize - position >= BatchFormat.RECORDS) {
            ByteBuffer header = read(position, BatchFormat.RECORDS);
            long size = (long) BatchFormat.PREFIX + header.getInt(BatchFormat.LENGTH);
            if (size < BatchFormat.RECORDS || size > fileSize - position) {
                size = BatchFormat.RECORDS;
            }
            end = position + size;
        }
        for (long at = position; at < end; ) {
            int until = (int) Math.min(fileSize, (at / SECTOR + 1) * SECTOR);
            ByteBuffer chunk = read((int) at, (int) (until - at));
            if (isZero(chunk) && !isExpectedZeros(chunk, (int) at, position)) {
                return true;
            }
            at = until;
        }
        return false;
    }

    /**
     * A batch starts with the high bytes of its offset, which are zeros in a young log. A short first chunk of zeros is
     * therefore evidence only if other bytes were expected.
     */
    private boolean isExpectedZeros(ByteBuffer chunk, int at, int position) {
        if (at != position || chunk.remaining() >= BatchFormat.PREFIX) {
            return false;
        }
        int known = Math.min(chunk.remaining(), Long.BYTES);
        return expectedOffset >>> (Long.SIZE - Byte.SIZE * known) == 0;
    }

    private static boolean isZero(ByteBuffer bytes) {
        for (int i = bytes.position(); i < bytes.limit(); i++) {
            if (bytes.get(i) != 0) {
                return false;
            }
        }
        return bytes.hasRemaining();
    }

    /** Returns the position of the next valid batch after {@code position}, or -1. */
    int validBatchAfter(int position) throws IOException {
        if (fileSize - position <= BatchFormat.RECORDS) {
            return -1;
        }
        // Record values that resemble headers can use up the budget, so the likeliest position is exempt from it.
        long declaredEnd = (long) position
                + BatchFormat.PREFIX
                + read(position, BatchFormat.RECORDS).getInt(BatchFormat.LENGTH);
        long budget = SEARCH_BYTES_MAX;
        RecordBatchView view = new RecordBatchView();
        int from = position + 1;
        while (fileSize - from >= BatchFormat.RECORDS) {
            ByteBuffer chunk = read(from, Math.min(CHUNK, fileSize - from));
            int last = chunk.limit() - BatchFormat.RECORDS;
            for (int i = 0; i <= last; i++) {
                if (chunk.get(i + BatchFormat.MAGIC) != BatchFormat.CURRENT_MAGIC) {
                    continue;
                }
                view.wrap(chunk, i);
                int size = view.sizeInBytes();
                long ahead = view.baseOffset() - expectedOffset;
                if (size < BatchFormat.RECORDS
                        || size > fileSize - from - i
                        || ahead < 0
                        || ahead > Integer.MAX_VALUE
                        || (size > budget && from + i != declaredEnd)) {
                    continue;
                }
                budget -= size;
                ByteBuffer batch = read(from + i, size);
                if (validator.checkReplicated(new RecordBatchView().wrap(batch, 0), size) == null) {
                    return from + i;
                }
            }
            from += last + 1;
        }
        return -1;
    }

    long baseOffsetAt(int position) throws IOException {
        return read(position, Long.BYTES).getLong(0);
    }

    private ByteBuffer read(int position, int bytes) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(bytes);
        while (buffer.hasRemaining()) {
            if (file.read(buffer, (long) position + buffer.position()) < 0) {
                break;
            }
        }
        return buffer.flip();
    }
}
