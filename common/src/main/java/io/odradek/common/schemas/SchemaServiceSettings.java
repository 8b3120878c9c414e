package io.odradek.common.schemas;

/**
 * What a {@link SchemaService} needs from its node.
 *
 * @param heapBytes the node's maximum heap, from which the limits on caches and requests are derived
 * @param registryBytes the heap that stored schemas may take
 * @param defaultCompatibility the name of the level that applies where no config sets one
 * @param modeMutable whether clients may change the registry's modes
 * @param proxyUrl the base of the URLs in the REST proxy's responses; empty to use each request's {@code Host}
 * @param consumerIdleMs how long a consumer instance of the REST proxy lives without a request
 */
public record SchemaServiceSettings(
        String clusterId,
        int nodeId,
        long heapBytes,
        long registryBytes,
        String defaultCompatibility,
        boolean modeMutable,
        boolean autoCreateTopics,
        String proxyUrl,
        int consumerIdleMs) {}
