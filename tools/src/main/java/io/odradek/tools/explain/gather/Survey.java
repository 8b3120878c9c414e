package io.odradek.tools.explain.gather;

import io.odradek.tools.cluster.NodeSecurity;
import io.odradek.tools.explain.facts.Address;
import io.odradek.tools.explain.facts.Broker;
import io.odradek.tools.explain.facts.Change;
import io.odradek.tools.explain.facts.Facts;
import io.odradek.tools.explain.facts.Group;
import io.odradek.tools.explain.facts.Logs;
import io.odradek.tools.explain.facts.Partition;
import io.odradek.tools.explain.facts.Quorum;
import io.odradek.tools.explain.facts.Reach;
import io.odradek.tools.explain.facts.Sample;
import io.odradek.tools.explain.facts.Settings;
import io.odradek.tools.explain.facts.Transaction;
import io.odradek.tools.partitions.Stopping;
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
 * Confined to one thread, and used for one question: which facts it needs, in which order. It begins with the brokers.
 * Whoever has not answered once is not waited for again.
 */
public final class Survey {
    /** By which a silence is watched for longer than it takes to count. */
    private static final long MARGIN_MS = 200;

    private final Admin admin;
    private final Timing timing;
    private final Asking asking;
    private final NodeSource nodes;
    private final TopicSource topics;
    private final GroupSource groups;
    private final List<Broker> brokers;
    private final List<Integer> answering;

    /**
     * @param told the brokers that a {@link Bootstrap} learned of, or none
     */
    public Survey(Admin admin, Timing timing, List<Node> told) {
        this.admin = admin;
        this.timing = timing;
        this.asking = new Asking(timing.patience());
        this.nodes = new NodeSource(admin, asking);
        this.topics = new TopicSource(admin, asking);
        this.groups = new GroupSource(admin, asking);
        this.brokers = nodes.brokers(told);
        this.answering =
                brokers.stream().filter(Broker::answers).map(Broker::id).toList();
    }

    /** A broker that answers. Without one, only {@link #nodes} may be asked. */
    public Optional<Address> entrance() {
        return brokers.stream().filter(Broker::answers).map(Broker::address).findFirst();
    }

    /** Brokers and controllers alone. */
    public Facts nodes() {
        Quorum quorum = answering.isEmpty() || allAnswer() ? new Quorum.Unknown() : nodes.quorum();
        return still(quorum, List.of(), Map.of(), Sample.NONE, Logs.NONE);
    }

    /** Tries what brokers advertise on all their listeners. */
    public Map<Address, Reach> listeners() {
        return Probes.of(
                brokers.stream()
                        .flatMap(broker -> broker.advertised().values().stream())
                        .filter(address -> !address.isWildcard() && address.port() > 0)
                        .toList(),
                timing.patience());
    }

    /** Whether the cluster is at {@code security.version} 0. It is only looked up where a broker's settings make that matter. */
    public boolean isSecurityLegacy() {
        return brokers.stream()
                        .map(broker -> new NodeSecurity(broker.settings().values()))
                        .anyMatch(node -> node.ignoresAclsIfLegacy() || node.acceptsPlaintextIfLegacy())
                && nodes.isSecurityLegacy();
    }

    public Facts cluster() {
        return watch(everyPartition(), everyGroup(false), false);
    }

    public Facts topic(String topic, Predicate<Partition> wanted) {
        List<Partition> partitions =
                topics.partitions(List.of(topic)).stream().filter(wanted).toList();
        return partitions.isEmpty() ? nodes() : watch(partitions, Map.of(), false);
    }

    /** The partitions are those it reads, and the one whose leader coordinates it. */
    public Facts group(String name) {
        // Few users may describe this topic, and the answer can do without.
        Asking aside = new Asking(timing.patience());
        List<Partition> homes = new TopicSource(admin, aside).partitions(List.of(Facts.OFFSETS_TOPIC));
        if (homes.isEmpty() && aside.gaps().isEmpty()) {
            // There is no group yet, and asking for one would create the topic.
            return nodes();
        }
        List<Partition> home = homes.stream()
                .filter(one -> one.id().partition() == Utils.abs(name.hashCode()) % homes.size())
                .toList();
        Map<String, Group> found = served(home).size() == home.size() ? groups.describe(List.of(name)) : Map.of();
        Set<TopicPartition> read = found.values().stream()
                .flatMap(group -> group.partitions().stream())
                .collect(Collectors.toSet());
        List<Partition> partitions =
                topics.partitions(read.stream().map(TopicPartition::topic).toList());
        return watch(
                Stream.concat(home.stream(), partitions.stream().filter(one -> read.contains(one.id())))
                        .distinct()
                        .toList(),
                found,
                true);
    }

    public Facts stop(Set<Integer> stopping) {
        // A controller that has just ended is known only by its silence.
        Waiting.sleepUntil(Waiting.nowMs() + Stopping.VOTER_BEHIND_MS_MAX + MARGIN_MS);
        List<Partition> partitions = everyPartition().stream()
                .filter(one -> !Collections.disjoint(one.replicas(), stopping))
                .toList();
        Map<String, Settings> settings = topics.settings(partitions.stream());
        return still(nodes.quorum(), partitions, settings, Sample.NONE, Logs.NONE);
    }

    public Change validate(ConfigResource resource, Map<String, String> wanted) {
        boolean isOfOneBroker = resource.type() == ConfigResource.Type.BROKER && !resource.isDefault();
        if (isOfOneBroker && answering.stream().map(NodeSource::resource).noneMatch(resource::equals)) {
            return new Change(resource, wanted, Map.of(), false, "no broker " + resource.name() + " answers");
        }
        return new ChangeSource(admin, asking).validate(resource, wanted, answering.getFirst());
    }

    /** The partitions that a change reaches, and what a shorter retention would take from them. */
    public Facts reachOf(Change change) {
        if (change.refusal() != null || !change.concernsTopics()) {
            return nodes();
        }
        ConfigResource resource = change.resource();
        List<Partition> partitions = resource.type() == ConfigResource.Type.TOPIC
                ? topics.partitions(List.of(resource.name()))
                : everyPartition().stream()
                        .filter(one ->
                                resource.isDefault() || one.replicas().contains(Integer.valueOf(resource.name())))
                        .toList();
        Map<String, Settings> settings = topics.settings(partitions.stream());
        Map<TopicPartition, Long> ages = new HashMap<>();
        partitions.forEach(one -> change.tighter(settings.getOrDefault(one.topic(), Settings.UNKNOWN), "retention.ms")
                .ifPresent(ms -> ages.put(one.id(), ms)));
        Set<TopicPartition> served = served(partitions);
        if (served.size() < partitions.size()) {
            asking.missed("what some partitions hold", "they have no leader that answers");
        }
        ages.keySet().retainAll(served);
        Sample now = sample(answering, ages.keySet(), ages.isEmpty() ? Map.of() : everyGroup(true), List.of());
        return still(
                new Quorum.Unknown(),
                partitions,
                settings,
                now,
                new Logs(starts(now.ends().keySet()), recent(ages, now), List.of()));
    }

    private Facts still(
            Quorum quorum, List<Partition> partitions, Map<String, Settings> settings, Sample now, Logs logs) {
        return new Facts(brokers, quorum, partitions, settings, now, now, logs, asking.gaps());
    }

    /** Takes two samples. */
    private Facts watch(List<Partition> partitions, Map<String, Group> watched, boolean anyLagCounts) {
        Map<String, Settings> settings = topics.settings(
                partitions.stream().filter(one -> !one.outOfSync().isEmpty()));
        Sample before = sample(answering, served(partitions), watched, brokers);
        Map<TopicPartition, Long> slowest = new HashMap<>();
        watched.values()
                .forEach(group ->
                        group.committed().forEach((partition, offset) -> slowest.merge(partition, offset, Math::min)));
        slowest.entrySet().removeIf(one -> one.getValue() >= before.ends().getOrDefault(one.getKey(), 0L));
        Logs lagging = new Logs(
                starts(slowest.keySet()),
                recent(slowest.keySet().stream().collect(Collectors.toMap(one -> one, _ -> Logs.OVERDUE_MS)), before),
                List.of());
        boolean mayBeStuck = watched.values().stream()
                        .anyMatch(group -> group.rebalancing()
                                || (anyLagCounts && group.committed().isEmpty()))
                || slowest.entrySet().stream()
                        .anyMatch(one -> anyLagCounts || lagging.isOverdue(one.getKey(), one.getValue()));
        Waiting.sleepUntil(before.atMs() + (mayBeStuck ? timing.groupWindow() : timing.window()).toMillis());

        Sample after = sample(
                before.directories().keySet(),
                before.ends().keySet(),
                groups.describe(watched.keySet()),
                brokers.stream()
                        .filter(broker -> before.metrics().containsKey(broker.id()))
                        .toList());
        Logs logs = new Logs(lagging.starts(), lagging.recent(), transactions(before, after));
        Quorum quorum = nodes.quorum();
        return new Facts(brokers, quorum, partitions, settings, before, after, logs, asking.gaps());
    }

    private Sample sample(
            Collection<Integer> asked,
            Set<TopicPartition> partitions,
            Map<String, Group> described,
            List<Broker> scraped) {
        var ends = topics.offsets(partitions, _ -> OffsetSpec.latest(), IsolationLevel.READ_UNCOMMITTED);
        var filled = ends.keySet().stream()
                .filter(one -> ends.getOrDefault(one, 0L) > 0)
                .toList();
        var stable = topics.offsets(filled, _ -> OffsetSpec.latest(), IsolationLevel.READ_COMMITTED);
        return new Sample(Waiting.nowMs(), nodes.directories(asked), ends, stable, described, nodes.metrics(scraped));
    }

    private List<Transaction> transactions(Sample before, Sample after) {
        Map<TopicPartition, Long> held = new HashMap<>(after.stable());
        held.entrySet().removeIf(one -> one.getValue() >= before.ends().getOrDefault(one.getKey(), 0L));
        if (held.isEmpty()) {
            return List.of();
        }
        List<Partition> coordinators = topics.partitions(List.of("__transaction_state"));
        if (!allAnswer() || served(coordinators).size() < coordinators.size()) {
            asking.missed("open transactions", "a coordinator does not answer");
            return List.of();
        }
        return new TransactionSource(admin, asking).holding(held);
    }

    private Map<TopicPartition, Long> starts(Set<TopicPartition> partitions) {
        return topics.offsets(partitions, _ -> OffsetSpec.earliest(), IsolationLevel.READ_UNCOMMITTED);
    }

    /** The first offset that is younger than each age; the end where all are older. */
    private Map<TopicPartition, Long> recent(Map<TopicPartition, Long> agesMs, Sample sample) {
        long now = System.currentTimeMillis();
        var recent = topics.offsets(
                agesMs.keySet(),
                one -> OffsetSpec.forTimestamp(Math.max(0, now - agesMs.getOrDefault(one, 0L))),
                IsolationLevel.READ_UNCOMMITTED);
        recent.replaceAll((partition, offset) -> offset < 0 ? sample.ends().getOrDefault(partition, 0L) : offset);
        return recent;
    }

    /** Brokers list only the topics that a user may describe, without a word; their log directories show all. */
    private List<Partition> everyPartition() {
        Set<String> hidden = stored();
        Set<String> names = topics.names();
        hidden.removeAll(names);
        // Asked by name, one that was deleted meanwhile is unknown, and one that is hidden leaves a gap.
        return topics.partitions(Stream.concat(names.stream(), hidden.stream()).toList());
    }

    private Set<String> stored() {
        return nodes.directories(answering).values().stream()
                .flatMap(List::stream)
                .flatMap(directory -> directory.sizes().keySet().stream())
                .map(TopicPartition::topic)
                .collect(Collectors.toCollection(HashSet::new));
    }

    private Map<String, Group> everyGroup(boolean withEmpty) {
        if (!allAnswer()) {
            asking.missed("consumer groups", "listing them needs an answer from every broker");
            return Map.of();
        }
        return groups.describe(groups.names(withEmpty));
    }

    private boolean allAnswer() {
        return brokers.stream().allMatch(broker -> broker.fenced() || broker.answers());
    }

    private Set<TopicPartition> served(List<Partition> partitions) {
        return partitions.stream()
                .filter(one -> answering.contains(one.leader()))
                .map(Partition::id)
                .collect(Collectors.toSet());
    }
}
