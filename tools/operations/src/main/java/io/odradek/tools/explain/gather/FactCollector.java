package io.odradek.tools.explain.gather;

import io.odradek.tools.cluster.NodeSecurity;
import io.odradek.tools.explain.facts.BrokerFacts;
import io.odradek.tools.explain.facts.ClusterFacts;
import io.odradek.tools.explain.facts.ClusterSample;
import io.odradek.tools.explain.facts.GroupFacts;
import io.odradek.tools.explain.facts.LogFacts;
import io.odradek.tools.explain.facts.NodeAddress;
import io.odradek.tools.explain.facts.ProposedConfigChange;
import io.odradek.tools.explain.facts.QuorumFacts;
import io.odradek.tools.explain.facts.Reachability;
import io.odradek.tools.explain.facts.TransactionFacts;
import io.odradek.tools.partitions.StopSafety;
import io.odradek.tools.state.ConfigView;
import io.odradek.tools.state.PartitionView;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.utils.Utils;

/**
 * Collects the facts that one diagnosis needs, starting with the brokers. A broker that fails to respond once is not
 * waited for again. Confined to one thread, and used for a single question.
 */
public final class FactCollector {
    /** Extra wait beyond the lag at which a voter counts as unavailable. */
    private static final long MARGIN_MS = 200;

    private final Admin admin;
    private final DiagnosisTiming timing;
    private final HedgedAdminCalls calls;
    private final NodeFactSource nodes;
    private final TopicFactSource topics;
    private final GroupFactSource groups;
    private final List<BrokerFacts> brokers;
    private final List<Integer> responsive;

    /**
     * @param knownBrokers the brokers that a {@link BootstrapProbe} found, or an empty list
     */
    public FactCollector(Admin admin, DiagnosisTiming timing, List<Node> knownBrokers) {
        this.admin = admin;
        this.timing = timing;
        this.calls = new HedgedAdminCalls(timing.timeout());
        this.nodes = new NodeFactSource(admin, calls);
        this.topics = new TopicFactSource(admin, calls);
        this.groups = new GroupFactSource(admin, calls);
        this.brokers = nodes.brokers(knownBrokers);
        this.responsive = brokers.stream()
                .filter(BrokerFacts::responds)
                .map(BrokerFacts::id)
                .toList();
    }

    /** The address of a responsive broker. If there is none, only {@link #nodes} may be called. */
    public Optional<NodeAddress> responsiveAddress() {
        return brokers.stream()
                .filter(BrokerFacts::responds)
                .map(BrokerFacts::address)
                .findFirst();
    }

    /** Collects facts about brokers and controllers only. */
    public ClusterFacts nodes() {
        QuorumFacts quorum = responsive.isEmpty() || allRespond() ? new QuorumFacts.Unknown() : nodes.quorum();
        return singleSample(quorum, List.of(), Map.of(), ClusterSample.NONE, LogFacts.NONE);
    }

    /** Probes the advertised addresses of all listeners of all brokers. */
    public Map<NodeAddress, Reachability> listeners() {
        return TcpProbe.of(
                brokers.stream()
                        .flatMap(broker -> broker.advertised().values().stream())
                        .filter(address -> !address.isWildcard() && address.port() > 0)
                        .toList(),
                timing.timeout());
    }

    /**
     * Whether the cluster is at {@code security.version} 0. The level is only read if a broker's config makes it
     * relevant.
     */
    public boolean isSecurityLegacy() {
        return brokers.stream()
                        .map(broker -> new NodeSecurity(broker.settings().values()))
                        .anyMatch(node -> node.ignoresAclsIfLegacy() || node.acceptsPlaintextIfLegacy())
                && nodes.isSecurityLegacy();
    }

    public ClusterFacts cluster() {
        return sampleTwice(everyPartition(), everyGroup(false), false);
    }

    public ClusterFacts topic(String topic, Predicate<PartitionView> wanted) {
        List<PartitionView> partitions =
                topics.partitions(List.of(topic)).stream().filter(wanted).toList();
        return partitions.isEmpty() ? nodes() : sampleTwice(partitions, Map.of(), false);
    }

    /** The result covers the partitions that the group consumes, and its partition of the offsets topic. */
    public ClusterFacts group(String name) {
        // Few users may describe this topic, and the diagnosis works without it.
        HedgedAdminCalls optionalCalls = new HedgedAdminCalls(timing.timeout());
        List<PartitionView> offsetsPartitions =
                new TopicFactSource(admin, optionalCalls).partitions(List.of(ClusterFacts.OFFSETS_TOPIC));
        if (offsetsPartitions.isEmpty() && optionalCalls.gaps().isEmpty()) {
            // No group exists yet, and describing one would create the offsets topic.
            return nodes();
        }
        List<PartitionView> coordinatorPartition = offsetsPartitions.stream()
                .filter(one -> one.id().partition() == Utils.abs(name.hashCode()) % offsetsPartitions.size())
                .toList();
        Map<String, GroupFacts> found = served(coordinatorPartition).size() == coordinatorPartition.size()
                ? groups.describe(List.of(name))
                : Map.of();
        Set<TopicPartition> read = found.values().stream()
                .flatMap(group -> group.partitions().stream())
                .collect(Collectors.toSet());
        List<PartitionView> partitions =
                topics.partitions(read.stream().map(TopicPartition::topic).toList());
        return sampleTwice(
                Stream.concat(coordinatorPartition.stream(), partitions.stream().filter(one -> read.contains(one.id())))
                        .distinct()
                        .toList(),
                found,
                true);
    }

    public ClusterFacts stop(Set<Integer> stopping) {
        // A controller that has just exited can only be detected by its growing lag.
        DeadlineWaits.sleepUntil(DeadlineWaits.nowMs() + StopSafety.VOTER_BEHIND_MS_MAX + MARGIN_MS);
        List<PartitionView> partitions = everyPartition().stream()
                .filter(one -> !Collections.disjoint(one.replicas(), stopping))
                .toList();
        Map<String, ConfigView> settings = topics.settings(partitions.stream());
        return singleSample(nodes.quorum(), partitions, settings, ClusterSample.NONE, LogFacts.NONE);
    }

    public ProposedConfigChange validate(ConfigResource resource, Map<String, String> wanted) {
        boolean isSingleBroker = resource.type() == ConfigResource.Type.BROKER && !resource.isDefault();
        if (isSingleBroker && responsive.stream().map(NodeFactSource::resource).noneMatch(resource::equals)) {
            return new ProposedConfigChange(
                    resource, wanted, Map.of(), false, "no broker " + resource.name() + " responds");
        }
        return new ConfigChangeValidator(admin, calls).validate(resource, wanted, responsive.getFirst());
    }

    /** Collects the partitions that a config change affects, and the records that a shorter retention would delete. */
    public ClusterFacts affectedBy(ProposedConfigChange change) {
        if (change.refusal() != null || !change.concernsTopics()) {
            return nodes();
        }
        ConfigResource resource = change.resource();
        List<PartitionView> partitions = resource.type() == ConfigResource.Type.TOPIC
                ? topics.partitions(List.of(resource.name()))
                : everyPartition().stream()
                        .filter(one ->
                                resource.isDefault() || one.replicas().contains(Integer.valueOf(resource.name())))
                        .toList();
        Map<String, ConfigView> settings = topics.settings(partitions.stream());
        Map<TopicPartition, Long> ages = new HashMap<>();
        partitions.forEach(
                one -> change.reducedLimit(settings.getOrDefault(one.topic(), ConfigView.UNKNOWN), "retention.ms")
                        .ifPresent(ms -> ages.put(one.id(), ms)));
        Set<TopicPartition> served = served(partitions);
        if (served.size() < partitions.size()) {
            calls.recordMissing("the contents of some partitions", "they have no responsive leader");
        }
        ages.keySet().retainAll(served);
        ClusterSample now = sample(responsive, ages.keySet(), ages.isEmpty() ? Map.of() : everyGroup(true), List.of());
        return singleSample(
                new QuorumFacts.Unknown(),
                partitions,
                settings,
                now,
                new LogFacts(starts(now.ends().keySet()), recent(ages, now), List.of()));
    }

    private ClusterFacts singleSample(
            QuorumFacts quorum,
            List<PartitionView> partitions,
            Map<String, ConfigView> settings,
            ClusterSample now,
            LogFacts logs) {
        return new ClusterFacts(brokers, quorum, partitions, settings, now, now, logs, calls.gaps());
    }

    /** Takes two samples, some seconds apart. */
    private ClusterFacts sampleTwice(
            List<PartitionView> partitions, Map<String, GroupFacts> watched, boolean anyLagCounts) {
        Map<String, ConfigView> settings = topics.settings(
                partitions.stream().filter(one -> !one.outOfSync().isEmpty()));
        ClusterSample before = sample(responsive, served(partitions), watched, brokers);
        Map<TopicPartition, Long> slowest = new HashMap<>();
        watched.values()
                .forEach(group ->
                        group.committed().forEach((partition, offset) -> slowest.merge(partition, offset, Math::min)));
        slowest.entrySet().removeIf(one -> one.getValue() >= before.ends().getOrDefault(one.getKey(), 0L));
        LogFacts lagging = new LogFacts(
                starts(slowest.keySet()),
                recent(
                        slowest.keySet().stream().collect(Collectors.toMap(one -> one, _ -> LogFacts.OVERDUE_MS)),
                        before),
                List.of());
        boolean mayBeStuck = watched.values().stream()
                        .anyMatch(group -> group.rebalancing()
                                || (anyLagCounts && group.committed().isEmpty()))
                || slowest.entrySet().stream()
                        .anyMatch(one -> anyLagCounts || lagging.isOverdue(one.getKey(), one.getValue()));
        DeadlineWaits.sleepUntil(before.atMs() + (mayBeStuck ? timing.groupWindow() : timing.window()).toMillis());

        ClusterSample after = sample(
                before.directories().keySet(),
                before.ends().keySet(),
                groups.describe(watched.keySet()),
                brokers.stream()
                        .filter(broker -> before.metrics().containsKey(broker.id()))
                        .toList());
        LogFacts logs = new LogFacts(lagging.starts(), lagging.recent(), transactions(before, after));
        QuorumFacts quorum = nodes.quorum();
        return new ClusterFacts(brokers, quorum, partitions, settings, before, after, logs, calls.gaps());
    }

    private ClusterSample sample(
            Collection<Integer> brokerIds,
            Set<TopicPartition> partitions,
            Map<String, GroupFacts> described,
            List<BrokerFacts> scraped) {
        var ends = topics.offsets(partitions, _ -> OffsetSpec.latest(), IsolationLevel.READ_UNCOMMITTED);
        var filled = ends.keySet().stream()
                .filter(one -> ends.getOrDefault(one, 0L) > 0)
                .toList();
        var stable = topics.offsets(filled, _ -> OffsetSpec.latest(), IsolationLevel.READ_COMMITTED);
        return new ClusterSample(
                DeadlineWaits.nowMs(), nodes.directories(brokerIds), ends, stable, described, nodes.metrics(scraped));
    }

    private List<TransactionFacts> transactions(ClusterSample before, ClusterSample after) {
        Map<TopicPartition, Long> blocked = new HashMap<>(after.stable());
        blocked.entrySet().removeIf(one -> one.getValue() >= before.ends().getOrDefault(one.getKey(), 0L));
        if (blocked.isEmpty()) {
            return List.of();
        }
        List<PartitionView> coordinators = topics.partitions(List.of("__transaction_state"));
        if (!allRespond() || served(coordinators).size() < coordinators.size()) {
            calls.recordMissing("open transactions", "a transaction coordinator does not respond");
            return List.of();
        }
        return new TransactionFactSource(admin, calls).blocking(blocked);
    }

    private Map<TopicPartition, Long> starts(Set<TopicPartition> partitions) {
        return topics.offsets(partitions, _ -> OffsetSpec.earliest(), IsolationLevel.READ_UNCOMMITTED);
    }

    /** For each partition, the first offset younger than the given age, or the end offset if all records are older. */
    private Map<TopicPartition, Long> recent(Map<TopicPartition, Long> agesMs, ClusterSample sample) {
        long now = System.currentTimeMillis();
        var recent = topics.offsets(
                agesMs.keySet(),
                one -> OffsetSpec.forTimestamp(Math.max(0, now - agesMs.getOrDefault(one, 0L))),
                IsolationLevel.READ_UNCOMMITTED);
        recent.replaceAll((partition, offset) -> offset < 0 ? sample.ends().getOrDefault(partition, 0L) : offset);
        return recent;
    }

    /** Brokers silently omit topics that the user may not describe, but DescribeLogDirs shows all of them. */
    private List<PartitionView> everyPartition() {
        Set<String> hidden = stored();
        Set<String> names = topics.names();
        hidden.removeAll(names);
        // When described by name, a topic that was deleted meanwhile is unknown, and a hidden one is recorded as a
        // missing fact.
        return topics.partitions(Stream.concat(names.stream(), hidden.stream()).toList());
    }

    private Set<String> stored() {
        return nodes.directories(responsive).values().stream()
                .flatMap(List::stream)
                .flatMap(directory -> directory.sizes().keySet().stream())
                .map(TopicPartition::topic)
                .collect(Collectors.toCollection(HashSet::new));
    }

    private Map<String, GroupFacts> everyGroup(boolean withEmpty) {
        if (!allRespond()) {
            calls.recordMissing("consumer groups", "listing them needs a response from every broker");
            return Map.of();
        }
        return groups.describe(groups.names(withEmpty));
    }

    private boolean allRespond() {
        return brokers.stream().allMatch(broker -> broker.fenced() || broker.responds());
    }

    private Set<TopicPartition> served(List<PartitionView> partitions) {
        return partitions.stream()
                .filter(one -> responsive.contains(one.leader()))
                .map(PartitionView::id)
                .collect(Collectors.toSet());
    }
}
