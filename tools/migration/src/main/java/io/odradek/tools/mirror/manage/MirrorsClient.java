package io.odradek.tools.mirror.manage;

import io.odradek.client.Call;
import io.odradek.client.ClientLibrary;
import io.odradek.client.KafkaConnections;
import io.odradek.common.text.TerminalText;
import io.odradek.tools.cli.CommandException;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.AlterMirrorsRequest;
import io.odradek.wire.message.AlterMirrorsResponse;
import io.odradek.wire.message.ApiVersionsRequest;
import io.odradek.wire.message.ApiVersionsResponse;
import io.odradek.wire.message.DescribeMirrorsRequest;
import io.odradek.wire.message.DescribeMirrorsResponse;
import io.odradek.wire.message.DescribeMirrorsResponse.DescribedMirror;
import io.odradek.wire.message.MetadataRequest;
import io.odradek.wire.message.MetadataResponse;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.NetworkException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.jspecify.annotations.Nullable;

/** Sends the requests of cluster mirrors to one bootstrap broker, and to another once that one has failed. Not thread-safe. */
final class MirrorsClient implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** A start waits for the source, and for the copy of {@code _schemas}. */
    private static final Duration ALTER_TIMEOUT = Duration.ofMinutes(5);

    private final KafkaConnections connections;
    private @Nullable Node broker;

    MirrorsClient(Map<?, ?> settings) {
        this.connections = new KafkaConnections(settings, "kafka-cluster-mirrors");
    }

    /** Returns the result for each chosen topic. It is never retried. */
    List<AlterMirrorsResponse.TopicResult> alter(AlterMirrorsRequest request) {
        var _ = broker();
        try {
            return send(request).topics();
        } catch (RetriableException e) {
            throw new CommandException(e.getMessage() + " Check with --describe whether the change was made.", e);
        }
    }

    /** What a planned switch would leave behind. */
    List<AlterMirrorsResponse.Finding> check(AlterMirrorsRequest request) {
        try {
            return send(request).findings();
        } catch (RetriableException e) {
            throw new CommandException(String.valueOf(e.getMessage()), e);
        }
    }

    private AlterMirrorsResponse send(AlterMirrorsRequest request) {
        boolean hasOptions = !request.accept().isEmpty()
                || !request.fence().isEmpty()
                || request.moveClients()
                || request.keepAllRecords()
                || request.skipOffsets() != 0
                || !request.only().isEmpty();
        if (hasOptions) {
            requireOptions();
        }
        AlterMirrorsResponse response =
                call(broker(), request, hasOptions ? 1 : 0, AlterMirrorsResponse.class, ALTER_TIMEOUT);
        check(response.errorCode(), response.errorMessage(), "Alter");
        return response;
    }

    /** With an earlier version, the broker would skip them. */
    void requireOptions() {
        boolean lacksThem = call(broker(), ApiVersionsRequest.builder().build(), 0, ApiVersionsResponse.class, TIMEOUT)
                .apiKeys()
                .stream()
                .anyMatch(api -> api.apiKey() == ApiKey.ALTER_MIRRORS.id() && api.maxVersion() < 1);
        if (lacksThem) {
            throw new CommandException(
                    "The node at %s lacks --accept, --fence, --keep, --move-clients and --reverse: upgrade it."
                            .formatted(address(broker())));
        }
    }

    String clusterId() {
        var request = MetadataRequest.builder().topics(List.of()).build();
        return String.valueOf(
                call(broker(), request, 4, MetadataResponse.class, TIMEOUT).clusterId());
    }

    /**
     * @param mirror empty for all
     * @param live whether to include the brokers' progress and problems
     * @throws RetriableException if no broker responds
     */
    List<DescribedMirror> describe(String mirror, boolean live) {
        return describeAll(mirror, live).mirrors();
    }

    /** Also the fenced topics, if {@code mirror} is empty. */
    DescribeMirrorsResponse describeAll(String mirror, boolean live) {
        var request = new DescribeMirrorsRequest(mirror, List.of(), live, false);
        DescribeMirrorsResponse response = call(broker(), request, 0, DescribeMirrorsResponse.class, TIMEOUT);
        check(response.errorCode(), response.errorMessage(), "DescribeConfigs");
        return response;
    }

    private static void check(short code, @Nullable String message, String operation) {
        if (code == ErrorCode.CLUSTER_AUTHORIZATION_FAILED.code() && message == null) {
            throw new CommandException("Not authorized: this needs %s on the cluster.".formatted(operation));
        }
        if (code != 0) {
            throw new CommandException(reason(code, message));
        }
    }

    static String reason(short code, @Nullable String message) {
        return TerminalText.printable(Objects.requireNonNullElse(message, ErrorCode.forCode(code) + "."));
    }

    private <R extends Response> R call(Node node, Request request, int version, Class<R> type, Duration timeout) {
        try {
            return connections.call(node, request, version, type, timeout);
        } catch (UnsupportedVersionException e) {
            throw new CommandException(
                    "The node at %s has no cluster mirrors: --bootstrap-server must name a broker of the Odradek cluster that receives the copy."
                            .formatted(address(node)),
                    e);
        } catch (RetriableException e) {
            broker = null;
            throw new NetworkException("The broker at %s did not respond.".formatted(address(node)), e);
        }
    }

    private Node broker() {
        if (broker != null) {
            return broker;
        }
        List<Node> nodes = connections.bootstrapNodes();
        List<Call> calls =
                connections.callAll(nodes, ApiVersionsRequest.builder().build(), 0, TIMEOUT, 1);
        for (Call call : calls.stream()
                .sorted(Comparator.comparing(one -> !one.hasResponse()))
                .toList()) {
            try {
                var _ = call.response(ApiVersionsResponse.class);
                broker = call.node();
                return call.node();
            } catch (RetriableException _) {
                // Another may have rejected the credentials.
            }
        }
        throw new NetworkException("No broker responded at %s: check the address and the security settings."
                .formatted(nodes.stream().map(MirrorsClient::address).collect(Collectors.joining(","))));
    }

    private static String address(Node node) {
        return ClientLibrary.address(node.host(), node.port());
    }

    @Override
    public void close() {
        connections.close();
    }
}
