package io.odradek.log.clean;

import io.odradek.log.batch.DeliveryHeader;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.batch.RecordStream;
import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.io.DiskFullException;
import io.odradek.log.io.NonBlockingReader;
import io.odradek.log.io.SharedFile;
import io.odradek.log.segment.CorruptSegmentException;
import io.odradek.log.tail.WriteQueue;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Finds the latest {@code delivery.time} header in a segment before retention deletes it, so that appends need not
 * parse headers. Passed between the log's event loop and an I/O thread; only one uses it at a time.
 */
public final class DeliveryScan {
    private final WriteQueue writes;
    private final Path path;
    private int position;
    private long latestMs = DeliveryHeader.NONE;
    private @Nullable IOException failure;

    public DeliveryScan(WriteQueue writes, Path path) {
        this.writes = writes;
        this.path = path;
    }

    /**
     * Reads one chunk at a time, on an I/O thread if it is called within {@link NonBlockingReader#tryRead}.
     *
     * @param size of the segment
     * @param thorough false to stop after the first chunk unless that has such a header
     */
    public long latestMs(int size, boolean thorough) throws IOException {
        while (position < size && (thorough || position == 0 || latestMs != DeliveryHeader.NONE)) {
            IOException failed = failure;
            failure = null;
            if (failed != null) {
                throw failed;
            }
            NonBlockingReader.noteProgress();
            NonBlockingReader.defer(path, () -> readChunk(size));
            readChunk(size);
        }
        return latestMs;
    }

    private void readChunk(int size) {
        try (DiskFile file = openWritten(size)) {
            var reader = new CompactionSourceReader(new SourceFile(path, new SharedFile(file), size));
            reader.skipTo(position);
            while (!reader.atEnd() && reader.position() - position < CleanWork.PIECE_BYTES) {
                scanBatch(reader.next());
            }
            position = reader.position();
        } catch (CorruptSegmentException e) {
            position = size; // Corruption must not keep an expired segment.
        } catch (IOException e) {
            failure = e;
        }
    }

    /** Retention must go on while a full disk holds up the writes of later segments. */
    private DiskFile openWritten(int size) throws IOException {
        try {
            writes.drain();
        } catch (DiskFullException full) {
            try (DiskFile file = writes.disk().open(path, Disk.Mode.READ)) {
                if (file.size() < size) {
                    throw full;
                }
            } catch (NoSuchFileException _) {
                throw full;
            }
        }
        return writes.disk().open(path, Disk.Mode.READ);
    }

    private void scanBatch(RecordBatchView batch) {
        try (var records = new RecordStream(batch)) {
            latestMs = Math.max(latestMs, records.readLatestDeliveryTimeMs());
        }
    }
}
