package io.odradek.tools.mirror.compare;

/** What is kept of one side's records of a partition, by their index: offset, time, and 64-bit hashes of the rest. */
public final class RecordDigests {
    /** The hash of a key or value that is null. */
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
     * @param start the offset at which reading begins
     */
    public RecordDigests(long start, PagedLongArray.Pages pages) {
        this.pagedLongArray = new PagedLongArray(pages);
        this.start = start;
        this.end = start;
    }

    /** Offsets rise from call to call. */
    public void add(long offset, long key, long value, long headers, long timestamp) {
        pagedLongArray.set(slot(size, Field.OFFSET), offset);
        pagedLongArray.set(slot(size, Field.KEY), key);
        pagedLongArray.set(slot(size, Field.VALUE), value);
        pagedLongArray.set(slot(size, Field.HEADERS), headers);
        pagedLongArray.set(slot(size, Field.TIMESTAMP), timestamp);
        size++;
        end = offset + 1;
    }

    /** There are no more records before {@code offset}. */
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

    /** Of a record; the end for the index behind the last one. */
    public long offset(long index) {
        return index == size ? end : get(index, Field.OFFSET);
    }

    /** Of the record that a consumer at {@code offset} gets next. */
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

    /** Over one field of the first {@code count} records, in their order. */
    public long checksum(Field field, long count) {
        long sum = 0;
        for (long i = 0; i < count; i++) {
            sum = mix(sum, get(i, field));
        }
        return sum;
    }

    /** A hash of two hashes, in which their order counts. */
    public static long mix(long first, long second) {
        long mixed = (first + 1) * 0x9E3779B97F4A7C15L;
        mixed = ((mixed ^ (mixed >>> 32)) + second) * 0xBF58476D1CE4E5B9L;
        return mixed ^ (mixed >>> 29);
    }

    long get(long index, Field field) {
        return pagedLongArray.get(slot(index, field));
    }

    /** What a record has in common with its copy. */
    long identity(long index, boolean timed) {
        long content = mix(mix(get(index, Field.KEY), get(index, Field.VALUE)), get(index, Field.HEADERS));
        return timed ? mix(content, get(index, Field.TIMESTAMP)) : content;
    }

    @SuppressWarnings("EnumOrdinal") // Nothing outlives the process.
    private static long slot(long index, Field field) {
        return index * FIELDS + field.ordinal();
    }
}
