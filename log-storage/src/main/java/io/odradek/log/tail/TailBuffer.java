package io.odradek.log.tail;

import io.odradek.log.io.DiskFile;
import io.odradek.log.io.SharedFile;
import io.odradek.log.partition.LogException;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The latest bytes of one file, in a ring that grows and shrinks with the rate of writes. It holds the positions from {@link #start}
 * to {@link #end}, and the file has those below {@link #written}.
 *
 * <p>Thread-safe, for one writer at a time. The monitor guards the fields and is never held during I/O, so reads and buffered
 * writes do not wait for the disk. {@link #io} orders the changes of the file.
 */
final class TailBuffer {
    /** Below half of G1's smallest region, which would make the array humongous. */
    static final int MAX_BYTES = 256 << 10;

    private static final int MIN_BYTES = 1 << 10;
    private static final int IDLE_SWEEPS = 5;
    private static final byte[] NONE = {};

    /** Its methods do not block. */
    interface Owner {
        /** Takes bytes from the budget, if it has enough. A negative number returns them. */
        boolean charge(int bytes);

        /** Starts or stops the periodic calls of {@link #sweep}. */
        void setSwept(TailBuffer buffer, boolean swept);
    }

    private final Owner owner;
    private final boolean defers;
    private final Object io = new Object();
    private byte[] ring = NONE;
    private long start;
    private long written;
    private long end;
    private long bytesSinceSweep;
    private int idleSweeps;

    /** Keeps the file open while it lacks bytes. */
    private @Nullable SharedFile target;

    /** After a failed write, the next append must repeat it, and so learns of the error. */
    private boolean failed;

    /** Sweeps leave a disk alone after an error that does not pass. */
    private volatile boolean broken;

    private volatile boolean deleted;

    TailBuffer(Owner owner, boolean defers) {
        this.owner = owner;
        this.defers = defers;
    }

    /** If it throws, nothing of {@code src} is buffered. */
    void write(SharedFile file, ByteBuffer src, long position) throws IOException {
        int bytes = src.remaining();
        synchronized (this) {
            bytesSinceSweep = (ring.length == 0 ? 0 : bytesSinceSweep) + bytes;
            grow(bytes);
            if (tryDefer(file, src, position)) {
                return;
            }
        }
        synchronized (io) {
            writeOut();
            synchronized (this) {
                if (tryDefer(file, src, position)) {
                    return;
                }
            }
            int from = src.position();
            file.file().write(src, position);
            synchronized (this) {
                if (fits(bytes)) {
                    append(src.position(from));
                    written = end;
                } else {
                    restartAt(position + bytes);
                }
            }
        }
    }

    private boolean tryDefer(SharedFile file, ByteBuffer src, long position) {
        if (position != end && written == end) {
            restartAt(position);
        }
        if (!defers || failed || position != end || !fits(src.remaining())) {
            return false;
        }
        if (target == null) {
            target = file.retain();
        }
        append(src);
        return true;
    }

    private boolean fits(int bytes) {
        return bytes > 0 && bytes <= MAX_BYTES / 2 && end - written + bytes <= ring.length;
    }

    private void restartAt(long position) {
        start = position;
        written = position;
        end = position;
    }

    private void append(ByteBuffer src) {
        while (src.hasRemaining()) {
            int bytes = contiguous(ring, end, end + src.remaining());
            src.get(ring, index(ring, end), bytes);
            end += bytes;
        }
        start = Math.max(start, end - ring.length);
    }

    private static int index(byte[] ring, long position) {
        return (int) position & (ring.length - 1);
    }

    private static int contiguous(byte[] ring, long from, long to) {
        return (int) Math.min(to - from, ring.length - index(ring, from));
    }

    /** Makes room for twice what was written since the last sweep. */
    private void grow(int bytes) {
        if (bytes <= MAX_BYTES / 2 && 2 * bytesSinceSweep > ring.length && ring.length < MAX_BYTES) {
            resize(Integer.highestOneBit(Math.clamp(4 * bytesSinceSweep, MIN_BYTES, MAX_BYTES)));
        }
    }

    private void resize(int capacity) {
        if (!owner.charge(capacity - ring.length)) {
            return;
        }
        byte[] old = ring;
        ring = capacity == 0 ? NONE : new byte[capacity];
        long to = end;
        start = Math.max(start, to - capacity);
        for (end = start; end < to; ) {
            append(ByteBuffer.wrap(old, index(old, end), contiguous(old, end, to)));
        }
        if (old.length == 0 || capacity == 0) {
            owner.setSwept(this, capacity > 0);
        }
    }

    int read(DiskFile file, ByteBuffer dst, long position) throws IOException {
        int limit = dst.limit();
        long below;
        synchronized (this) {
            if (holds(position)) {
                long to = Math.min(end, position + dst.remaining());
                for (long at = position; at < to; at += contiguous(ring, at, to)) {
                    dst.put(ring, index(ring, at), contiguous(ring, at, to));
                }
                return (int) (to - position);
            }
            below = position < start && written < end ? written - position : Long.MAX_VALUE;
        }
        // Beyond what is written, the file may have a part of a write in flight, or nothing.
        try {
            return file.read(dst.limit(dst.position() + (int) Math.min(dst.remaining(), below)), position);
        } finally {
            dst.limit(limit);
        }
    }

    synchronized boolean holds(long position) {
        return position >= start && position < end;
    }

    synchronized long unwrittenBytes() {
        return end - written;
    }

    long size(DiskFile file) throws IOException {
        long buffered;
        synchronized (this) {
            buffered = written < end ? end : 0;
        }
        return Math.max(buffered, file.size());
    }

    void truncate(DiskFile file, long size) throws IOException {
        synchronized (io) {
            synchronized (this) {
                end = Math.min(end, size);
                written = Math.min(written, size);
                start = Math.min(start, size);
            }
            releaseIfWritten();
            file.truncate(size);
        }
    }

    /** Writes what the file lacks. After a failure the bytes remain here, and the write can be repeated. */
    void writeOut() throws IOException {
        if (unwrittenBytes() == 0) {
            return;
        }
        synchronized (io) {
            byte[] bytes;
            long from;
            long to;
            @Nullable SharedFile file;
            synchronized (this) {
                bytes = ring;
                from = written;
                to = end;
                file = target;
            }
            try {
                for (; file != null && from < to; from += contiguous(bytes, from, to)) {
                    file.file().write(ByteBuffer.wrap(bytes, index(bytes, from), contiguous(bytes, from, to)), from);
                }
            } finally {
                synchronized (this) {
                    written = from;
                    failed = from < to;
                }
            }
            releaseIfWritten();
        }
    }

    private void releaseIfWritten() throws IOException {
        @Nullable SharedFile file = null;
        synchronized (this) {
            if (written == end) {
                file = target;
                target = null;
                failed = false;
                broken = false;
            }
        }
        if (file != null) {
            file.release();
        }
    }

    /** Returns the memory. The file must have all bytes, as it does once it is closed. */
    synchronized void free() {
        if (ring.length > 0) {
            resize(0);
        }
    }

    /** The file has no name any more, so its bytes are given up if they cannot be written. */
    void markDeleted() {
        deleted = true;
    }

    /** Writes what the file lacks, and frees memory that the recent writes did not need. */
    void sweep() {
        try {
            if (!broken) {
                writeOut();
            }
        } catch (IOException e) {
            broken = !LogException.isTransient(e); // The next append or fsync reports it.
        }
        abandonIfDeleted();
        synchronized (this) {
            idleSweeps = bytesSinceSweep > 0 ? 0 : idleSweeps + 1;
            if (written == end && idleSweeps >= IDLE_SWEEPS) {
                free();
            } else if (written == end
                    && bytesSinceSweep > 0
                    && Math.max(MIN_BYTES, 16 * bytesSinceSweep) < ring.length) {
                resize(ring.length / 2);
            }
            bytesSinceSweep = 0;
        }
    }

    private synchronized boolean hasFailed() {
        return failed;
    }

    private void abandonIfDeleted() {
        if (deleted && hasFailed()) {
            synchronized (io) {
                synchronized (this) {
                    restartAt(written);
                }
                try {
                    releaseIfWritten();
                } catch (IOException e) {
                    // Nobody needs the file.
                }
            }
        }
    }
}
