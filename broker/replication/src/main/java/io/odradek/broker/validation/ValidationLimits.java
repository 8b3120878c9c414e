package io.odradek.broker.validation;

/**
 * The resources of one broker's schema validation.
 *
 * @param threads at least 2, because one topic never gets all of them
 * @param decompressedBytesMax the limit for one batch; each thread decompresses one at a time
 * @param retainedBytesMax the limit for the copies of all batches that no thread is working on
 */
public record ValidationLimits(int threads, int decompressedBytesMax, long retainedBytesMax) {
    private static final long HEAP_BYTES_PER_THREAD = 512L << 20;

    /** Decompression and recompression briefly hold up to three copies, so these buffers stay below half of the heap. */
    public static ValidationLimits of(int processors, long heapBytes) {
        int threads = (int) Math.max(2, Math.min(processors / 2, heapBytes / HEAP_BYTES_PER_THREAD));
        return new ValidationLimits(
                threads, (int) Math.min(Integer.MAX_VALUE, heapBytes / 8 / threads), heapBytes / 16);
    }
}
