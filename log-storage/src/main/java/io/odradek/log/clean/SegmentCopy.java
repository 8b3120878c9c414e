package io.odradek.log.clean;

import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.io.Disk;
import io.odradek.log.segment.AbortedTransaction;
import io.odradek.log.segment.Segment;
import io.odradek.log.segment.SegmentFiles;
import io.odradek.log.tail.WriteQueue;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/**
 * Writes a compacted segment next to the log, in files with the suffix {@code .cleaned}. Once {@link #finish} has
 * returned, the files are durable under those names. Not thread-safe.
 */
final class SegmentCopy {

    private static final int BUFFER = 1 << 20;

    private final Disk disk;
    private final Path directory;
    private final Segment segment;
    private final SurvivingAborts aborts;
    private final RecordBatchView view = new RecordBatchView();
    private ByteBuffer pending;

    SegmentCopy(Disk disk, Path directory, long baseOffset, int indexIntervalBytes, SurvivingAborts aborts)
            throws IOException {
        this.aborts = aborts;
        this.disk = disk;
        this.directory = directory;
        this.segment =
                Segment.create(new WriteQueue(disk), directory, baseOffset, indexIntervalBytes, SegmentFiles.CLEANED);
        this.pending = ByteBuffer.allocate(0);
    }

    void add(ByteBuffer batch) throws IOException {
        if (batch.remaining() > BUFFER - pending.position()) {
            write();
        }
        if (batch.remaining() > pending.remaining()) {
            int needed = pending.position() + batch.remaining();
            pending = ByteBuffer.allocate(needed < BUFFER ? Math.min(BUFFER, 4 * needed) : needed)
                    .put(pending.flip());
        }
        pending.put(batch.duplicate());
        AbortedTransaction aborted = aborts.add(view.wrap(batch, batch.position()));
        if (aborted != null) {
            segment.prepareAppend();
            segment.aborted(aborted);
        }
    }

    private void write() throws IOException {
        pending.flip();
        if (pending.remaining() > Integer.MAX_VALUE - segment.sizeInBytes()) {
            throw new IOException(segment.path() + " would exceed 2 GiB; lower the topic's segment.bytes");
        }
        segment.write(pending.duplicate());
        for (int at = 0; at < pending.limit(); at += view.sizeInBytes()) {
            segment.prepareAppend();
            segment.index(view.wrap(pending, at));
        }
        pending.clear();
    }

    void finish() throws IOException {
        write();
        segment.sync();
        segment.closeHandles();
        disk.syncDirectory(directory);
    }

    void close() throws IOException {
        segment.closeHandles();
    }

    void delete() throws IOException {
        delete(disk, directory, segment.baseOffset());
    }

    /** Deletes any files left by a copy. */
    static void delete(Disk disk, Path directory, long baseOffset) throws IOException {
        SegmentFiles.delete(disk, directory, baseOffset, SegmentFiles.CLEANED);
    }
}
