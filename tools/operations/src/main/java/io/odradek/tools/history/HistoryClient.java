package io.odradek.tools.history;

import io.odradek.client.Call;
import io.odradek.client.ClientLibrary;
import io.odradek.client.KafkaConnections;
import io.odradek.common.history.HistoryEvent;
import io.odradek.common.history.HistoryProtocol;
import io.odradek.common.history.HistoryQuery;
import io.odradek.common.history.HistorySubject;
import io.odradek.common.history.NodeHistory;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.DescribeClusterRequest;
import io.odradek.wire.message.DescribeClusterResponse;
import io.odradek.wire.message.DescribeClusterResponse.DescribeClusterBroker;
import io.odradek.wire.message.DescribeHistoryRequest;
import io.odradek.wire.message.DescribeHistoryResponse;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.jspecify.annotations.Nullable;

/**
 * Reads a cluster's history: first that of every registered broker, fenced or not, and then, through one of them, that
 * of the controllers that are not among them.
 */
public final class HistoryClient {
    private final KafkaConnections connections;
    private final Duration timeout;
    private final HistoryQuery query;
    private final HistoryMerger merger;

    private HistoryClient(KafkaConnections connections, Duration timeout, HistoryQuery query) {
        this.connections = connections;
        this.timeout = timeout;
        this.query = query;
        this.merger = new HistoryMerger(query);
    }

    /**
     * Blocks for up to three times {@code timeout}, which applies to each step.
     *
     * @param configs an admin client's configs; ACLs apply to its principal
     * @throws IOException if no node's history can be read
     * @throws AuthorizationException if the client may not describe the query's subject
     * @throws org.apache.kafka.common.errors.AuthenticationException if the brokers reject its credentials
     */
    public static HistoryResult query(Map<?, ?> configs, HistoryQuery query, Duration timeout) throws IOException {
        try (var connections = new KafkaConnections(configs, "kafka-history")) {
            return new HistoryClient(connections, timeout, query).read();
        }
    }

    /** The events of those of {@code brokers} that return their history within {@code timeout}, oldest first. */
    public static List<HistoryEvent> availableEvents(
            Map<?, ?> configs, List<Node> brokers, HistoryQuery query, Duration timeout) {
        try (var connections = new KafkaConnections(configs, "kafka-history")) {
            var client = new HistoryClient(connections, timeout, query);
            client.readBrokers(brokers);
            return client.merger.result().events();
        } catch (AuthorizationException _) {
            return List.of();
        }
    }

    private HistoryResult read() throws IOException {
        List<Node> responsive = readBrokers(brokers());
        if (responsive.isEmpty()) {
            throw new IOException("No broker returned a history. " + merger.describeMissingNodes());
        }
        readControllers(responsive.getFirst());
        return merger.result();
    }

    /** Returns those that returned their history. */
    private List<Node> readBrokers(List<Node> brokers) {
        List<Node> responsive = new ArrayList<>();
        for (Call call : connections.callAll(brokers, request(false, List.of()), 0, timeout, brokers.size())) {
            if (add(call)) {
                responsive.add(call.node());
            }
        }
        return responsive;
    }

    private List<Node> brokers() throws IOException {
        List<Node> bootstrap;
        try {
            bootstrap = connections.bootstrapNodes();
        } catch (ConfigException e) {
            throw new IOException(e.getMessage(), e);
        }
        var request =
                DescribeClusterRequest.builder().includeFencedBrokers(true).build();
        List<Call> calls = connections.callAll(bootstrap, request, Short.MAX_VALUE, timeout, 1);
        for (Call call : calls.stream()
                .sorted(Comparator.comparing(one -> !one.hasResponse()))
                .toList()) {
            try {
                return call.response(DescribeClusterResponse.class).brokers().stream()
                        .sorted(Comparator.comparing(DescribeClusterBroker::isFenced)
                                .thenComparingInt(DescribeClusterBroker::brokerId))
                        .map(broker -> new Node(broker.brokerId(), broker.host(), broker.port()))
                        .toList();
            } catch (RetriableException | UnsupportedVersionException _) {
                // Another may have rejected the credentials.
            }
        }
        throw new IOException("No broker responded at %s: check the address and the security settings."
                .formatted(bootstrap.stream().map(HistoryClient::address).collect(Collectors.joining(","))));
    }

    private static String address(Node node) {
        return ClientLibrary.address(node.host(), node.port());
    }

    /** Returns whether the broker returned its history. */
    private boolean add(Call call) {
        int broker = call.node().id();
        DescribeHistoryResponse response;
        try {
            response = call.response(DescribeHistoryResponse.class);
        } catch (UnsupportedVersionException _) {
            merger.addMissing(broker, "unsupported", "it runs a release without history");
            return false;
        } catch (KafkaException _) {
            merger.addMissing(broker, "unreachable", "it did not respond at " + address(call.node()));
            return false;
        }
        ErrorCode error = ErrorCode.forCode(response.errorCode());
        if (error == denialOf(query.subject())) {
            throw ClientLibrary.exception(response.errorCode(), response.errorMessage());
        }
        try {
            merger.add(HistoryProtocol.decodeResponse(response.history()));
            return true;
        } catch (IOException _) {
            merger.addMissing(
                    broker,
                    "unavailable",
                    Objects.requireNonNullElse(response.errorMessage(), "its response is unreadable"));
            return false;
        }
    }

    private static @Nullable ErrorCode denialOf(@Nullable HistorySubject subject) {
        return subject == null
                ? null
                : switch (subject.type()) {
                    case TOPIC -> ErrorCode.TOPIC_AUTHORIZATION_FAILED;
                    case GROUP -> ErrorCode.GROUP_AUTHORIZATION_FAILED;
                    case TRANSACTIONAL_ID -> ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED;
                    case BROKER, CLUSTER -> ErrorCode.CLUSTER_AUTHORIZATION_FAILED;
                };
    }

    private void readControllers(Node broker) {
        List<Integer> known = merger.nodes().stream().map(NodeHistory::nodeId).toList();
        try {
            var response = connections.call(broker, request(true, known), 0, DescribeHistoryResponse.class, timeout);
            merger.add(HistoryProtocol.decodeResponse(response.history()));
        } catch (IOException | ApiException _) {
            merger.add(new HistoryProtocol.Response(
                    List.of(), List.of("broker " + broker.id() + " failed to read their histories")));
        }
    }

    private DescribeHistoryRequest request(boolean ofControllers, List<Integer> skippedNodes) {
        return new DescribeHistoryRequest(ByteBuffer.wrap(
                HistoryProtocol.encode(new HistoryProtocol.Request(query, ofControllers, skippedNodes))));
    }
}
