package io.odradek.tools.transfer.zookeeper;

import io.odradek.common.id.ReservedTopics;
import io.odradek.tools.cli.CommandException;
import io.odradek.tools.transfer.plan.MetadataRecordFactory;
import io.odradek.tools.transfer.plan.RetentionDefaults;
import io.odradek.tools.transfer.plan.TransferFindings;
import io.odradek.wire.control.inventory.EpochStart;
import io.odradek.wire.control.inventory.Inventory;
import io.odradek.wire.control.inventory.StoredReplica;
import io.odradek.wire.control.metadata.PartitionRecord;
import io.odradek.wire.control.metadata.Uuid;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.offline.OfflineController;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Reconstructs the cluster metadata that was stored in ZooKeeper, from saved tool output and node inventories. Pure;
 * confined to one thread.
 */
public final class ZooKeeperMetadata {

    /**
     * Only ZooKeeper knows which producer ids are in use. At a million ids per second, it would take nine years to
     * reach this value.
     */
    private static final long NEXT_PRODUCER_ID = 1L << 48;

    /** Clients reject a leader whose epoch is below one they have seen, and the logs do not contain every epoch. */
    private static final int EPOCH_BUMP = 1_000_000;

    private static final Set<String> ALWAYS_COMPACTED =
            Set.of(ReservedTopics.GROUPS, ReservedTopics.TRANSACTIONS, ReservedTopics.SCHEMAS);

    private record HostedReplica(int node, StoredReplica log) {}

    private final String clusterId;
    private final DescribeOutputParser described;
    private final OfflineController.Replay replay;
    private final TransferFindings findings;

    private ZooKeeperMetadata(
            String clusterId,
            DescribeOutputParser described,
            OfflineController.Replay replay,
            TransferFindings findings) {
        this.clusterId = clusterId;
        this.described = described;
        this.replay = replay;
        this.findings = findings;
    }

    /** Returns the metadata as a snapshot. */
    public static List<MetadataRecord> of(
            String clusterId,
            Collection<Inventory> nodes,
            DescribeOutputParser described,
            OfflineController controller,
            TransferFindings findings) {
        SortedMap<String, List<HostedReplica>> logs = new TreeMap<>();
        described.topics.keySet().forEach(name -> logs.put(name, new ArrayList<>()));
        nodes.forEach(node -> node.getReplicasList()
                .forEach(log -> logs.computeIfAbsent(log.getTopic(), _ -> new ArrayList<>())
                        .add(new HostedReplica(node.getNodeId(), log))));
        ZooKeeperMetadata metadata = new ZooKeeperMetadata(clusterId, described, controller.replay(), findings);
        logs.forEach(metadata::topic);
        metadata.addRemainingMetadata();
        return metadata.replay.snapshot();
    }

    /** Whether the saved output describes topics, and so identifies the brokers. */
    public static boolean hasTopics(DescribeOutputParser described) {
        return !described.topics.isEmpty();
    }

    private void topic(String name, List<HostedReplica> logs) {
        Map<Integer, List<HostedReplica>> byPartition = logs.stream()
                .collect(Collectors.groupingBy(held -> held.log.getPartition(), TreeMap::new, Collectors.toList()));
        DescribeOutputParser.Topic topic = described.topics.get(name);
        if (topic == null) {
            topic = inferTopic(name, logs, byPartition);
        }
        if (topic.partitions().size() != topic.count() || topic.count() == 0) {
            throw new CommandException(
                    ("Topic %s has %d partitions, but only %d are described: save the complete output of"
                                    + " kafka-topics.sh --describe.")
                            .formatted(name, topic.count(), topic.partitions().size()));
        }
        Uuid id = topic.id() != null ? MetadataRecordFactory.id(topic.id()) : id(name, logs);
        replay.accept(MetadataRecordFactory.topic(name, id));
        int epoch = logs.stream()
                        .flatMap(held -> held.log.getEpochsList().stream())
                        .mapToInt(EpochStart::getEpoch)
                        .max()
                        .orElse(0)
                + EPOCH_BUMP;
        for (PartitionRecord partition : topic.partitions().values()) {
            replay.accept(MetadataRecord.newBuilder()
                    .setPartition(partition.toBuilder().setTopicId(id).setLeaderEpoch(epoch))
                    .build());
        }
        for (var partition : byPartition.entrySet()) {
            check(
                    partition.getValue(),
                    topic.partitions()
                            .getOrDefault(partition.getKey(), PartitionRecord.getDefaultInstance())
                            .getReplicasList());
        }
        configsOf(name, topic)
                .forEach((key, value) ->
                        replay.accept(MetadataRecordFactory.config(MetadataRecordFactory.TOPIC, name, key, value)));
    }

    /**
     * {@code kafka-topics.sh} also prints what a topic inherits from the brokers, so the output of {@code
     * kafka-configs.sh} is preferred. If the brokers' dynamic configs were not saved, an inherited retention is kept.
     */
    private Map<String, String> configsOf(String name, DescribeOutputParser.Topic topic) {
        Map<String, String> configs = new TreeMap<>(described.configs.topics.getOrDefault(name, topic.settings()));
        if (described.configs.brokers.isEmpty() && described.topics.containsKey(name)) {
            topic.settings().entrySet().stream()
                    .filter(setting ->
                            RetentionDefaults.unlimited(setting.getKey()).isPresent())
                    .forEach(setting -> configs.putIfAbsent(setting.getKey(), setting.getValue()));
        }
        return configs;
    }

    /** The output was saved before the shutdown, and may be out of date. */
    private void check(List<HostedReplica> logs, List<Integer> replicas) {
        long end = logs.stream()
                .filter(held -> replicas.contains(held.node))
                .mapToLong(held -> held.log.getEndOffset())
                .max()
                .orElse(-1);
        logs.stream()
                .filter(held -> held.log.getEndOffset() > end)
                .forEach(held -> findings.losses()
                        .add("%s-%d: node %d has more records than the described replicas %s; describe the topics again"
                                .formatted(held.log.getTopic(), held.log.getPartition(), held.node, replicas)));
    }

    private Uuid id(String name, List<HostedReplica> logs) {
        List<Uuid> ids = logs.stream()
                .map(HostedReplica::log)
                .filter(StoredReplica::hasTopicId)
                .map(StoredReplica::getTopicId)
                .distinct()
                .toList();
        if (ids.size() > 1) {
            throw new CommandException(("The nodes have logs of %d different topics named %s: pass the output of"
                            + " kafka-topics.sh --describe as --described to identify the current one.")
                    .formatted(ids.size(), name));
        }
        return ids.isEmpty()
                ? MetadataRecordFactory.id(MetadataRecordFactory.derived(clusterId + "/" + name))
                : ids.getFirst();
    }

    private DescribeOutputParser.Topic inferTopic(
            String name, List<HostedReplica> logs, Map<Integer, List<HostedReplica>> byPartition) {
        int count = Collections.max(byPartition.keySet()) + 1;
        if (count != byPartition.size()) {
            throw new CommandException(
                    ("Topic %s is not described, and the nodes have only its partitions %s: add the node"
                                    + " that has the others, or move these directories away if the topic was deleted.")
                            .formatted(name, byPartition.keySet()));
        }
        SortedMap<Integer, PartitionRecord> partitions = new TreeMap<>();
        byPartition.forEach((number, held) -> {
            List<Integer> replicas =
                    held.stream().map(HostedReplica::node).collect(Collectors.toCollection(ArrayList::new));
            Collections.rotate(replicas, Math.floorMod(name.hashCode(), replicas.size()) + number);
            partitions.put(
                    number,
                    PartitionRecord.newBuilder()
                            .setPartition(number)
                            .addAllReplicas(replicas)
                            .build());
        });
        return new DescribeOutputParser.Topic(null, count, inferConfigs(name, logs), partitions);
    }

    /** A topic that has been compacted keeps that policy, which clients such as Kafka Connect check. */
    private Map<String, String> inferConfigs(String name, List<HostedReplica> logs) {
        if (ALWAYS_COMPACTED.contains(name)) {
            return Map.of("cleanup.policy", "compact");
        }
        Map<String, String> configs = logs.stream().anyMatch(held -> held.log.getCleanedTo() > 0)
                ? Map.of("cleanup.policy", "compact", "min.compaction.lag.ms", Long.toString(Long.MAX_VALUE))
                : RetentionDefaults.KEEP_EVERYTHING;
        if (!described.configs.topics.containsKey(name)) {
            findings.skipped()
                    .add("the configs of topic %s, which is not described: retention and compaction are suspended by %s"
                            .formatted(name, new TreeMap<>(configs)));
        }
        return configs;
    }

    private void addRemainingMetadata() {
        ConfigsOutputParser configs = described.configs;
        configs.brokers.forEach((broker, settings) -> settings.forEach((key, value) ->
                replay.accept(MetadataRecordFactory.config(MetadataRecordFactory.BROKER, broker, key, value))));
        configs.access.forEach(replay::accept);
        described.acls.forEach(replay::accept);
        replay.accept(MetadataRecordFactory.nextProducerId(NEXT_PRODUCER_ID));
        configs.secrets.forEach(key -> findings.skipped()
                .add(key + ": its value is sensitive and was not printed; set it in server.properties"));
        configs.usersWithoutKeys.stream()
                .filter(user -> configs.access.stream()
                        .noneMatch(record -> record.getScram().getUser().equals(user)))
                .forEach(user -> findings.skipped()
                        .add("SCRAM user %s: only kafka-configs.sh --zookeeper shows the keys".formatted(user)));
        findings.skipped().add("delegation tokens, and anything else in ZooKeeper that is not in a --described file");
    }
}
