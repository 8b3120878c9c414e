package io.odradek.broker.net;

/**
 * The other end of a connection.
 *
 * @param listener name of the listener it came through
 */
record ClientEndpoint(String host, int port, String listener) {
    @Override
    public String toString() {
        return host + ":" + port + " at " + listener;
    }
}
