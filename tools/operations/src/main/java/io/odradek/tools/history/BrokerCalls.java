package io.odradek.tools.history;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.ApiVersions;
import org.apache.kafka.clients.ClientResponse;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.DefaultHostResolver;
import org.apache.kafka.clients.ManualMetadataUpdater;
import org.apache.kafka.clients.NetworkClient;
import org.apache.kafka.clients.NodeApiVersions;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;

/**
 * Sends one request to several brokers in parallel. The admin client cannot send a history query, so this uses the
 * underlying NetworkClient, with the same security configs. Confined to one thread.
 */
final class BrokerCalls implements AutoCloseable {
    private static final String CLIENT_ID = "kafka-history";
    private static final long POLL_MS = 100;

    private final Metrics metrics = new Metrics();
    private final NetworkClient client;
    private final Duration timeout;

    BrokerCalls(AdminClientConfig config, Duration timeout) {
        this.timeout = timeout;
        // Loading the protocol classes must not count against a broker's timeout.
        var _ = NodeApiVersions.create();
        this.client = ClientUtils.createNetworkClient(
                config,
                config.getList(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG),
                CLIENT_ID,
                metrics,
                CLIENT_ID,
                new LogContext(),
                new ApiVersions(),
                Time.SYSTEM,
                1,
                (int) timeout.toMillis(),
                null,
                new ManualMetadataUpdater(List.of()),
                new DefaultHostResolver(),
                null,
                null);
    }

    /**
     * Returns the responses that arrive in time, or as soon as there are {@code enough}.
     *
     * @throws AuthenticationException if no broker responded and one rejected the credentials
     */
    Map<Node, AbstractResponse> send(Collection<Node> brokers, AbstractRequest.Builder<?> request, int enough) {
        long deadline = System.nanoTime() + timeout.toNanos();
        Map<String, Node> pending = new HashMap<>();
        brokers.forEach(broker -> pending.put(broker.idString(), broker));
        Set<Node> sent = new HashSet<>();
        Map<Node, AbstractResponse> responses = new LinkedHashMap<>();
        while (!pending.isEmpty() && responses.size() < enough && deadline - System.nanoTime() > 0) {
            if (Thread.interrupted()) {
                throw new InterruptException(new InterruptedException());
            }
            long nowMs = Time.SYSTEM.milliseconds();
            for (Node broker : pending.values()) {
                if (!sent.contains(broker) && client.ready(broker, nowMs)) {
                    sent.add(broker);
                    client.send(client.newClientRequest(broker.idString(), request, nowMs, true), nowMs);
                }
            }
            for (ClientResponse response : client.poll(POLL_MS, nowMs)) {
                Node broker = pending.remove(response.destination());
                if (broker != null && response.hasResponse()) {
                    responses.put(broker, response.responseBody());
                }
            }
            pending.values().removeIf(client::connectionFailed);
        }
        // A late response must not be taken for that of the next request.
        pending.keySet().forEach(client::close);
        if (responses.isEmpty()) {
            brokers.forEach(this::requireAuthenticated);
        }
        return responses;
    }

    private void requireAuthenticated(Node broker) {
        AuthenticationException failure = client.authenticationException(broker);
        if (failure != null) {
            throw failure;
        }
    }

    @Override
    public void close() {
        client.close();
        metrics.close();
    }
}
