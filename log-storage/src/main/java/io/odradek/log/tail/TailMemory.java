package io.odradek.log.tail;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The direct memory of the tails in one log directory: a pool of chunks whose sizes are powers of two. It refuses nothing; a
 * {@link WriteScheduler} keeps appends within the budget. Thread-safe: one monitor guards the pool.
 */
public final class TailMemory {
    static final int MIN_CHUNK_BYTES = 1 << 10;
    static final int MAX_CHUNK_BYTES = 256 << 10;

    private final long budgetBytes;
    private final Map<Integer, ArrayDeque<ByteBuffer>> spare = new TreeMap<>();
    private final AtomicLong usedBytes = new AtomicLong();
    private final AtomicLong unwrittenBytes = new AtomicLong();
    private long spareBytes;

    public TailMemory(long budgetBytes) {
        this.budgetBytes = budgetBytes;
    }

    public long budgetBytes() {
        return budgetBytes;
    }

    /** The capacity of the chunks that are in tails. */
    public long usedBytes() {
        return usedBytes.get();
    }

    /** The disk space that writing all tails would take, in whole blocks. */
    public long unwrittenBytes() {
        return unwrittenBytes.get();
    }

    /** Whether tails must do without the bytes that their files have, and without room to grow. */
    boolean isScarce() {
        return usedBytes() > budgetBytes / 4;
    }

    void addUnwritten(long bytes) {
        if (bytes != 0) {
            unwrittenBytes.addAndGet(bytes);
        }
    }

    /** Returns a chunk for this many bytes, or the largest there is. */
    ByteBuffer take(long bytes) {
        int size = Integer.highestOneBit(2 * Math.clamp(bytes, MIN_CHUNK_BYTES, MAX_CHUNK_BYTES) - 1);
        ByteBuffer reused = takeSpare(size);
        ByteBuffer chunk = reused == null ? ByteBuffer.allocateDirect(size) : reused;
        usedBytes.addAndGet(size);
        return chunk;
    }

    /** If there is none, it leaves chunks of other sizes to the garbage collector, so that a new one fits the budget. */
    private synchronized @Nullable ByteBuffer takeSpare(int size) {
        ByteBuffer chunk = sparesOf(size).pollLast();
        if (chunk != null) {
            spareBytes -= size;
            return chunk;
        }
        for (ArrayDeque<ByteBuffer> others : spare.values()) {
            while (!others.isEmpty() && usedBytes() + spareBytes + size > budgetBytes) {
                spareBytes -= others.removeFirst().capacity();
            }
        }
        return null;
    }

    synchronized void giveBack(ByteBuffer chunk) {
        if (usedBytes.getAndAdd(-chunk.capacity()) + spareBytes <= budgetBytes) {
            sparesOf(chunk.capacity()).addLast(chunk);
            spareBytes += chunk.capacity();
        }
    }

    private ArrayDeque<ByteBuffer> sparesOf(int size) {
        return spare.computeIfAbsent(size, _ -> new ArrayDeque<>());
    }
}
