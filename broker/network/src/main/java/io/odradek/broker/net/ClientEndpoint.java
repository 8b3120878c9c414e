package io.odradek.broker.net;

/**
 * The remote address of a client connection.
 *
 * @param listener the name of the listener that accepted it
 */
record ClientEndpoint(String host, int port, String listener) {
    @Override
    public String toString() {
        return host + ":" + port + " at " + listener;
    }
}
