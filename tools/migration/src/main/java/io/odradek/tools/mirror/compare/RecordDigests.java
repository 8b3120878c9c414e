package io.odradek.tools.mirror.compare;

/**
 * The digests of one side's records of a partition, by index: offset, timestamp, and 64-bit hashes of key, value and
 * headers.
 */
public final class RecordDigests {
    /** The hash of a null key or value. */
    public static final long NULL = 0;

    public enum Field {
        OFFSET,
        KEY,
        VALUE,
        HEADERS,
        TIMESTAMP
    }

    private static final int FIELDS = Field.values().length;

    private final PagedLongArray pagedLongArray;
    private final long start;
    private long end;
    private long size;

    /**
     * @param start the offset at which reading starts
     */
    public RecordDigests(long start, PagedLongArray.Pages pages) {
        this.pagedLongArray = new PagedLongArray(pages);
        this.start = start;
        this.end = start;
    }

    /** Offsets must increase from call to call. */
    public void add(long offset, long key, long value, long headers, long timestamp) {
        pagedLongArray.set(slot(size, Field.OFFSET), offset);
        pagedLongArray.set(slot(size, Field.KEY), key);
        pagedLongArray.set(slot(size, Field.VALUE), value);
        pagedLongArray.set(slot(size, Field.HEADERS), headers);
        pagedLongArray.set(slot(size, Field.TIMESTAMP), timestamp);
        size++;
        end = offset + 1;
    }

    /** Records that there are no more records before {@code offset}. */
    public void advanceTo(long offset) {
        end = Math.max(end, offset);
    }

    public long start() {
        return start;
    }

    public long end() {
        return end;
    }

    public long size() {
        return size;
    }

    /** The offset of a record, or the end offset for the index after the last record. */
    public long offset(long index) {
        return index == size ? end : get(index, Field.OFFSET);
    }

    /** The index of the record that a consumer at {@code offset} reads next. */
    public long indexAt(long offset) {
        long low = 0;
        long high = size;
        while (low < high) {
            long middle = (low + high) >>> 1;
            if (offset(middle) < offset) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** An order-sensitive checksum over one field of the first {@code count} records. */
    public long checksum(Field field, long count) {
        long sum = 0;
        for (long i = 0; i < count; i++) {
            sum = mix(sum, get(i, field));
        }
        return sum;
    }

    /** Combines two hashes; their order matters. */
    public static long mix(long first, long second) {
        long mixed = (first + 1) * 0x9E3779B97F4A7C15L;
        mixed = ((mixed ^ (mixed >>> 32)) + second) * 0xBF58476D1CE4E5B9L;
        return mixed ^ (mixed >>> 29);
    }

    long get(long index, Field field) {
        return pagedLongArray.get(slot(index, field));
    }

    /** A hash of the fields that a record shares with its copy. */
    long identity(long index, boolean timed) {
        long content = mix(mix(get(index, Field.KEY), get(index, Field.VALUE)), get(index, Field.HEADERS));
        return timed ? mix(content, get(index, Field.TIMESTAMP)) : content;
    }

    @SuppressWarnings("EnumOrdinal") // The layout is never persisted.
    private static long slot(long index, Field field) {
        return index * FIELDS + field.ordinal();
    }
}
