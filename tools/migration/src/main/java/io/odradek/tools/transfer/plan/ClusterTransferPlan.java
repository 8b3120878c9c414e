package io.odradek.tools.transfer.plan;

import io.odradek.common.id.KafkaUuid;
import io.odradek.log.dir.InitialVoters;
import io.odradek.log.partition.CheckpointFile.Partition;
import io.odradek.wire.control.inventory.Inventory;
import io.odradek.wire.control.inventory.Origin;
import io.odradek.wire.control.inventory.StoredRecord;
import io.odradek.wire.control.inventory.StoredReplica;
import io.odradek.wire.control.metadata.BrokerRegistrationRecord;
import io.odradek.wire.control.metadata.ConfigRecord;
import io.odradek.wire.control.metadata.PartitionRecord;
import io.odradek.wire.control.metadata.Uuid;
import io.odradek.wire.control.metadatalog.MetadataBatch;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.offline.OfflineController;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/**
 * The metadata of the cluster after an import or export. All brokers start fenced and all partitions without a leader;
 * the complete replicas are the eligible leaders (KIP-966), so the nodes can be started in any order.
 */
public final class ClusterTransferPlan {

    /** The plan for a partition of which at least one node has a log. */
    public record PartitionPlan(UUID topicId, ReplicaReconciliation choice) {}

    private final SortedMap<Integer, Inventory> nodes;
    private final String fingerprint;
    private final TransferFindings findings;
    private final Map<Partition, SortedMap<Integer, StoredReplica>> stored = new HashMap<>();
    private final Map<Partition, PartitionPlan> partitionPlans = new HashMap<>();
    private final Set<String> compacted = new HashSet<>();
    private final SequencedMap<Partition, List<StoredRecord>> shareRecords = new LinkedHashMap<>();
    private final Map<Partition, Integer> leaderEpochs = new HashMap<>();
    private final ShareGroupExport shareGroups;
    private final List<MetadataRecord> records;

    /**
     * @param before a snapshot of the old cluster's metadata
     */
    public ClusterTransferPlan(
            SortedMap<Integer, Inventory> nodes,
            List<MetadataRecord> before,
            OfflineController controller,
            TransferFindings findings) {
        this.nodes = nodes;
        this.findings = findings;
        this.fingerprint = fingerprint(nodes.values(), before);
        nodes.forEach((id, node) -> node.getReplicasList()
                .forEach(replica -> stored.computeIfAbsent(name(replica), _ -> new TreeMap<>())
                        .put(id, replica)));
        List<ConfigRecord> settings = before.stream()
                .filter(MetadataRecord::hasConfig)
                .map(MetadataRecord::getConfig)
                .toList();
        settings.stream()
                .filter(one ->
                        one.getKey().equals("cleanup.policy") && one.getValue().contains("compact"))
                .forEach(one -> compacted.add(one.getResourceName()));

        OfflineController.Replay after = controller.replay();
        // From now on only the cluster-wide value applies. If there was none, use the brokers' value rather than a new
        // controller's default.
        nodes.values().stream()
                .mapToInt(Inventory::getMinInsyncReplicas)
                .filter(minIsr -> minIsr > 0)
                .max()
                .ifPresent(minIsr -> after.accept(MetadataRecordFactory.config(
                        MetadataRecordFactory.BROKER, "", "min.insync.replicas", Integer.toString(minIsr))));
        boolean export = nodes.values().stream().anyMatch(node -> node.getOrigin() == Origin.ODRADEK);
        List<ConfigRecord> shared = settings;
        if (export) {
            TieredExport.requireLocalTopics(before);
            MirrorExport.requireStoppedTopics(before);
            TieredExport.report(before, findings);
            MirrorExport.report(before, findings);
            OdradekOnlyConfigs.report(before, findings);
            shared = OdradekOnlyConfigs.without(TieredExport.without(settings, findings), controller, findings);
        }
        DynamicConfigMigration.migrate(shared, controller, findings).forEach(after::accept);
        nodes.values().stream()
                .filter(node -> node.getLogDirs() > 0)
                .map(this::broker)
                .forEach(after::accept);
        String topic = "";
        for (MetadataRecord record : before) {
            topic = record.hasTopic() ? record.getTopic().getName() : topic;
            if (record.hasPartition()) {
                after.accept(MetadataRecord.newBuilder()
                        .setPartition(partition(topic, record.getPartition()))
                        .build());
            } else if (!record.hasConfig()
                    && !record.hasBrokerRegistration()
                    && !record.hasCluster()
                    && !MetadataRecordFactory.isOwn(record)
                    && !OdradekOnlyConfigs.isOwnFeature(record)) {
                after.accept(record);
            }
        }
        this.records = after.snapshot();
        this.shareGroups = new ShareGroupExport(shareRecords, records);
    }

    public static Partition name(StoredReplica replica) {
        return new Partition(replica.getTopic(), replica.getPartition());
    }

    private static String fingerprint(Collection<Inventory> nodes, List<MetadataRecord> before) {
        StringBuilder all = new StringBuilder();
        nodes.forEach(node -> all.append(UUID.nameUUIDFromBytes(node.toByteArray())));
        all.append(UUID.nameUUIDFromBytes(
                MetadataBatch.newBuilder().addAllRecords(before).build().toByteArray()));
        return KafkaUuid.print(MetadataRecordFactory.derived(all.toString()));
    }

    private MetadataRecord broker(Inventory node) {
        BrokerRegistrationRecord.Builder broker = BrokerRegistrationRecord.newBuilder()
                .setBrokerId(node.getNodeId())
                .setFenced(true);
        for (int dirIndex = 0; dirIndex < node.getLogDirs(); dirIndex++) {
            broker.addLogDirs(MetadataRecordFactory.id(directoryId(node.getNodeId(), dirIndex)));
        }
        return MetadataRecord.newBuilder().setBrokerRegistration(broker).build();
    }

    private PartitionRecord partition(String topic, PartitionRecord old) {
        String name = topic + "-" + old.getPartition();
        SortedMap<Integer, StoredReplica> replicas = CorruptReplicaFilter.usable(name, replicas(topic, old), findings);
        int epoch = replicas.values().stream()
                .mapToInt(ReplicaReconciliation::lastStartedEpoch)
                .reduce(old.getLeaderEpoch(), Math::max);
        PartitionRecord.Builder partition = old.toBuilder()
                .clearIsr()
                .clearEligibleLeaderReplicas()
                .clearLastKnownElr()
                .clearDirectories()
                .clearLeaderRecoveryState()
                .setLeader(-1)
                .setLeaderEpoch(epoch + 1)
                .setPartitionEpoch(0);
        for (int node : old.getReplicasList()) {
            int dirIndex = replicas.getOrDefault(node, StoredReplica.getDefaultInstance())
                    .getDirectory();
            partition.addDirectories(
                    nodes.containsKey(node)
                            ? MetadataRecordFactory.id(directoryId(node, dirIndex))
                            : Uuid.getDefaultInstance());
        }
        if (replicas.isEmpty()) {
            findings.losses().add("%s: none of its replicas %s has its log".formatted(name, old.getReplicasList()));
            return partition.addAllEligibleLeaderReplicas(old.getReplicasList()).build();
        }
        ReplicaReconciliation choice = ReplicaReconciliation.of(replicas, old);
        reportLosses(name, old, choice);
        if (choice.isAmbiguous(replicas)) {
            findings.losses()
                    .add(("%s: its replicas diverge after an unclean shutdown, and without leader"
                                    + " epochs (message formats 0 and 1) the tool cannot tell which is right")
                            .formatted(name));
        }
        Partition at = new Partition(topic, old.getPartition());
        leaderEpochs.put(at, partition.getLeaderEpoch());
        choice.completeReplicas().stream()
                .map(node -> Objects.requireNonNull(replicas.get(node)))
                .min(Comparator.comparingLong(StoredReplica::getEndOffset))
                .ifPresent(best -> shareRecords.put(at, best.getShareRecordsList()));
        partitionPlans.put(at, new PartitionPlan(MetadataRecordFactory.id(old.getTopicId()), choice));
        return partition.addAllEligibleLeaderReplicas(choice.completeReplicas()).build();
    }

    private SortedMap<Integer, StoredReplica> replicas(String topic, PartitionRecord partition) {
        SortedMap<Integer, StoredReplica> replicas = new TreeMap<>();
        stored.getOrDefault(new Partition(topic, partition.getPartition()), Collections.emptySortedMap())
                .forEach((node, replica) -> {
                    if (partition.getReplicasList().contains(node)
                            && (!replica.hasTopicId() || replica.getTopicId().equals(partition.getTopicId()))) {
                        // Compaction leaves offset gaps; in a log that is not compacted, a gap means data lost in a
                        // power failure.
                        boolean lost =
                                replica.hasGapOffset() && replica.getCleanedTo() == 0 && !compacted.contains(topic);
                        replicas.put(
                                node,
                                lost
                                        ? replica.toBuilder()
                                                .setEndOffset(replica.getGapOffset())
                                                .build()
                                        : replica);
                    }
                });
        return replicas;
    }

    private void reportLosses(String name, PartitionRecord old, ReplicaReconciliation choice) {
        List<Integer> inSync = ReplicaReconciliation.inSync(old);
        if (choice.end() < choice.watermark()) {
            findings.losses()
                    .add("%s: records were committed up to offset %d, but the best replica ends at %d"
                            .formatted(name, choice.watermark(), choice.end()));
        } else if (!inSync.isEmpty()
                && Collections.disjoint(inSync, choice.ends().keySet())) {
            findings.losses().add("%s: only %s were in sync, and their logs are missing".formatted(name, inSync));
        } else if (inSync.isEmpty() && choice.ends().size() < old.getReplicasCount()) {
            findings.losses()
                    .add("%s: of its replicas %s only %s have its log, and the ISR is unknown"
                            .formatted(
                                    name, old.getReplicasList(), choice.ends().keySet()));
        } else if (!choice.identical()) {
            findings.notes()
                    .add("%s: its replicas differ; one of %s leads from offset %d, the others catch up"
                            .formatted(name, choice.completeReplicas(), choice.end()));
        }
    }

    /** A hash of all inputs of the plan. */
    public String fingerprint() {
        return fingerprint;
    }

    /** Derived from the fingerprint, so that controllers detect a broker that used a different plan. */
    public UUID directoryId(int node, int dirIndex) {
        return MetadataRecordFactory.derived(fingerprint + "/" + node + "/" + dirIndex);
    }

    /** A snapshot of the new cluster's metadata. */
    public List<MetadataRecord> records() {
        return records;
    }

    /** Empty for a log that is not a replica in the cluster's metadata. */
    public Optional<PartitionPlan> of(int node, StoredReplica replica) {
        return Optional.ofNullable(partitionPlans.get(name(replica)))
                .filter(one -> one.choice.ends().containsKey(node));
    }

    public ShareGroupExport shareGroups() {
        return shareGroups;
    }

    /**
     * The leader epoch of a transferred partition: above that of all its records, and below that of its first leader.
     */
    public int leaderEpoch(Partition at) {
        return Objects.requireNonNull(leaderEpochs.get(at));
    }

    /** All nodes that will be controllers. */
    public InitialVoters voters() {
        return new InitialVoters(nodes.values().stream()
                .filter(Inventory::hasController)
                .map(node -> new InitialVoters.Voter(
                        node.getNodeId(),
                        node.getController().getHost(),
                        node.getController().getPort(),
                        directoryId(node.getNodeId(), node.getMetadataDirectory())))
                .toList());
    }
}
