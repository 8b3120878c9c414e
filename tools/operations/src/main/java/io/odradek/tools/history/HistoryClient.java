package io.odradek.tools.history;

import io.odradek.common.history.HistoryProtocol;
import io.odradek.common.history.HistoryQuery;
import io.odradek.common.history.HistorySubject;
import io.odradek.common.history.NodeHistory;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.DescribeClusterRequest;
import org.apache.kafka.common.requests.DescribeClusterResponse;
import org.apache.kafka.common.requests.DescribeConfigsRequest;
import org.apache.kafka.common.requests.DescribeConfigsResponse;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * Reads a cluster's history: first that of every registered broker, fenced or not, and then, through one of them, that
 * of the controllers that are not among them.
 */
public final class HistoryClient {
    private final BrokerCalls calls;
    private final HistoryQuery query;
    private final HistoryMerger merger;

    private HistoryClient(BrokerCalls calls, HistoryQuery query) {
        this.calls = calls;
        this.query = query;
        this.merger = new HistoryMerger(query);
    }

    /**
     * Blocks for up to three times {@code timeout}, which applies to each step.
     *
     * @param configs an admin client's configs; ACLs apply to its principal
     * @throws IOException if no node's history can be read
     * @throws org.apache.kafka.common.errors.AuthorizationException if the client may not describe the query's subject
     * @throws org.apache.kafka.common.errors.AuthenticationException if the brokers reject its credentials
     */
    public static HistoryResult query(Map<?, ?> configs, HistoryQuery query, Duration timeout) throws IOException {
        var config = new AdminClientConfig(configs);
        List<Node> bootstrap = bootstrapNodes(config.getList(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG));
        try (var calls = new BrokerCalls(config, timeout)) {
            return new HistoryClient(calls, query).read(bootstrap);
        }
    }

    private static List<Node> bootstrapNodes(List<String> addresses) throws IOException {
        List<Node> nodes = new ArrayList<>();
        for (String address : addresses) {
            String host = Utils.getHost(address);
            Integer port = host != null && address.matches(".*:[0-9]{1,5}") ? Utils.getPort(address) : null;
            if (port == null || port > 65_535) {
                throw new IOException("The bootstrap address '%s' is not of the form host:port".formatted(address));
            }
            nodes.add(new Node(-1 - nodes.size(), host, port));
        }
        return nodes;
    }

    private HistoryResult read(List<Node> bootstrap) throws IOException {
        List<Node> brokers = brokers(bootstrap);
        Map<Node, AbstractResponse> responses = calls.send(brokers, request(false, List.of()), brokers.size());
        List<Node> responsive = new ArrayList<>();
        for (Node broker : brokers) {
            if (add(broker, responses.get(broker))) {
                responsive.add(broker);
            }
        }
        if (responsive.isEmpty()) {
            throw new IOException("No broker returned a history. " + merger.describeMissingNodes());
        }
        readControllers(responsive.getFirst());
        return merger.result();
    }

    private List<Node> brokers(List<Node> bootstrap) throws IOException {
        var request =
                new DescribeClusterRequest.Builder(new DescribeClusterRequestData().setIncludeFencedBrokers(true));
        AbstractResponse response = calls.send(bootstrap, request, 1).values().stream()
                .findFirst()
                .orElseThrow(() ->
                        new IOException("No broker responded at %s: check the address and the security settings."
                                .formatted(String.join(
                                        ",",
                                        bootstrap.stream()
                                                .map(node -> Utils.formatAddress(node.host(), node.port()))
                                                .toList()))));
        return ((DescribeClusterResponse) response)
                .nodes().values().stream()
                        .sorted(Comparator.comparing(Node::isFenced).thenComparingInt(Node::id))
                        .toList();
    }

    /** Returns whether the broker returned its history. */
    private boolean add(Node broker, @Nullable AbstractResponse response) {
        if (response == null) {
            merger.addMissing(
                    broker.id(),
                    "unreachable",
                    "it did not respond at " + Utils.formatAddress(broker.host(), broker.port()));
            return false;
        }
        DescribeConfigsResult result = resultOf(response);
        Errors error = Errors.forCode(result.errorCode());
        if (error == denialOf(query.subject())) {
            throw error.exception(result.errorMessage());
        }
        // An earlier release takes the query for one of the cluster's configs, or rejects its resource type.
        if (error == Errors.INVALID_REQUEST || error == Errors.CLUSTER_AUTHORIZATION_FAILED) {
            merger.addMissing(broker.id(), "unsupported", "it runs a release without history");
            return false;
        }
        Optional<HistoryProtocol.Response> history = decode(result);
        history.ifPresentOrElse(
                merger::add,
                () -> merger.addMissing(
                        broker.id(),
                        "unavailable",
                        Objects.requireNonNullElse(result.errorMessage(), "its response is unreadable")));
        return history.isPresent();
    }

    private static @Nullable Errors denialOf(@Nullable HistorySubject subject) {
        return subject == null
                ? null
                : switch (subject.type()) {
                    case TOPIC -> Errors.TOPIC_AUTHORIZATION_FAILED;
                    case GROUP -> Errors.GROUP_AUTHORIZATION_FAILED;
                    case TRANSACTIONAL_ID -> Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED;
                    case BROKER, CLUSTER -> Errors.CLUSTER_AUTHORIZATION_FAILED;
                };
    }

    private void readControllers(Node broker) {
        List<Integer> known = merger.nodes().stream().map(NodeHistory::nodeId).toList();
        merger.add(Optional.ofNullable(
                        calls.send(List.of(broker), request(true, known), 1).get(broker))
                .flatMap(response -> decode(resultOf(response)))
                .orElseGet(() -> new HistoryProtocol.Response(
                        List.of(), List.of("broker " + broker.id() + " failed to read their histories"))));
    }

    private DescribeConfigsRequest.Builder request(boolean ofControllers, List<Integer> skippedNodes) {
        byte[] request = HistoryProtocol.encode(new HistoryProtocol.Request(query, ofControllers, skippedNodes));
        return new DescribeConfigsRequest.Builder(new DescribeConfigsRequestData()
                .setResources(List.of(new DescribeConfigsRequestData.DescribeConfigsResource()
                        .setResourceType(HistoryProtocol.RESOURCE_TYPE)
                        .setResourceName(HistoryProtocol.RESOURCE_NAME)
                        .setConfigurationKeys(HistoryProtocol.split(request)))));
    }

    private static DescribeConfigsResult resultOf(AbstractResponse response) {
        return ((DescribeConfigsResponse) response)
                .data().results().stream()
                        .findFirst()
                        .orElseGet(() -> new DescribeConfigsResult().setErrorCode(Errors.INVALID_REQUEST.code()));
    }

    private static Optional<HistoryProtocol.Response> decode(DescribeConfigsResult result) {
        try {
            return Optional.of(HistoryProtocol.decodeResponse(HistoryProtocol.join(
                    result.configs().stream().map(config -> config.value()).toList())));
        } catch (IOException e) {
            return Optional.empty(); // Also the result of an error, which has no configs.
        }
    }
}
