package io.odradek.broker.coordinator.runtime;

import io.odradek.log.batch.Compression;

/**
 * The settings for reading and writing a coordinator's log.
 *
 * @param loadBytes the read size while loading; a larger batch is read whole
 * @param replyTimeoutMs how long a response may wait for its records to be committed
 * @param compression of appended batches
 * @param stepBytesMax the maximum size of a batch before compression, and so of the records of one request
 */
public record CoordinatorRuntimeSettings(
        int loadBytes, long replyTimeoutMs, Compression compression, int stepBytesMax) {
    /** The steps of one event-loop iteration share a batch up to this size. */
    static final int BATCH_BYTES = 1 << 20;

    private static final int STEP_BYTES_MAX = 64 << 20;

    /** The maximum decompressed size of a batch in the log. */
    static final int DECOMPRESSED_BYTES_MAX = 256 << 20;

    public CoordinatorRuntimeSettings(int loadBytes, long replyTimeoutMs, Compression compression) {
        this(loadBytes, replyTimeoutMs, compression, STEP_BYTES_MAX);
    }
}
