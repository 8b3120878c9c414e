package io.odradek.broker.replica;

import io.odradek.broker.replica.schedule.IdleSettings;

/**
 * The resource limits that the operating system or container imposes on this process.
 *
 * @param openFiles the maximum number of open files and connections
 * @param memoryBytes total memory, including the page cache
 * @param heapBytes the maximum size of the Java heap
 * @param idle when replicas release their share of these
 */
public record HostLimits(long openFiles, long memoryBytes, long heapBytes, IdleSettings idle) {
    public HostLimits(long openFiles, long memoryBytes, long heapBytes) {
        this(openFiles, memoryBytes, heapBytes, IdleSettings.DEFAULT);
    }
}
