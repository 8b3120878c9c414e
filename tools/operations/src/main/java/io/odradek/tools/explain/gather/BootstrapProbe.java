package io.odradek.tools.explain.gather;

import io.odradek.tools.cli.Launcher;
import io.odradek.tools.explain.facts.NodeAddress;
import io.odradek.tools.explain.facts.Reachability;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.ApiVersions;
import org.apache.kafka.clients.ClientRequest;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.DefaultHostResolver;
import org.apache.kafka.clients.ManualMetadataUpdater;
import org.apache.kafka.clients.NetworkClient;
import org.apache.kafka.clients.NetworkClientUtils;
import org.apache.kafka.clients.NodeApiVersions;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;
import org.jspecify.annotations.Nullable;

/**
 * Sends a Metadata request directly to each bootstrap address. The admin client switches to the advertised addresses at
 * once and only times out if those are wrong, so this class uses the underlying network client, with the same security
 * settings.
 *
 * @param knownBrokers the brokers in the Metadata response
 * @param failed the addresses that did not respond
 * @param authenticationError why authentication failed, if it did
 */
public record BootstrapProbe(
        List<NodeAddress> responsive,
        List<Node> knownBrokers,
        Map<NodeAddress, Reachability> failed,
        @Nullable String authenticationError) {
    private static final String CLIENT_ID = "kafka-explain";

    private record Reply(List<Node> knownBrokers, @Nullable String authenticationError) {}

    /** Probes all addresses in parallel. */
    public static BootstrapProbe probe(List<NodeAddress> addresses, AdminClientConfig config, Duration timeout) {
        // On a busy machine, loading the protocol classes takes seconds, which must not count against a broker's
        // timeout.
        var _ = NodeApiVersions.create();
        BootstrapProbe first = probeOnce(addresses, config, timeout);
        return first.responsive.isEmpty() && first.authenticationError == null
                ? probeOnce(addresses, config, timeout)
                : first;
    }

    private static BootstrapProbe probeOnce(List<NodeAddress> addresses, AdminClientConfig config, Duration timeout) {
        Map<NodeAddress, Reachability> failed = TcpProbe.of(addresses, timeout);
        Map<NodeAddress, Reply> replies;
        try (Metrics metrics = new Metrics()) {
            replies = DeadlineWaits.inParallel(
                    addresses.stream()
                            .filter(address -> failed.get(address) == Reachability.CONNECTS)
                            .toList(),
                    timeout,
                    address -> {
                        // Created on this thread, so that an invalid client config fails the caller.
                        NetworkClient client = client(address, config, CLIENT_ID, metrics, timeout);
                        return () -> fetchMetadata(client, address, timeout);
                    });
        }
        String authenticationError = replies.values().stream()
                .map(Reply::authenticationError)
                .filter(Objects::nonNull)
                .findAny()
                .orElse(null);
        replies.values().removeIf(reply -> reply.authenticationError != null);
        failed.keySet().removeAll(replies.keySet());
        return new BootstrapProbe(
                addresses.stream().filter(replies::containsKey).toList(),
                replies.values().stream().map(Reply::knownBrokers).findAny().orElse(List.of()),
                Map.copyOf(failed),
                authenticationError);
    }

    static NetworkClient client(
            NodeAddress address, AdminClientConfig config, String clientId, Metrics metrics, Duration timeout) {
        return ClientUtils.createNetworkClient(
                config,
                List.of(address.toString()),
                clientId,
                metrics,
                address.toString(),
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

    private static Reply fetchMetadata(NetworkClient client, NodeAddress address, Duration timeout) throws IOException {
        Node node = new Node(-1, address.host(), address.port());
        try (client) {
            if (!NetworkClientUtils.awaitReady(client, node, Time.SYSTEM, timeout.toMillis())) {
                throw new IOException(address + " does not respond");
            }
            ClientRequest request = client.newClientRequest(
                    node.idString(), new MetadataRequest.Builder(List.of(), false), Time.SYSTEM.milliseconds(), true);
            var response = (MetadataResponse) NetworkClientUtils.sendAndReceive(client, request, Time.SYSTEM)
                    .responseBody();
            return new Reply(List.copyOf(response.brokers()), null);
        } catch (AuthenticationException e) {
            return new Reply(List.of(), Launcher.errorMessage(e));
        }
    }
}
