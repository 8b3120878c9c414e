package io.odradek.tools.cluster;

import java.io.IOException;
import java.util.List;
import org.apache.kafka.clients.ApiVersions;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.DefaultHostResolver;
import org.apache.kafka.clients.ManualMetadataUpdater;
import org.apache.kafka.clients.NetworkClient;
import org.apache.kafka.clients.NetworkClientUtils;
import org.apache.kafka.clients.NodeApiVersions;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;

/**
 * Fetches one node's API versions. The public clients do not expose that response, so this uses the underlying
 * NetworkClient, with the same security configs.
 */
final class NodeVersionsClient implements AutoCloseable {

    private static final String CLIENT_ID = "broker-api-versions";
    private static final int IN_FLIGHT_MAX = 1;

    private final ApiVersions versions = new ApiVersions();
    private final Metrics metrics = new Metrics();
    private final NetworkClient client;
    private final int timeoutMs;

    NodeVersionsClient(AdminClientConfig config) {
        this.timeoutMs = config.getInt(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG);
        List<String> brokers = config.getList(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG);
        this.client = ClientUtils.createNetworkClient(
                config,
                brokers.isEmpty() ? config.getList(AdminClientConfig.BOOTSTRAP_CONTROLLERS_CONFIG) : brokers,
                CLIENT_ID,
                metrics,
                CLIENT_ID,
                new LogContext("[" + CLIENT_ID + "] "),
                versions,
                Time.SYSTEM,
                IN_FLIGHT_MAX,
                timeoutMs,
                null,
                new ManualMetadataUpdater(List.of()),
                new DefaultHostResolver(),
                null,
                null);
    }

    /** The API versions that {@code node} supports. */
    NodeApiVersions fetch(Node node) throws IOException {
        if (!NetworkClientUtils.awaitReady(client, node, Time.SYSTEM, timeoutMs)) {
            throw new IOException("no response within %d ms".formatted(timeoutMs));
        }
        NodeApiVersions supported = versions.get(node.idString());
        if (supported == null) {
            throw new IOException("the connection was lost");
        }
        return supported;
    }

    @Override
    public void close() {
        client.close();
        metrics.close();
    }
}
