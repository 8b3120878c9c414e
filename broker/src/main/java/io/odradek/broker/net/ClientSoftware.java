package io.odradek.broker.net;

/**
 * The program at the other end of a connection, as it calls itself (KIP-511).
 *
 * @param port from which it connects
 */
public record ClientSoftware(String name, String version, int port) {
    public static final ClientSoftware UNKNOWN = new ClientSoftware("", "", 0);

    /** It is kept as long as the connection, which may be a stranger's. */
    private static final int MAX_LENGTH = 128;

    public ClientSoftware {
        name = normalize(name);
        version = normalize(version);
    }

    private static String normalize(String reported) {
        return reported.isEmpty() ? "unknown" : reported.substring(0, Math.min(reported.length(), MAX_LENGTH));
    }
}
