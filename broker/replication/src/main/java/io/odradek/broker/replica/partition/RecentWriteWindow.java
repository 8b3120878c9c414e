package io.odradek.broker.replica.partition;

/**
 * Estimates which of an event loop's writes are still in the page cache: the last {@code windowBytes} bytes. A write is
 * identified by the number of bytes written before it. Confined to its event loop.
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

    /** The total number of bytes written. */
    long written() {
        return written;
    }

    /** Whether the write that followed the first {@code before} bytes is still within the window. */
    boolean isRecent(long before) {
        return written - before <= windowBytes;
    }

    /** Whether more than one eighth of the window was written after the first {@code before} bytes. */
    boolean isAging(long before) {
        return written - before > windowBytes / 8;
    }
}
