package io.odradek.common.http;

/**
 * A finished request of an authenticated caller, for quotas, metrics and the audit log.
 *
 * @param route the route's name, or {@link #NO_ROUTE}; never text from the client
 * @param requestBytes the bytes of the body that were read, before decompression
 * @param elapsedNanos includes the time spent waiting for the client and for the cluster
 */
public record RequestSummary(String route, int status, long requestBytes, long responseBytes, long elapsedNanos) {
    public static final String NO_ROUTE = "unknown";
}
