package io.odradek.iceberg.runtime;

/** Divides the heap. What is left is for the consumer, the tables' metadata, and the files that are being written. Pure. */
record MemoryPlan(long heapBytes) {
    private static final long MIB = 1 << 20;

    /** Records that wait or are being written. */
    long recordBytes() {
        return heapBytes / 6;
    }

    /** The records of one table that are written at once. */
    long chunkBytes() {
        return Math.min(recordBytes() / 4, 128 * MIB);
    }

    /** The budget is checked after this much has been consumed. */
    long pollBytes() {
        return chunkBytes() / 16;
    }

    long keyIndexBytes() {
        return heapBytes * 3 / 10;
    }

    long fileBytes() {
        return Math.min(heapBytes / 20, 128 * MIB);
    }

    /** More than processors, because they also wait for the store. */
    int threads(int processors) {
        return Math.clamp(Math.min(2L * processors, heapBytes / (128 * MIB)), 2, 32);
    }
}
