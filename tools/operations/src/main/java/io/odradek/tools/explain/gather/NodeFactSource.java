package io.odradek.tools.explain.gather;

import io.odradek.tools.explain.facts.BrokerFacts;
import io.odradek.tools.explain.facts.MetricSeries;
import io.odradek.tools.explain.facts.NodeAddress;
import io.odradek.tools.explain.facts.QuorumFacts;
import io.odradek.tools.explain.facts.Reachability;
import io.odradek.tools.state.ConfigView;
import io.odradek.tools.state.LogDirView;
import io.odradek.tools.state.QuorumView;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.DescribeLogDirsOptions;
import org.apache.kafka.clients.admin.DescribeMetadataQuorumOptions;
import org.apache.kafka.clients.admin.ListPartitionReassignmentsOptions;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TimeoutException;

/** Collects the state of brokers, their log directories and the controller quorum. */
record NodeFactSource(Admin admin, HedgedAdminCalls calls) {
    private static final long FENCING_MS = 2_000;

    /**
     * @param knownBrokers brokers that are already known; they are used if the admin client reaches no broker
     */
    List<BrokerFacts> brokers(List<Node> knownBrokers) {
        long startMs = DeadlineWaits.nowMs();
        // Contacting each broker by id first leaves the client with working connections, which it then prefers.
        Map<Integer, BrokerFacts> probedBrokers = probe(knownBrokers);
        boolean noneResponds =
                !knownBrokers.isEmpty() && probedBrokers.values().stream().noneMatch(BrokerFacts::responds);
        if (knownBrokers.isEmpty()) {
            probedBrokers.putAll(probe(registered()));
        }
        if (!noneResponds && !probedBrokers.isEmpty()) {
            // A broker that has just died looks like a wrong address until it is fenced.
            if (probedBrokers.values().stream().anyMatch(broker -> !broker.fenced() && !broker.responds())) {
                DeadlineWaits.sleepUntil(startMs + FENCING_MS);
            }
            probedBrokers.putAll(probe(registered().stream()
                    .filter(node -> {
                        BrokerFacts known = probedBrokers.get(node.id());
                        return known == null || known.fenced() != node.isFenced();
                    })
                    .toList()));
        }
        return List.copyOf(probedBrokers.values());
    }

    private Collection<Node> registered() {
        return calls.one(
                        "the list of brokers",
                        ms -> admin.describeCluster(new DescribeClusterOptions()
                                        .includeFencedBrokers(true)
                                        .timeoutMs(ms))
                                .nodes())
                .orElse(List.of());
    }

    private Map<Integer, BrokerFacts> probe(Collection<Node> nodes) {
        Map<NodeAddress, Reachability> probed =
                TcpProbe.of(nodes.stream().map(NodeFactSource::address).toList(), calls.timeout());
        HedgedAdminCalls.Results<ConfigResource, Config> configs = calls.attempt(
                nodes.stream()
                        .filter(node -> !node.isFenced() && probed.get(address(node)) == Reachability.CONNECTS)
                        .map(node -> resource(node.id()))
                        .toList(),
                (keys, ms) -> admin.describeConfigs(keys, new DescribeConfigsOptions().timeoutMs(ms))
                        .values()::get);
        Map<Integer, BrokerFacts> brokers = new TreeMap<>();
        for (Node node : nodes) {
            Config config = configs.values().get(resource(node.id()));
            Throwable failure = configs.failures().get(resource(node.id()));
            Reachability reach = probed.getOrDefault(address(node), Reachability.NO_ROUTE);
            if (config != null || failure instanceof AuthorizationException) {
                reach = Reachability.ANSWERS;
            }
            if (failure instanceof InvalidRequestException) {
                // A broker describes only its own config, so a different broker received the request.
                reach = Reachability.OTHER_BROKER;
            } else if (failure != null && !(failure instanceof TimeoutException)) {
                calls.recordMissing("the configuration of brokers (DescribeConfigs on the cluster)", failure);
            }
            brokers.put(
                    node.id(),
                    new BrokerFacts(
                            node.id(),
                            address(node),
                            node.isFenced(),
                            reach,
                            config == null ? ConfigView.UNKNOWN : ConfigView.ofBroker(config),
                            node.hasRack() ? node.rack() : ""));
        }
        return brokers;
    }

    private static NodeAddress address(Node node) {
        return new NodeAddress(node.host(), node.port());
    }

    static ConfigResource resource(int broker) {
        return new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(broker));
    }

    /** Without a quorum this request blocks the client's connections, so no other request runs concurrently. */
    QuorumFacts quorum() {
        String what = "the quorum (Describe on the cluster)";
        HedgedAdminCalls.Results<String, QuorumInfo> result = calls.attempt(
                Set.of(what),
                HedgedAdminCalls.single(
                        ms -> admin.describeMetadataQuorum(new DescribeMetadataQuorumOptions().timeoutMs(ms))
                                .quorumInfo()));
        QuorumInfo info = result.values().get(what);
        if (info == null) {
            if (result.failures().get(what) instanceof RetriableException) {
                return new QuorumFacts.Unresponsive();
            }
            result.failures().forEach(calls::recordMissing);
            return new QuorumFacts.Unknown();
        }

        Map<TopicPartition, List<Integer>> adding = new HashMap<>();
        calls.one(
                        "reassignments",
                        ms -> admin.listPartitionReassignments(new ListPartitionReassignmentsOptions().timeoutMs(ms))
                                .reassignments())
                .ifPresent(moves -> moves.forEach((partition, move) -> adding.put(partition, move.addingReplicas())));
        return new QuorumFacts.Available(QuorumView.of(info), adding);
    }

    Map<Integer, List<LogDirView>> directories(Collection<Integer> brokers) {
        Map<Integer, Map<String, LogDirDescription>> described = calls.each(
                "log directories (Describe on the cluster)",
                brokers,
                (keys, ms) -> admin.describeLogDirs(keys, new DescribeLogDirsOptions().timeoutMs(ms))
                        .descriptions()::get);
        Map<Integer, List<LogDirView>> directories = new HashMap<>();
        described.forEach((broker, all) -> directories.put(broker, LogDirView.of(all)));
        return directories;
    }

    Map<Integer, Map<MetricSeries, Double>> metrics(List<BrokerFacts> brokers) {
        Map<Integer, NodeAddress> addresses = new HashMap<>();
        brokers.forEach(broker -> broker.metrics().ifPresent(address -> addresses.put(broker.id(), address)));
        return DeadlineWaits.inParallel(
                addresses.keySet(),
                calls.timeout(),
                id -> () -> MetricsScraper.from(Objects.requireNonNull(addresses.get(id))));
    }
}
