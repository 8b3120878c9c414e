package io.odradek.tools.explain.gather;

import io.odradek.client.ClientLibrary;
import io.odradek.common.id.ReservedTopics;
import io.odradek.tools.explain.facts.BrokerFacts;
import io.odradek.tools.explain.facts.BrokerReports;
import io.odradek.tools.explain.facts.BrokerStatus;
import io.odradek.tools.explain.facts.ClusterFacts;
import io.odradek.tools.explain.facts.ClusterSample;
import io.odradek.tools.explain.facts.ConsumerActivity;
import io.odradek.tools.explain.facts.DeletedTopicFacts;
import io.odradek.tools.explain.facts.FutureTimestamp;
import io.odradek.tools.explain.facts.GroupFacts;
import io.odradek.tools.explain.facts.LogFacts;
import io.odradek.tools.explain.facts.NextRecord;
import io.odradek.tools.explain.facts.NodeAddress;
import io.odradek.tools.explain.facts.ProposedConfigChange;
import io.odradek.tools.explain.facts.QuorumFacts;
import io.odradek.tools.explain.facts.Reachability;
import io.odradek.tools.explain.facts.TableFacts;
import io.odradek.tools.explain.facts.TieringFacts;
import io.odradek.tools.explain.facts.TransactionFacts;
import io.odradek.tools.partitions.StopSafety;
import io.odradek.tools.state.ConfigView;
import io.odradek.tools.state.PartitionView;
import io.odradek.wire.message.DescribeMirrorsResponse;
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
import org.jspecify.annotations.Nullable;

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
    private final LogFactSource logs;
    private final ReportSource reports;
    private final Map<String, ?> clientSettings;
    private final List<BrokerFacts> brokers;
    private final List<Integer> responsive;

    /**
     * @param knownBrokers the brokers that a {@link BootstrapProbe} found, or an empty list
     * @param settings those of the admin client
     */
    public FactCollector(Admin admin, DiagnosisTiming timing, List<Node> knownBrokers, Map<String, ?> settings) {
        this.clientSettings = settings;
        this.admin = admin;
        this.timing = timing;
        this.calls = new HedgedAdminCalls(timing.timeout());
        this.nodes = new NodeFactSource(admin, calls);
        this.topics = new TopicFactSource(admin, calls);
        this.groups = new GroupFactSource(admin, calls);
        this.logs = new LogFactSource(topics);
        this.brokers = nodes.brokers(knownBrokers);
        this.reports = new ReportSource(
                settings, brokers.stream().map(FactCollector::node).toList(), calls);
        this.responsive = brokers.stream()
                .filter(BrokerFacts::responds)
                .map(BrokerFacts::id)
                .toList();
    }

    private static Node node(BrokerFacts broker) {
        return new Node(broker.id(), broker.address().host(), broker.address().port());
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
     * Call it before collecting {@link ClusterFacts}, which list what is missing.
     *
     * @param names topics; empty for all
     */
    public DescribeMirrorsResponse mirrors(List<String> names) {
        return reports.mirrors(responsive.getFirst(), names);
    }

    /**
     * Call it before collecting {@link ClusterFacts}, which list what is missing, and {@link #withAges} afterwards.
     *
     * @param topic empty for all
     */
    public TableFacts tables(String topic) {
        return new TableFacts(reports.tables(responsive.getFirst(), topic), Map.of());
    }

    /** Looks up which records the tables should have by now, where their groups have overdue ones. */
    public TableFacts withAges(TableFacts tables, ClusterFacts facts) {
        Map<TopicPartition, Long> ages = new HashMap<>();
        for (var table : tables.tables()) {
            GroupFacts group = facts.after().groups().get(table.group());
            long delayMs = facts.topics()
                    .getOrDefault(table.topic(), ConfigView.UNKNOWN)
                    .number("delivery.delay.ms", 0);
            for (TopicPartition partition : TableFacts.partitions(table)) {
                Long offset = group == null ? null : group.committed().get(partition);
                if (offset != null && facts.logs().isOverdue(partition, offset)) {
                    ages.put(partition, Math.min(delayMs, Long.MAX_VALUE / 2) + TableFacts.allowedLagMs(table));
                }
            }
        }
        return new TableFacts(tables.tables(), logs.recent(ages, facts.after()));
    }

    /** @param workers groups that are covered even if they have no members */
    public ClusterFacts cluster(Set<String> workers) {
        List<PartitionView> partitions = everyPartition();
        Map<String, GroupFacts> watched = new HashMap<>(everyGroup(false));
        watched.putAll(groups.describe(
                workers.stream().filter(name -> !watched.containsKey(name)).toList()));
        return sampleTwice(partitions, watched, false);
    }

    /** @param workers the groups to cover */
    public ClusterFacts topic(String topic, Predicate<PartitionView> wanted, Set<String> workers) {
        List<PartitionView> partitions =
                topics.partitions(List.of(topic)).stream().filter(wanted).toList();
        return partitions.isEmpty() ? nodes() : sampleTwice(partitions, groups.describe(workers), false);
    }

    /** The result covers the partitions that the group consumes, and its partition of the offsets topic. */
    public ClusterFacts group(String name) {
        // Few users may describe this topic, and the diagnosis works without it.
        HedgedAdminCalls optionalCalls = new HedgedAdminCalls(timing.timeout());
        List<PartitionView> offsetsPartitions =
                new TopicFactSource(admin, optionalCalls).partitions(List.of(ReservedTopics.GROUPS));
        if (offsetsPartitions.isEmpty() && optionalCalls.gaps().isEmpty()) {
            // No group exists yet, and describing one would create the offsets topic.
            return nodes();
        }
        List<PartitionView> coordinatorPartition = offsetsPartitions.stream()
                .filter(one -> one.id().partition() == ClientLibrary.coordinatorOf(name, offsetsPartitions.size()))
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

    /** @param group if not null, the topics whose deletion took offsets from this group are covered too */
    public DeletedTopicFacts deletedTopics(Set<String> names, @Nullable String group) {
        List<Node> sources = brokers.stream()
                .filter(BrokerFacts::responds)
                .map(FactCollector::node)
                .toList();
        return new DeletedTopicSource(admin, clientSettings, sources, timing.timeout()).collect(names, group);
    }

    public ClusterFacts stop(Set<Integer> stopping) {
        // A controller that has just exited can only be detected by its growing lag.
        DeadlineWaits.sleepUntil(DeadlineWaits.nowMs() + StopSafety.VOTER_BEHIND_MS_MAX + MARGIN_MS);
        List<PartitionView> partitions = everyPartition();
        Map<String, ConfigView> settings =
                topics.settings(partitions.stream().filter(one -> !Collections.disjoint(one.replicas(), stopping)));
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
        boolean hasStore = brokers.stream()
                .anyMatch(one ->
                        one.settings().list("remote.log.storage.system.enable").contains("true"));
        boolean needsGroups = !ages.isEmpty() || (hasStore && change.mayEndTiering());
        ClusterSample now = sample(responsive, ages.keySet(), needsGroups ? everyGroup(true) : Map.of(), List.of())
                .with(hasStore ? reports.status(responsive, ConsumerActivity.NONE) : BrokerReports.NONE);
        return singleSample(
                new QuorumFacts.Unknown(),
                partitions,
                settings,
                now,
                new LogFacts(logs.starts(now.ends().keySet()), logs.recent(ages, now), List.of()));
    }

    private ClusterFacts singleSample(
            QuorumFacts quorum,
            List<PartitionView> partitions,
            Map<String, ConfigView> settings,
            ClusterSample now,
            LogFacts found) {
        return new ClusterFacts(brokers, quorum, partitions, settings, now, now, found, calls.gaps());
    }

    /**
     * Takes two samples, some seconds apart.
     *
     * @param targeted whether the question is about the watched group
     */
    private ClusterFacts sampleTwice(
            List<PartitionView> partitions, Map<String, GroupFacts> watched, boolean targeted) {
        // A share group without members may still be blocked.
        List<Integer> traced = watched.isEmpty()
                        && partitions.stream().noneMatch(one -> one.topic().equals(ReservedTopics.SHARES))
                ? List.of()
                : responsive;
        BrokerReports firstReports = reports.status(responsive, reports.activity(traced, 0));
        ClusterSample before =
                sample(responsive, served(partitions), watched, brokers).with(firstReports);
        // A lookup by time would only wait for a store that is known to fail.
        TieringFacts tiering = firstReports.tiering();
        Set<TopicPartition> lagging = LogFactSource.lagging(before).stream()
                .filter(one -> !tiering.failsReads(one))
                .collect(Collectors.toSet());
        Map<TopicPartition, FutureTimestamp> future = targeted ? Map.of() : logs.future(before);
        Map<String, ConfigView> settings = topics.settings(partitions.stream()
                .filter(one -> !one.outOfSync().isEmpty()
                        || lagging.contains(one.id())
                        || future.containsKey(one.id())
                        || (tiering.newestBackup().isPresent() && !tiering.isTiered(one.topic()))));
        LogFacts ages = logs.ages(lagging, settings, before);
        DeadlineWaits.sleepUntil(before.atMs()
                + (mayBeStuck(before, ages, targeted) ? timing.groupWindow() : timing.window()).toMillis());

        ClusterSample after = sample(
                before.directories().keySet(),
                before.ends().keySet(),
                groups.describe(watched.keySet()),
                brokers.stream()
                        .filter(broker -> before.metrics().containsKey(broker.id()))
                        .toList());
        Set<Integer> reporting = firstReports.status().keySet();
        ConsumerActivity activity =
                reports.activity(traced.stream().filter(reporting::contains).toList(), after.atMs() - before.atMs());
        var probes = new HashMap<>(probe(
                partitions,
                LogFactSource.stopped(before, after.with(new BrokerReports(Map.of(), Set.of(), activity)), ages)));
        // A fetch also returns nothing while the leader is still downloading the records.
        probes.entrySet()
                .removeIf(one -> one.getValue() instanceof NextRecord.None
                        && tiering.isRemote(
                                one.getKey().partition(), one.getKey().offset()));
        LogFacts found =
                new LogFacts(ages.starts(), ages.recent(), transactions(before, after), ages.due(), probes, future);
        List<PartitionView> current = withLatestLeaders(partitions);
        QuorumFacts quorum = nodes.quorum();
        // The status comes last: it includes the corruption that the probes found, and shows who still reaches the
        // quorum.
        BrokerReports latest = reports.status(reporting, activity);
        var last = new BrokerReports(latest.status(), firstReports.unsupported(), activity, latest.tiering());
        if (quorum instanceof QuorumFacts.Unresponsive
                && last.status().values().stream().anyMatch(BrokerStatus::inService)) {
            calls.recordMissing(
                    "the quorum and reassignments",
                    "the broker that was asked does not reach the controllers, although others do");
            quorum = new QuorumFacts.Unknown();
        }
        return new ClusterFacts(brokers, quorum, current, settings, before, after.with(last), found, calls.gaps());
    }

    private static boolean mayBeStuck(ClusterSample sample, LogFacts ages, boolean targeted) {
        return sample.groups().values().stream()
                .anyMatch(group -> group.rebalancing()
                        || group.notReady()
                        || (targeted && group.committed().isEmpty())
                        || group.committed().entrySet().stream()
                                .anyMatch(one -> one.getValue() < sample.ends().getOrDefault(one.getKey(), 0L)
                                        && (targeted || ages.isOverdue(one.getKey(), one.getValue()))));
    }

    /** Describes again the partitions that had no leader, so that an election in progress is not reported. */
    private List<PartitionView> withLatestLeaders(List<PartitionView> partitions) {
        Map<TopicPartition, PartitionView> latest = new HashMap<>();
        topics.partitions(partitions.stream()
                        .filter(one -> !one.hasLeader())
                        .map(PartitionView::topic)
                        .toList())
                .forEach(one -> latest.put(one.id(), one));
        return partitions.stream()
                .map(one -> one.hasLeader() ? one : latest.getOrDefault(one.id(), one))
                .toList();
    }

    private Map<NextRecord.Position, NextRecord> probe(
            List<PartitionView> partitions, List<NextRecord.Position> positions) {
        if (positions.isEmpty()) {
            return Map.of();
        }
        Map<TopicPartition, Integer> leaders =
                partitions.stream().collect(Collectors.toMap(PartitionView::id, PartitionView::leader));
        Map<NodeAddress, List<NextRecord.Position>> byLeader = new HashMap<>();
        for (BrokerFacts broker : brokers) {
            List<NextRecord.Position> led = positions.stream()
                    .filter(one -> leaders.getOrDefault(one.partition(), -1) == broker.id())
                    .toList();
            if (!led.isEmpty()) {
                byLeader.put(broker.address(), led);
            }
        }
        return new RecordProbe(clientSettings, timing.timeout()).read(byLeader);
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
        List<PartitionView> coordinators = topics.partitions(List.of(ReservedTopics.TRANSACTIONS));
        if (!allRespond() || served(coordinators).size() < coordinators.size()) {
            calls.recordMissing("open transactions", "a transaction coordinator does not respond");
            return List.of();
        }
        return new TransactionFactSource(admin, calls)
                .blocking(blocked, () -> reports.transactionalProducers(responsive, coordinators.size()));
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
