package io.odradek.tools.recovery.plan;

import io.odradek.tools.cli.CommandException;
import io.odradek.tools.transfer.plan.MetadataRecordFactory;
import io.odradek.tools.transfer.plan.TransferFindings;
import io.odradek.wire.api.ClusterLevel;
import io.odradek.wire.control.metadata.BrokerRegistrationRecord;
import io.odradek.wire.control.metadata.ClusterRecord;
import io.odradek.wire.control.metadata.FeatureRecord;
import io.odradek.wire.control.metadata.PartitionRecord;
import io.odradek.wire.control.metadata.ServedDirectory;
import io.odradek.wire.control.metadata.Uuid;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.control.recovery.DirectoryRename;
import io.odradek.wire.control.recovery.RecoveryInventory;
import io.odradek.wire.control.recovery.RecoveryState;
import io.odradek.wire.offline.OfflineController;
import io.odradek.wire.offline.OfflineQuorum;
import io.odradek.wire.offline.RecoveryGeneration;
import io.odradek.wire.upgrade.CertificateAdmission;
import io.odradek.wire.upgrade.RetiredFeatures;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The metadata of a recovered cluster, and the changes to each node's directories. All brokers start fenced. */
public final class RecoveryPlan {

    /** The keys of {@code server.properties} that a plan needs in the inventories, sorted. */
    public static final List<String> SETTING_KEYS = Stream.concat(
                    Stream.of(Safeguards.MIN_ISR, Safeguards.ALLOW_EVERYONE, RecoveredRemoteLogs.SYSTEM_ENABLE),
                    Arrays.stream(InternalTopic.values()).flatMap(topic -> topic.settingKeys().stream()))
            .sorted()
            .toList();

    /**
     * The operator's decisions, which must be the same on all nodes.
     *
     * @param nodesListed whether the operator has listed the nodes, so that none is missing by mistake
     * @param adopted topics to recover even if they look deleted, or another topic has their name
     * @param trustMetadata whether the operator knows that no config, ACL or user has changed after the surviving metadata
     */
    public record Options(boolean nodesListed, Collection<UUID> adopted, boolean trustMetadata) {}

    private final TransferFindings findings = new TransferFindings();
    private final SurveyedCluster cluster;
    private final String clusterId;
    private final BaseMetadata base;
    private final Safeguards safeguards;
    private final DirectoryEvidence evidence;
    private final RecoveredQuorum voters;
    private final RecoveryCounters counters;
    private final Map<Integer, List<DirectoryRename>> renames;
    private final OfflineQuorum.Snapshot snapshot;

    /** @throws CommandException if the operator has to supply or decide something */
    public RecoveryPlan(
            SortedMap<Integer, RecoveryInventory> nodes,
            Options options,
            OfflineController controller,
            OfflineQuorum quorum) {
        this.cluster = new SurveyedCluster(nodes, options);
        this.clusterId = cluster.clusterId();
        nodes.forEach((id, node) ->
                node.getNotesList().forEach(note -> findings.notes().add("node " + id + ": " + note)));
        this.base = new MetadataChoice(cluster, findings).choose(quorum);
        checkParticipants(options.nodesListed());
        this.safeguards = new Safeguards(
                cluster, base, base.isConfirmed() || (base.exists() && options.trustMetadata()), findings);
        this.evidence = new DirectoryEvidence(cluster, base);
        this.voters = RecoveredQuorum.of(cluster);
        this.counters = RecoveryCounters.of(cluster, base);

        Set<Uuid> adopted =
                options.adopted().stream().map(MetadataRecordFactory::id).collect(Collectors.toSet());
        List<RecoveredTopic> topics = new TopicChoice(cluster, base, evidence, adopted, findings).choose();
        DirectoryRenames adoptions = new DirectoryRenames(cluster);
        OfflineController.Replay metadata = controller.replay();
        addCluster(metadata, quorum);
        addBrokers(metadata);
        Map<Uuid, Integer> partitionCounts = addTopics(metadata, topics, adoptions);
        addSettings(metadata, topics, partitionCounts);
        this.renames = adoptions.build();
        this.snapshot = new OfflineQuorum.Snapshot(
                RecoveryGeneration.historyId(counters.generation(), cluster.fingerprint()),
                counters.offset(),
                counters.term(),
                voters.dynamicVoters(),
                metadata.snapshot());
        quorum.validate(snapshot.records());
    }

    private void checkParticipants(boolean nodesListed) {
        Set<Integer> missing = new TreeSet<>(base.voters());
        cluster.nodes().forEach(node -> missing.addAll(node.getStaticVotersList()));
        base.records().forEach(record -> missing.addAll(record.getPartition().getReplicasList()));
        missing.removeIf(cluster::contains);
        if (!nodesListed && !missing.isEmpty()) {
            throw new CommandException(
                    ("The nodes %s are missing: pass every node's --config, or run --survey on every node and pass all"
                                    + " their files as --inventories. If a node is lost, list the others with --nodes.")
                            .formatted(missing));
        }
        if (!nodesListed && !base.isCurrent()) {
            throw new CommandException(
                    "No current metadata survived, so it is unknown which brokers exist: list all nodes that take part with --nodes.");
        }
        if (!missing.isEmpty()) {
            findings.notes()
                    .add(
                            "the nodes %s take no part; read 'A node that returns later' in docs/operate/recovery.md before you start them"
                                    .formatted(missing));
        }
    }

    private void addCluster(OfflineController.Replay metadata, OfflineQuorum quorum) {
        metadata.accept(MetadataRecord.newBuilder()
                .setCluster(ClusterRecord.newBuilder().setClusterId(clusterId))
                .build());
        if (base.exists() && ClusterLevel.of(base.records()) < ClusterLevel.LATEST) {
            findings.notes().add(RetiredFeatures.FINALIZED);
        }
        // The previous release would ignore the gaps in offsets, so it must not start on this metadata.
        RetiredFeatures.finalized(base.exists() ? base.records() : quorum.defaultFeatures())
                .forEach(metadata::accept);
        metadata.accept(MetadataRecord.newBuilder()
                .setFeature(FeatureRecord.newBuilder().setName("kraft.version").setLevel(voters.isDynamic() ? 1 : 0))
                .build());
        metadata.accept(MetadataRecordFactory.nextProducerId(counters.nextProducerId()));
    }

    /** A broker that takes no part keeps its registration, by which the controller recognizes its directories. */
    private void addBrokers(OfflineController.Replay metadata) {
        Stream.concat(
                        base.brokers().values().stream()
                                .map(broker -> broker.toBuilder().setInControlledShutdown(false)),
                        cluster.nodes().stream()
                                .filter(RecoveryInventory::getBroker)
                                .map(node -> registration(node.getNodeId())))
                .forEach(broker -> metadata.accept(MetadataRecord.newBuilder()
                        .setBrokerRegistration(broker.setFenced(true))
                        .build()));
    }

    /** Without listeners, like an imported broker's, so that the controller accepts only these directories. */
    private BrokerRegistrationRecord.Builder registration(int id) {
        BrokerRegistrationRecord.Builder broker = BrokerRegistrationRecord.newBuilder()
                .setBrokerId(id)
                .setRack(evidence.registration(id).getRack());
        for (int index : cluster.logDirs(id)) {
            Uuid directory = cluster.newDirectoryId(id, index);
            broker.addLogDirs(directory)
                    .addServed(
                            ServedDirectory.newBuilder().setDirectory(directory).setOffset(counters.offset()));
        }
        evidence.registration(id).getServedList().stream()
                .filter(served -> evidence.isAbsent(id, served.getDirectory()))
                .forEach(broker::addServed);
        return broker;
    }

    /** Returns the partition count of each topic. */
    private Map<Uuid, Integer> addTopics(
            OfflineController.Replay metadata, List<RecoveredTopic> topics, DirectoryRenames adoptions) {
        Map<Uuid, Integer> partitionCounts = new HashMap<>();
        PartitionPlanner planner = new PartitionPlanner(cluster, base, evidence, adoptions, counters, findings);
        for (RecoveredTopic topic : topics) {
            List<PartitionRecord> partitions = planner.plan(topic);
            partitionCounts.put(topic.id(), partitions.size());
            if (!partitions.isEmpty()) {
                metadata.accept(MetadataRecordFactory.topic(topic.name(), topic.id()));
            }
            partitions.forEach(partition -> metadata.accept(
                    MetadataRecord.newBuilder().setPartition(partition).build()));
        }
        return partitionCounts;
    }

    private void addSettings(
            OfflineController.Replay metadata, List<RecoveredTopic> topics, Map<Uuid, Integer> partitionCounts) {
        Set<String> configured = topics.stream()
                .filter(RecoveredTopic::hasConfigs)
                .map(RecoveredTopic::name)
                .collect(Collectors.toSet());
        RetainedTopics retained = new RetainedTopics(base, evidence);
        RecoveredRemoteLogs remoteLogs = new RecoveredRemoteLogs(partitionCounts, retained, findings);
        for (MetadataRecord record : base.records()) {
            boolean isOfOtherTopic = record.getConfig().getResourceType() == MetadataRecordFactory.TOPIC
                    && !configured.contains(record.getConfig().getResourceName());
            if (MetadataRecordFactory.isSetting(record) && !isOfOtherTopic && !safeguards.withholds(record)) {
                remoteLogs.recover(retained.withNewDirectories(record)).ifPresent(metadata::accept);
            }
        }
        retained.restore(topics).forEach(metadata::accept);
        remoteLogs.configs(topics).forEach(metadata::accept);
        remoteLogs.report(topics, cluster, base);
        safeguards.records(topics).forEach(metadata::accept);
        cluster.nodes().stream()
                .flatMap(node -> node.getAddedUsersList().stream())
                .forEach(user -> metadata.accept(
                        MetadataRecord.newBuilder().setScram(user).build()));
    }

    public String clusterId() {
        return clusterId;
    }

    /** A hash of all inputs. */
    public String fingerprint() {
        return cluster.fingerprint();
    }

    /** Where the metadata comes from. */
    public String source() {
        return base.description();
    }

    public List<Integer> voters() {
        return voters.voters();
    }

    public OfflineQuorum.Snapshot snapshot() {
        return snapshot;
    }

    /** Whether surviving SCRAM credentials or delegation tokens are left out, because they may have been revoked. */
    public boolean withholdsCredentials() {
        return base.records().stream().anyMatch(safeguards::withholds);
    }

    /** See {@link CertificateAdmission#offlineRefusal}. */
    public Optional<String> admissionRefusal(String listener, UnaryOperator<String> settings) {
        return base.exists()
                ? CertificateAdmission.offlineRefusal(base.records(), listener, settings)
                : Optional.empty();
    }

    /** Names the cluster's backup; empty if it has none. */
    public Optional<String> backupAdvice() {
        return RecoveredRemoteLogs.backupAdvice(cluster, base);
    }

    /** {@link TransferFindings#skipped} is what is not recovered. */
    public TransferFindings findings() {
        return findings;
    }

    /** What changes on one node. */
    public RecoveryState stateOf(int node) {
        RecoveryInventory inventory = cluster.node(node);
        RecoveryState.Builder state = RecoveryState.newBuilder()
                .setInventory(inventory.toBuilder().clearAddedUsers())
                .setHistoryId(snapshot.historyId())
                .setOffset(snapshot.offset())
                .addAllRenames(renames.getOrDefault(node, List.of()));
        for (int index = 0; index < inventory.getDirectoriesCount(); index++) {
            state.addDirectoryIds(cluster.newDirectoryId(node, index));
        }
        return state.build();
    }
}
