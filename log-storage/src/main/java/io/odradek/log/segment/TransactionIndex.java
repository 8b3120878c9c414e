package io.odradek.log.segment;

import io.odradek.log.tail.LogFile;
import io.odradek.log.tail.WriteQueue;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * A segment's transaction index ({@code .txnindex}, in Apache Kafka's format): the aborted transactions whose markers
 * are in the segment, in marker order. Most segments have none, and then no file. Not thread-safe.
 */
public final class TransactionIndex {
    private static final short VERSION = 0;
    private static final int PRODUCER = 2;
    private static final int FIRST = 10;
    private static final int LAST = 18;
    private static final int STABLE = 26;
    private static final int ENTRY_BYTES = 34;

    private final IndexFile entries;

    private TransactionIndex(IndexFile entries) {
        this.entries = entries;
    }

    static TransactionIndex unopened(WriteQueue writes, Path directory, long baseOffset, String suffix, int entries) {
        return new TransactionIndex(
                IndexFile.unopened(writes, () -> path(directory, baseOffset, suffix), ENTRY_BYTES, entries));
    }

    static TransactionIndex existing(WriteQueue writes, Path directory, long baseOffset) throws IOException {
        return new TransactionIndex(IndexFile.existing(writes, () -> path(directory, baseOffset, ""), ENTRY_BYTES));
    }

    private static Path path(Path directory, long baseOffset, String suffix) {
        return SegmentFiles.of(directory, baseOffset, SegmentFiles.TRANSACTION_INDEX + suffix);
    }

    public int count() {
        return entries.count();
    }

    IndexFile entries() {
        return entries;
    }

    public AbortedTransaction get(int entry) throws IOException {
        return new AbortedTransaction(
                entries.longAt(entry, PRODUCER),
                entries.longAt(entry, FIRST),
                entries.longAt(entry, LAST),
                entries.longAt(entry, STABLE));
    }

    /** Returns the first entry whose marker is at or after {@code offset}; {@link #count} if there is none. */
    public int firstEndingFrom(long offset) throws IOException {
        int low = 0;
        int high = count();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (entries.longAt(middle, LAST) < offset) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    void add(AbortedTransaction transaction) {
        entries.slot()
                .putShort(VERSION)
                .putLong(transaction.producerId())
                .putLong(transaction.firstOffset())
                .putLong(transaction.lastOffset())
                .putLong(transaction.lastStableOffset());
    }

    /**
     * Removes the transactions whose markers are at or after {@code offset}. A crash may have left garbage there, so
     * their order is not trusted.
     */
    void truncateTo(long offset) throws IOException {
        entries.truncate(entriesBelow(offset));
    }

    int entriesBelow(long offset) throws IOException {
        int keep = 0;
        long last = -1;
        while (keep < count()) {
            long next = entries.longAt(keep, LAST);
            if (next <= last || next >= offset || entries.longAt(keep, FIRST) >= next) {
                break;
            }
            last = next;
            keep++;
        }
        return keep;
    }

    /** Writes the buffered entries to the file once the buffer is full. */
    void prepareAppend() throws IOException {
        if (entries.isTailFull()) {
            entries.writeTail();
        }
    }

    /** Writes all buffered entries, and returns the file to fsync, if there is one. */
    List<LogFile> seal() throws IOException {
        if (count() == 0 && !entries.isOpen()) {
            return List.of();
        }
        entries.writeTail();
        return List.of(entries.open());
    }

    boolean hasTail() {
        return entries.hasTail();
    }

    void closeHandle() throws IOException {
        entries.closeHandle();
    }
}
