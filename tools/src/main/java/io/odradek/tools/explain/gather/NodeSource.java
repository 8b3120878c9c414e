package io.odradek.tools.explain.gather;

import io.odradek.tools.cluster.NodeSecurity;
import io.odradek.tools.explain.facts.Address;
import io.odradek.tools.explain.facts.Broker;
import io.odradek.tools.explain.facts.Directory;
import io.odradek.tools.explain.facts.Quorum;
import io.odradek.tools.explain.facts.Reach;
import io.odradek.tools.explain.facts.Series;
import io.odradek.tools.explain.facts.Settings;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.DescribeFeaturesOptions;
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

/** Asks about brokers and controllers. */
record NodeSource(Admin admin, Asking asking) {
    private static final long FENCING_MS = 2_000;

    /**
     * @param told brokers that are known already; they stand where the admin client reaches nobody
     */
    List<Broker> brokers(List<Node> told) {
        long beganMs = Waiting.nowMs();
        // Asking each broker by name first leaves the client with connections that work, which it then prefers.
        Map<Integer, Broker> visited = visit(told);
        boolean isHopeless = !told.isEmpty() && visited.values().stream().noneMatch(Broker::answers);
        if (told.isEmpty()) {
            visited.putAll(visit(registered()));
        }
        if (!isHopeless && !visited.isEmpty()) {
            // A broker that has just died looks like a wrong address until it is fenced.
            if (visited.values().stream().anyMatch(broker -> !broker.fenced() && !broker.answers())) {
                Waiting.sleepUntil(beganMs + FENCING_MS);
            }
            visited.putAll(visit(registered().stream()
                    .filter(node -> {
                        Broker known = visited.get(node.id());
                        return known == null || known.fenced() != node.isFenced();
                    })
                    .toList()));
        }
        return List.copyOf(visited.values());
    }

    private Collection<Node> registered() {
        return asking.one(
                        "the list of brokers",
                        ms -> admin.describeCluster(new DescribeClusterOptions()
                                        .includeFencedBrokers(true)
                                        .timeoutMs(ms))
                                .nodes())
                .orElse(List.of());
    }

    private Map<Integer, Broker> visit(Collection<Node> nodes) {
        Map<Address, Reach> probed =
                Probes.of(nodes.stream().map(NodeSource::address).toList(), asking.patience());
        Asking.Answers<ConfigResource, Config> configs = asking.attempt(
                nodes.stream()
                        .filter(node -> !node.isFenced() && probed.get(address(node)) == Reach.CONNECTS)
                        .map(node -> resource(node.id()))
                        .toList(),
                (keys, ms) -> admin.describeConfigs(keys, new DescribeConfigsOptions().timeoutMs(ms))
                        .values()::get);
        Map<Integer, Broker> brokers = new TreeMap<>();
        for (Node node : nodes) {
            Config config = configs.values().get(resource(node.id()));
            Throwable failure = configs.failures().get(resource(node.id()));
            Reach reach = probed.getOrDefault(address(node), Reach.NO_ROUTE);
            if (config != null || failure instanceof AuthorizationException) {
                reach = Reach.ANSWERS;
            }
            if (failure instanceof InvalidRequestException) {
                // A broker describes no other than itself.
                reach = Reach.OTHER_BROKER;
            } else if (failure != null && !(failure instanceof TimeoutException)) {
                asking.missed("the configuration of brokers (DescribeConfigs on the cluster)", failure);
            }
            brokers.put(
                    node.id(),
                    new Broker(
                            node.id(),
                            address(node),
                            node.isFenced(),
                            reach,
                            config == null
                                    ? Settings.UNKNOWN
                                    : TopicSource.settings(
                                            config, ConfigEntry.ConfigSource.STATIC_BROKER_CONFIG, _ -> true)));
        }
        return brokers;
    }

    private static Address address(Node node) {
        return new Address(node.host(), node.port());
    }

    static ConfigResource resource(int broker) {
        return new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(broker));
    }

    /** Without a quorum this holds up the client's connections, so nothing is asked beside it. */
    Quorum quorum() {
        String what = "the quorum (Describe on the cluster)";
        Asking.Answers<String, QuorumInfo> answer = asking.attempt(
                Set.of(what),
                Asking.single(ms -> admin.describeMetadataQuorum(new DescribeMetadataQuorumOptions().timeoutMs(ms))
                        .quorumInfo()));
        QuorumInfo info = answer.values().get(what);
        if (info == null) {
            if (answer.failures().get(what) instanceof RetriableException) {
                return new Quorum.Silent();
            }
            answer.failures().forEach(asking::missed);
            return new Quorum.Unknown();
        }
        long now = info.voters().stream()
                .mapToLong(voter -> voter.lastCaughtUpTimestamp().orElse(0))
                .max()
                .orElse(0);
        List<Quorum.Voter> voters = info.voters().stream()
                .map(voter -> new Quorum.Voter(
                        voter.replicaId(),
                        voter.lastCaughtUpTimestamp().isPresent()
                                ? now - voter.lastCaughtUpTimestamp().getAsLong()
                                : Long.MAX_VALUE))
                .sorted(Comparator.comparingInt(Quorum.Voter::id))
                .toList();
        Map<TopicPartition, List<Integer>> adding = new HashMap<>();
        asking.one(
                        "reassignments",
                        ms -> admin.listPartitionReassignments(new ListPartitionReassignmentsOptions().timeoutMs(ms))
                                .reassignments())
                .ifPresent(moves -> moves.forEach((partition, move) -> adding.put(partition, move.addingReplicas())));
        return new Quorum.Led(info.leaderId(), voters, adding);
    }

    /** False where that is unknown, which leaves a gap. */
    boolean isSecurityLegacy() {
        return asking.one(
                        "the feature levels",
                        ms -> admin.describeFeatures(new DescribeFeaturesOptions().timeoutMs(ms))
                                .featureMetadata())
                .map(NodeSecurity::isLegacy)
                .orElse(false);
    }

    Map<Integer, List<Directory>> directories(Collection<Integer> brokers) {
        Map<Integer, Map<String, LogDirDescription>> described = asking.each(
                "log directories (Describe on the cluster)",
                brokers,
                (keys, ms) -> admin.describeLogDirs(keys, new DescribeLogDirsOptions().timeoutMs(ms))
                        .descriptions()::get);
        Map<Integer, List<Directory>> directories = new HashMap<>();
        described.forEach((broker, all) -> directories.put(
                broker,
                new TreeMap<>(all)
                        .entrySet().stream()
                                .map(one -> directory(one.getKey(), one.getValue()))
                                .toList()));
        return directories;
    }

    private static Directory directory(String path, LogDirDescription described) {
        Map<TopicPartition, Long> sizes = new HashMap<>();
        described.replicaInfos().forEach((partition, replica) -> {
            if (!replica.isFuture()) {
                sizes.put(partition, Math.max(0, replica.size()));
            }
        });
        return new Directory(
                path,
                described.error() != null,
                described.usableBytes().orElse(-1),
                described.totalBytes().orElse(-1),
                sizes);
    }

    Map<Integer, Map<Series, Double>> metrics(List<Broker> brokers) {
        Map<Integer, Address> addresses = new HashMap<>();
        brokers.forEach(broker -> broker.metrics().ifPresent(address -> addresses.put(broker.id(), address)));
        return Waiting.inParallel(
                addresses.keySet(),
                asking.patience(),
                id -> () -> Scrape.from(Objects.requireNonNull(addresses.get(id))));
    }
}
