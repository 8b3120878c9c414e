package io.odradek.broker.net;

/** What all connections of a port share. */
record SocketServerContext(
        SocketServerSettings settings, RequestMemory memory, ResponseMemory responseMemory, NetworkMetrics metrics, RateLimitedLogger rejections) {

    /**
     * A connection is being closed, and that is not the client's wish.
     *
     * @param reason to end a sentence that begins with the connection
     */
    void rejected(Object connection, String reason) {
        rejections.log("Closing the connection of {}: {}.", connection, reason);
        metrics.rejected();
    }
}
