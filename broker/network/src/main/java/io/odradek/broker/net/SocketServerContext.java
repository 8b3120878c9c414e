package io.odradek.broker.net;

/** The settings, memory budgets and metrics shared by all connections of a {@link SocketServer}. */
record SocketServerContext(
        SocketServerSettings settings,
        RequestMemory memory,
        ConnectionMemory connectionMemory,
        NetworkMetrics metrics,
        RateLimitedLogger rejections) {

    /**
     * Logs and counts a connection that the broker closes.
     *
     * @param reason the reason, as a lower-case phrase
     */
    void rejected(Object connection, String reason) {
        rejections.log("Closing the connection from {}: {}.", connection, reason);
        metrics.rejected();
    }
}
