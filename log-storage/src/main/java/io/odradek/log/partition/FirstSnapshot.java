package io.odradek.log.partition;

import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.batch.TransactionMarker;
import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.segment.HeaderScan;
import io.odradek.log.segment.SegmentFiles;
import io.odradek.log.segment.SegmentVerifier;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Secures the producer snapshot at the segment that becomes a log's first. Once the earlier segments are deleted, it
 * is all that remains of their producers. A roll writes it without an fsync, and sometimes not at all, so it may have
 * to be rebuilt from those segments. Blocks; usable on any thread.
 */
record FirstSnapshot(Disk disk, Path directory, StoredLogStart start, int generation, long nowMs) {

    /**
     * The snapshot is durable with the directory's next fsync. Does nothing on a full disk, because freeing space must
     * not require space, or if the segments to delete are incomplete.
     *
     * @param deleted the base offsets of the segments below {@code base}, whose files still exist
     */
    void secure(List<Long> deleted, long base) throws IOException {
        try {
            OptionalWrites.unlessFull(() -> {
                if (ProducerSnapshotFiles.load(disk, directory, base, new ProducerStateTable())) {
                    try (DiskFile file = disk.open(ProducerSnapshotFiles.path(directory, base), Disk.Mode.READ)) {
                        file.sync();
                    }
                } else {
                    rebuild(deleted, base);
                }
            });
        } catch (NoSuchFileException _) {
            // A truncation or a later deletion has overtaken this one.
        }
    }

    private void rebuild(List<Long> deleted, long base) throws IOException {
        var table = new ProducerStateTable();
        int first = deleted.size() - 1;
        while (!ProducerSnapshotFiles.load(disk, directory, deleted.get(first), table) && first > 0) {
            first--;
        }
        for (int i = first; i < deleted.size(); i++) {
            if (!replay(deleted.get(i), i + 1 < deleted.size() ? deleted.get(i + 1) : base, table)) {
                return; // Outdated sequence numbers would reject valid batches, which unknown ones do not.
            }
        }
        Path temporary = SegmentFiles.of(directory, base, SegmentFiles.PRODUCER_SNAPSHOT + ".first.tmp");
        try (DiskFile file = disk.open(temporary, Disk.Mode.CREATE)) {
            file.truncate(0);
            file.write(ProducerSnapshot.encode(table), 0);
            file.sync();
        }
        if (!start.runIfCurrent(
                generation, () -> disk.rename(temporary, ProducerSnapshotFiles.path(directory, base)))) {
            disk.delete(temporary);
        }
    }

    /** Returns false if the segment is corrupt or does not reach {@code end}. */
    private boolean replay(long base, long end, ProducerStateTable table) throws IOException {
        try (DiskFile file = disk.open(SegmentFiles.of(directory, base, SegmentFiles.LOG), Disk.Mode.READ)) {
            var verifier = new SegmentVerifier(file, 0, file.size(), base, end);
            if (!verifier.run() || verifier.nextOffset() != end) {
                return false;
            }
            var headers = new HeaderScan(file, 0, file.size());
            while (headers.next()) {
                var _ = ProducerReplay.apply(table, headers.header(), readMarker(file, headers), nowMs);
            }
            return true;
        }
    }

    private static @Nullable TransactionMarker readMarker(DiskFile file, HeaderScan headers) throws IOException {
        if (!headers.header().isControl()) {
            return null;
        }
        ByteBuffer batch = ByteBuffer.allocate(headers.header().sizeInBytes());
        while (batch.hasRemaining()) {
            if (file.read(batch, headers.position() + batch.position()) < 0) {
                return null;
            }
        }
        return TransactionMarker.find(new RecordBatchView().wrap(batch.flip(), 0))
                .orElse(null);
    }
}
