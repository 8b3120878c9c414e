package io.odradek.tools.explain.gather;

import io.odradek.tools.cli.Launcher;
import io.odradek.tools.explain.facts.Address;
import io.odradek.tools.explain.facts.Reach;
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
 * What the bootstrap addresses themselves say. The admin client leaves them for the advertised addresses at once, and
 * where those are wrong it only times out; so this asks by the network client beneath it, with the same security.
 *
 * @param told the brokers that clients are told of
 * @param failed the addresses without an answer
 * @param refusal why authentication failed, if it did
 */
public record Bootstrap(
        List<Address> answering,
        List<Node> told,
        Map<Address, Reach> failed,
        @Nullable String refusal) {
    private static final String CLIENT_ID = "kafka-explain";

    private record Reply(List<Node> told, @Nullable String refusal) {}

    /** Asks all addresses at once. */
    public static Bootstrap ask(List<Address> addresses, AdminClientConfig config, Duration patience) {
        // On a busy machine, loading the protocol's classes takes seconds, which must not count as a broker's silence.
        var _ = NodeApiVersions.create();
        Bootstrap first = askOnce(addresses, config, patience);
        return first.answering.isEmpty() && first.refusal == null ? askOnce(addresses, config, patience) : first;
    }

    private static Bootstrap askOnce(List<Address> addresses, AdminClientConfig config, Duration patience) {
        Map<Address, Reach> failed = Probes.of(addresses, patience);
        Map<Address, Reply> replies;
        try (Metrics metrics = new Metrics()) {
            replies = Waiting.inParallel(
                    addresses.stream()
                            .filter(address -> failed.get(address) == Reach.CONNECTS)
                            .toList(),
                    patience,
                    address -> {
                        // Made on this thread, so that a wrong setting is the caller's error.
                        NetworkClient client = client(address, config, metrics, patience);
                        return () -> greet(client, address, patience);
                    });
        }
        String refusal = replies.values().stream()
                .map(Reply::refusal)
                .filter(Objects::nonNull)
                .findAny()
                .orElse(null);
        replies.values().removeIf(reply -> reply.refusal != null);
        failed.keySet().removeAll(replies.keySet());
        return new Bootstrap(
                addresses.stream().filter(replies::containsKey).toList(),
                replies.values().stream().map(Reply::told).findAny().orElse(List.of()),
                Map.copyOf(failed),
                refusal);
    }

    private static NetworkClient client(Address address, AdminClientConfig config, Metrics metrics, Duration patience) {
        return ClientUtils.createNetworkClient(
                config,
                List.of(address.toString()),
                CLIENT_ID,
                metrics,
                address.toString(),
                new LogContext(),
                new ApiVersions(),
                Time.SYSTEM,
                1,
                (int) patience.toMillis(),
                null,
                new ManualMetadataUpdater(List.of()),
                new DefaultHostResolver(),
                null,
                null);
    }

    private static Reply greet(NetworkClient client, Address address, Duration patience) throws IOException {
        Node node = new Node(-1, address.host(), address.port());
        try (client) {
            if (!NetworkClientUtils.awaitReady(client, node, Time.SYSTEM, patience.toMillis())) {
                throw new IOException(address + " does not answer");
            }
            ClientRequest request = client.newClientRequest(
                    node.idString(), new MetadataRequest.Builder(List.of(), false), Time.SYSTEM.milliseconds(), true);
            var answer = (MetadataResponse) NetworkClientUtils.sendAndReceive(client, request, Time.SYSTEM)
                    .responseBody();
            return new Reply(List.copyOf(answer.brokers()), null);
        } catch (AuthenticationException e) {
            return new Reply(List.of(), Launcher.sentence(e));
        }
    }
}
