package io.odradek.log.tail;

import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.io.Invariants;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The latest bytes of one file, in chunks of direct memory. It holds the positions from {@link #start} to {@link #end}, and the file
 * has those below {@link #written}. Thread-safe, with one appender and one writer: the monitor is never held during I/O.
 */
final class Tail {
    /** Written bytes stay for the journal and for readers that are just behind. */
    private static final int CACHED_BYTES = 256 << 10;

    private static final int IDLE_SWEEPS = 5;

    /** Uses bytes of the tail in place, and returns how many. It must not keep the buffer. */
    interface Sink {
        int take(ByteBuffer bytes) throws IOException;
    }

    private static final class Chunk {
        final ByteBuffer bytes;
        final long start;

        /** The tail, and each {@link Sink} that is running. */
        int holders = 1;

        Chunk(ByteBuffer bytes, long start) {
            this.bytes = bytes;
            this.start = start;
        }

        long end() {
            return start + bytes.capacity();
        }
    }

    private final TailMemory memory;
    private final List<Chunk> chunks = new ArrayList<>(2);
    private long written;
    private long end;
    private boolean caching;
    private long endAtLastSweep;
    private long endAtEarlierSweep;
    private int idleSweeps;

    Tail(TailMemory memory, long position) {
        this.memory = memory;
        this.written = position;
        this.end = position;
        this.endAtLastSweep = position;
        this.endAtEarlierSweep = position;
    }

    boolean isIn(TailMemory other) {
        return memory.equals(other);
    }

    synchronized long start() {
        return chunks.isEmpty() ? end : chunks.getFirst().start;
    }

    synchronized long written() {
        return written;
    }

    synchronized long end() {
        return end;
    }

    synchronized long unwrittenBytes() {
        return end - written;
    }

    synchronized boolean holds(long position) {
        return position >= start() && position < end;
    }

    /** @param cached whether to keep the bytes for a while after they are written */
    synchronized void append(ByteBuffer src, long position, boolean cached) {
        Invariants.check(position == end, "an append is not at the end of the tail", position, end);
        caching = cached;
        while (src.hasRemaining()) {
            if (chunks.isEmpty() || chunks.getLast().end() == end) {
                long recent = end - (cached && !memory.isScarce() ? endAtEarlierSweep : written);
                chunks.add(new Chunk(memory.take(Math.max(src.remaining(), recent)), end));
            }
            Chunk last = chunks.getLast();
            int bytes = (int) Math.min(src.remaining(), last.end() - end);
            last.bytes.put((int) (end - last.start), src, src.position(), bytes);
            src.position(src.position() + bytes);
            memory.addUnwritten(newBlockBytes(end, end + bytes));
            end += bytes;
        }
    }

    private static long newBlockBytes(long from, long to) {
        return (Math.ceilDiv(to, Disk.BLOCK_BYTES) - Math.ceilDiv(from, Disk.BLOCK_BYTES)) * Disk.BLOCK_BYTES;
    }

    /** Copies bytes of one chunk. Returns how many, or -1 if it does not hold that position. */
    synchronized int read(ByteBuffer dst, long position) {
        if (!holds(position)) {
            return -1;
        }
        Chunk chunk = chunkAt(position);
        int bytes = available(chunk, position, dst.remaining());
        dst.put(dst.position(), chunk.bytes, (int) (position - chunk.start), bytes)
                .position(dst.position() + bytes);
        return bytes;
    }

    /** Like {@link #read}, without a copy. */
    int lend(long position, long bytesMax, Sink sink) throws IOException {
        Chunk chunk;
        ByteBuffer bytes;
        synchronized (this) {
            if (!holds(position)) {
                return -1;
            }
            chunk = chunkAt(position);
            bytes = chunk.bytes.slice((int) (position - chunk.start), available(chunk, position, bytesMax));
            chunk.holders++;
        }
        try {
            return sink.take(bytes);
        } finally {
            release(chunk);
        }
    }

    private int available(Chunk chunk, long position, long bytesMax) {
        return (int) Math.min(bytesMax, Math.min(end, chunk.end()) - position);
    }

    private Chunk chunkAt(long position) {
        int i = chunks.size() - 1;
        while (chunks.get(i).start > position) {
            i--;
        }
        return chunks.get(i);
    }

    private synchronized void release(Chunk chunk) {
        if (--chunk.holders == 0) {
            memory.giveBack(chunk.bytes);
        }
    }

    /** Writes what the file lacks below {@code to}. After a failure the bytes remain here, and it can be repeated. */
    void writeTo(DiskFile file, long to) throws IOException {
        while (written() < to) {
            long from = written();
            int bytes = lend(from, to - from, chunk -> {
                int length = chunk.remaining();
                file.restore(chunk, from);
                return length;
            });
            Invariants.check(bytes > 0, "the tail has lost bytes that its file lacks", from, to);
            markWritten(from + bytes);
        }
    }

    private synchronized void markWritten(long position) {
        memory.addUnwritten(-newBlockBytes(written, position));
        written = position;
        evictBelow(caching && !memory.isScarce() ? end - CACHED_BYTES : end);
    }

    private void evictBelow(long position) {
        while (!chunks.isEmpty() && Math.min(end, chunks.getFirst().end()) <= Math.min(position, written)) {
            release(chunks.removeFirst());
        }
    }

    /** Frees the written bytes from before the last sweep; an idle tail's last chunk a little later. Returns whether any remain. */
    synchronized boolean sweep() {
        idleSweeps = end == endAtLastSweep ? idleSweeps + 1 : 0;
        evictBelow(idleSweeps >= IDLE_SWEEPS ? end : endAtLastSweep - 1);
        endAtEarlierSweep = endAtLastSweep;
        endAtLastSweep = end;
        return !chunks.isEmpty();
    }

    synchronized void stopCaching() {
        caching = false;
        evictBelow(end);
    }

    /** Frees all memory, also that of unwritten bytes. */
    synchronized void free() {
        caching = false;
        markWritten(end);
    }
}
