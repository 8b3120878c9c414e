package io.odradek.broker.replica;

/**
 * The resource limits that the operating system or container imposes on this process.
 *
 * @param openFiles the maximum number of open files and connections
 * @param memoryBytes total memory, including the page cache
 * @param heapBytes the maximum size of the Java heap
 */
public record HostLimits(long openFiles, long memoryBytes, long heapBytes) {
    /** Assumes the default heap of 1 GiB, regardless of this JVM's. */
    public HostLimits(long openFiles, long memoryBytes) {
        this(openFiles, memoryBytes, 1L << 30);
    }
}
