package io.odradek.log.partition;

import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.segment.HeaderScan;
import io.odradek.log.segment.SegmentFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The file {@code BASE.checksums}: length and hash of each index of a segment, because Apache Kafka's index formats have no
 * checksum. An index that does not match is rebuilt from the log, so a false alarm costs only time, and this file needs no atomic
 * update. A segment without it, as releases 1 and 2 wrote them, is trusted. It also has the CRC of the segment's
 * first batch, and may end with its {@link SegmentBoundary}. That part has its own hash, so that a rewrite of the rest keeps it, even in
 * an earlier release. Every method blocks.
 */
final class SegmentChecksums {
    private static final List<String> INDEXES =
            List.of(SegmentFiles.OFFSET_INDEX, SegmentFiles.TIME_INDEX, SegmentFiles.TRANSACTION_INDEX);

    /** The file's 64-bit fields: length and hash of each index, then these. */
    private static final int FINAL_BYTES = 6;

    private static final int EPOCHS_HASH = 7;
    private static final int FIRST_BATCH_CRC = 8;
    private static final int OWN_HASH = 9;
    private static final int FIELD_BYTES = 10 * Long.BYTES;

    /** Its two offsets, and their hash. */
    private static final int BOUNDARY_BYTES = 3 * Long.BYTES;

    /** Of FNV-1a, which can resume from its own result: a checkpoint reads only the new index entries. */
    private static final long PRIME = 0x100000001b3L;

    private static final long BASIS = 0xcbf29ce484222325L;
    private static final int CHUNK_BYTES = 64 << 10;

    private final Disk disk;
    private final Path directory;
    private final long base;
    private final long[] fields = {0, BASIS, 0, BASIS, 0, BASIS, -1, 0, 0};
    private boolean unreadable;
    private @Nullable SegmentBoundary boundary;

    private SegmentChecksums(Disk disk, Path directory, long base) {
        this.disk = disk;
        this.directory = directory;
        this.base = base;
    }

    static SegmentChecksums read(Disk disk, Path directory, long base) throws IOException {
        var checksums = new SegmentChecksums(disk, directory, base);
        ByteBuffer bytes = ByteBuffer.allocate(FIELD_BYTES + BOUNDARY_BYTES);
        try (DiskFile file = disk.open(checksums.path(SegmentFiles.CHECKSUMS), Disk.Mode.READ)) {
            int read = 0;
            // Most files end without a boundary, which is not worth a second read.
            while (bytes.hasRemaining() && bytes.position() != FIELD_BYTES && read >= 0) {
                read = file.read(bytes, bytes.position());
            }
        } catch (NoSuchFileException none) {
            return checksums;
        }
        checksums.unreadable =
                bytes.getLong(OWN_HASH * Long.BYTES) != hash(BASIS, bytes.array(), OWN_HASH * Long.BYTES);
        if (!checksums.unreadable) {
            bytes.clear().asLongBuffer().get(checksums.fields);
        }
        var found = new SegmentBoundary(bytes.getLong(FIELD_BYTES), bytes.getLong(FIELD_BYTES + Long.BYTES));
        checksums.boundary = encode(found).equals(bytes.slice(FIELD_BYTES, BOUNDARY_BYTES)) ? found : null;
        return checksums;
    }

    /** After the indexes were rebuilt or truncated. */
    static void rewrite(Disk disk, Path directory, long base) throws IOException {
        new SegmentChecksums(disk, directory, base).extend();
    }

    /** Has every open rebuild all of the segment's indexes, until {@link #rewrite}. The caller syncs the directory. */
    static void invalidate(Disk disk, Path directory, long base) throws IOException {
        try (DiskFile file = disk.open(SegmentFiles.of(directory, base, SegmentFiles.CHECKSUMS), Disk.Mode.CREATE)) {
            file.truncate(0);
            file.sync();
        }
    }

    /**
     * Also records the segment's size: a copy from before the compaction has the same name and the same offsets. It becomes durable when
     * the boundary is {@linkplain #store stored}.
     */
    static void writeCompacted(Disk disk, Path directory, long base) throws IOException {
        var checksums = new SegmentChecksums(disk, directory, base);
        checksums.fields[FINAL_BYTES] = checksums.size(checksums.path(SegmentFiles.LOG));
        checksums.extend(false);
    }

    /** Covers the entries that were appended since the last call, durably. */
    void extend() throws IOException {
        extend(true);
    }

    private void extend(boolean fsync) throws IOException {
        boolean written = OptionalWrites.tryWrite(() -> {
            for (int i = 0; i < INDEXES.size(); i++) {
                Path index = path(INDEXES.get(i));
                long size = size(index);
                if (size > fields[2 * i]) {
                    fields[2 * i + 1] = hash(fields[2 * i + 1], index, fields[2 * i], size);
                    fields[2 * i] = size;
                }
            }
            fields[EPOCHS_HASH] = epochsHash();
            fields[FIRST_BATCH_CRC] = firstBatchCrc();
            write(fsync);
        });
        // Retention may have deleted the segment meanwhile.
        if (!written || !disk.exists(path(SegmentFiles.LOG))) {
            disk.delete(path(SegmentFiles.CHECKSUMS));
        }
    }

    private void write(boolean fsync) throws IOException {
        try (DiskFile file = disk.open(path(SegmentFiles.CHECKSUMS), Disk.Mode.CREATE)) {
            file.write(withHash(fields), 0);
            if (fsync) {
                file.sync();
            }
        }
    }

    @Nullable
    SegmentBoundary boundary() {
        return boundary;
    }

    /** Durable with the directory's next fsync. On a full disk, the segment is left without a boundary. */
    void store(SegmentBoundary current) throws IOException {
        Path path = path(SegmentFiles.CHECKSUMS);
        boolean isNew = !disk.exists(path);
        boolean written = OptionalWrites.tryWrite(() -> {
            try (DiskFile file = disk.open(path, Disk.Mode.CREATE)) {
                if (isNew) {
                    file.write(withHash(fields), 0);
                }
                file.write(encode(current), FIELD_BYTES);
                file.sync();
            }
        });
        if ((!written && (isNew || boundary != null)) || !disk.exists(path(SegmentFiles.LOG))) {
            disk.delete(path);
        }
    }

    private static ByteBuffer encode(SegmentBoundary boundary) {
        return withHash(boundary.end(), boundary.next());
    }

    private static ByteBuffer withHash(long... values) {
        int length = values.length * Long.BYTES;
        ByteBuffer bytes = ByteBuffer.allocate(length + Long.BYTES);
        bytes.asLongBuffer().put(values);
        return bytes.putLong(length, hash(BASIS, bytes.array(), length));
    }

    long base() {
        return base;
    }

    /** The length of each index that its hash covers. */
    int[] coveredBytes() {
        return new int[] {(int) fields[0], (int) fields[2], (int) fields[4]};
    }

    /** Whether indexes that have matched, or were emptied, still match after their ends were removed. */
    boolean survivesTruncation() throws IOException {
        return !unreadable && !isOutdatedByTruncation();
    }

    boolean matchesLookupIndexes() throws IOException {
        return matches(0) && matches(1);
    }

    boolean matchesTransactionIndex() throws IOException {
        return matches(2);
    }

    /** Whether {@code leader-epoch-checkpoint} is unchanged since this file was written. */
    boolean matchesEpochs() throws IOException {
        return fields[EPOCHS_HASH] == epochsHash();
    }

    /** Reports a segment of the same name from elsewhere, such as a deleted topic: all of its batches would be valid. */
    void verifyFirstBatch(LogIntegrity integrity) throws IOException {
        long found = fields[FIRST_BATCH_CRC] == 0 ? 0 : firstBatchCrc();
        if (found != 0 && found != fields[FIRST_BATCH_CRC]) {
            integrity.corrupt(
                    "%s does not begin with the batch that was written to it".formatted(path(SegmentFiles.LOG)));
        }
    }

    boolean hasFirstBatch() {
        return fields[FIRST_BATCH_CRC] != 0;
    }

    boolean isUpToDate() throws IOException {
        return matchesLookupIndexes() && matchesTransactionIndex() && fields[FIRST_BATCH_CRC] == firstBatchCrc();
    }

    /** 0 without a batch. */
    private long firstBatchCrc() throws IOException {
        try (DiskFile file = disk.open(path(SegmentFiles.LOG), Disk.Mode.READ)) {
            var headers = new HeaderScan(file, 0, file.size());
            return headers.next() ? headers.header().crc() : 0;
        } catch (NoSuchFileException none) {
            return 0;
        }
    }

    boolean allowsLogSize(long bytes) {
        return fields[FINAL_BYTES] < 0 ? bytes > 0 || !hasFirstBatch() : fields[FINAL_BYTES] == bytes;
    }

    /** Fsyncs only where the old content would report corruption, not just rebuild an index. */
    void truncated() throws IOException {
        if (size(path(SegmentFiles.LOG)) == 0) {
            disk.delete(path(SegmentFiles.CHECKSUMS));
        } else if (isOutdatedByTruncation()) {
            new SegmentChecksums(disk, directory, base).extend(fields[FINAL_BYTES] >= 0);
        }
    }

    private boolean isOutdatedByTruncation() throws IOException {
        for (int i = 0; i < INDEXES.size(); i++) {
            if (fields[2 * i] > 0 && size(path(INDEXES.get(i))) < fields[2 * i]) {
                return true;
            }
        }
        return fields[FINAL_BYTES] >= 0;
    }

    private boolean matches(int i) throws IOException {
        return !unreadable && hash(BASIS, path(INDEXES.get(i)), 0, fields[2 * i]) == fields[2 * i + 1];
    }

    private long epochsHash() throws IOException {
        try (DiskFile file = disk.open(EpochCheckpoint.path(directory), Disk.Mode.READ)) {
            return hash(BASIS, file, 0, file.size());
        } catch (NoSuchFileException none) {
            return BASIS;
        }
    }

    private long size(Path path) throws IOException {
        try (DiskFile file = disk.open(path, Disk.Mode.READ)) {
            return file.size();
        } catch (NoSuchFileException none) {
            return 0;
        }
    }

    /** Hashes the part of the range that exists in the file. */
    private long hash(long start, Path path, long from, long to) throws IOException {
        if (from >= to) {
            return start;
        }
        try (DiskFile file = disk.open(path, Disk.Mode.READ)) {
            return hash(start, file, from, to);
        } catch (NoSuchFileException none) {
            return start;
        }
    }

    private static long hash(long start, DiskFile file, long from, long to) throws IOException {
        long hash = start;
        ByteBuffer chunk = ByteBuffer.allocate((int) Math.min(CHUNK_BYTES, to - from));
        long at = from;
        while (at < to && file.read(chunk.clear().limit((int) Math.min(chunk.capacity(), to - at)), at) > 0) {
            hash = hash(hash, chunk.array(), chunk.position());
            at += chunk.position();
        }
        return hash;
    }

    private static long hash(long start, byte[] bytes, int length) {
        long hash = start;
        for (int i = 0; i < length; i++) {
            hash = (hash ^ (bytes[i] & 0xff)) * PRIME;
        }
        return hash;
    }

    private Path path(String suffix) {
        return SegmentFiles.of(directory, base, suffix);
    }
}
