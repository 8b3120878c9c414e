package io.odradek.broker.net.handler;

/**
 * The software name and version that a client reports in ApiVersions (KIP-511).
 *
 * @param port the client's source port
 */
public record ClientSoftware(String name, String version, int port) {
    public static final ClientSoftware UNKNOWN = new ClientSoftware("", "", 0);

    /** The strings are truncated because they live as long as the connection, which may be unauthenticated. */
    private static final int MAX_LENGTH = 128;

    public ClientSoftware {
        name = normalize(name);
        version = normalize(version);
    }

    /** Whether it is librdkafka, or a binding of it that reports its own name. */
    public boolean isLibrdkafka() {
        return name.contains("rdkafka") || name.startsWith("confluent-kafka") || version.contains("rdkafka");
    }

    private static String normalize(String reported) {
        return reported.isEmpty() ? "unknown" : reported.substring(0, Math.min(reported.length(), MAX_LENGTH));
    }
}
