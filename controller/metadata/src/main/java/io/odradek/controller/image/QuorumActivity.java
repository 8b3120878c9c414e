package io.odradek.controller.image;

/**
 * A controller's vote, and its totals of metadata replication since it started, for monitoring.
 *
 * @param votedFor the node that it voted for in the current epoch, or -1
 * @param appended the batches that it appended as the leader
 * @param fetched the batches that it received from a leader
 * @param commitNanos the sum of the latencies of its {@code commits}
 */
public record QuorumActivity(
        int votedFor,
        long appended,
        long fetched,
        long commits,
        long commitNanos,
        long bytesSent,
        long bytesReceived,
        long requestsSent,
        long responsesReceived) {}
