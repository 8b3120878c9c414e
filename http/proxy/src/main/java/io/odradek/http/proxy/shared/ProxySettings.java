package io.odradek.http.proxy.shared;

import java.time.Duration;

/**
 * What the proxy needs to know of its node.
 *
 * @param heapBytes the node's maximum heap, from which all memory limits are derived
 * @param maxRequests the HTTP server's limit on requests in progress
 * @param maxStreams the HTTP server's limit on streams
 * @param autoCreateTopics the node's {@code auto.create.topics.enable}
 * @param advertisedUrl the base of the URLs in responses; empty to use each request's {@code Host} header
 * @param consumerIdleTimeout how long a consumer instance lives without a request
 */
public record ProxySettings(
        String clusterId,
        int nodeId,
        long heapBytes,
        int maxRequests,
        int maxStreams,
        boolean autoCreateTopics,
        String advertisedUrl,
        Duration consumerIdleTimeout) {
    public ProxySettings {
        advertisedUrl = advertisedUrl.strip().replaceAll("/+$", "");
    }
}
