package io.odradek.broker.net;

/**
 * Limits and socket options of client connections.
 *
 * @param frameBytesMax the maximum request size
 * @param inFlightMax the in-flight requests per connection at which reading pauses
 * @param requestBytesMax the maximum bytes of requests in memory across all connections
 * @param idleMs the idle time after which a connection is closed; -1 for never
 */
public record SocketServerSettings(
        int frameBytesMax,
        int inFlightMax,
        long requestBytesMax,
        int sendBufferBytes,
        int receiveBufferBytes,
        int backlog,
        int connectionsMax,
        int connectionsPerAddressMax,
        long idleMs) {}
