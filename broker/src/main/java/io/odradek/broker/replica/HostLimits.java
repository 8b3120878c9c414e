package io.odradek.broker.replica;

/**
 * What the operating system, or a container, gives a process.
 *
 * @param openFiles how many files and connections it may have open
 * @param memoryBytes all the memory, in which the page cache is, too
 * @param heapBytes the maximum size of the Java heap
 */
public record HostLimits(long openFiles, long memoryBytes, long heapBytes) {
    /** With the default heap of 1 GiB, whatever this JVM has. */
    public HostLimits(long openFiles, long memoryBytes) {
        this(openFiles, memoryBytes, 1L << 30);
    }
}
