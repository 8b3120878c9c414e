package io.odradek.broker.replica.partition;

/**
 * Which of a shard's writes are recent enough to be in the page cache still: the last {@code
 * windowBytes} of them. A write is known by how much was written before it. Confined to its shard.
 */
public final class RecentWriteWindow {
    private final long windowBytes;
    private long written;

    public RecentWriteWindow(long windowBytes) {
        this.windowBytes = windowBytes;
    }

    void wrote(int bytes) {
        written += bytes;
    }

    /** All the bytes that were written so far. */
    long written() {
        return written;
    }

    /** Whether what was written after the first {@code before} bytes is recent. */
    boolean isRecent(long before) {
        return written - before <= windowBytes;
    }

    /** Whether much was written after them, as such things go. */
    boolean isAging(long before) {
        return written - before > windowBytes / 8;
    }
}
