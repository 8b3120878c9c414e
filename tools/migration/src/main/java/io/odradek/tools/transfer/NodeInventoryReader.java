package io.odradek.tools.transfer;

import io.odradek.common.history.HistoryFormat;
import io.odradek.log.dir.ApacheDirectory;
import io.odradek.log.dir.MetaProperties;
import io.odradek.log.dir.ReplicaFolder;
import io.odradek.log.journal.Journal;
import io.odradek.log.partition.CheckpointFile;
import io.odradek.log.partition.CheckpointFile.Partition;
import io.odradek.log.partition.PartitionMetadata;
import io.odradek.tools.cli.CommandException;
import io.odradek.tools.cli.PropertyArguments;
import io.odradek.tools.overlay.OverlayDisk;
import io.odradek.tools.transfer.kraft.KraftLogReader;
import io.odradek.tools.transfer.logs.LogEndScanner;
import io.odradek.tools.transfer.logs.PartitionDirectory;
import io.odradek.tools.transfer.logs.RecoveredLogScanner;
import io.odradek.tools.transfer.plan.ClusterTransferPlan;
import io.odradek.tools.transfer.plan.MetadataRecordFactory;
import io.odradek.tools.transfer.plan.TransferFindings;
import io.odradek.wire.control.inventory.Inventory;
import io.odradek.wire.control.inventory.Origin;
import io.odradek.wire.control.inventory.StoredMetadata;
import io.odradek.wire.control.inventory.StoredReplica;
import io.odradek.wire.offline.OfflineController;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;

/**
 * Reads the inventory of a stopped node: its identity, replicas and metadata. It never modifies the node's files;
 * changes made by log recovery stay in the overlay.
 */
record NodeInventoryReader(OverlayDisk disk, SourceNode old, TransferFindings findings) {

    static final String CLEAN_SHUTDOWN = ".kafka_cleanshutdown";

    /** Reads everything except the cluster metadata. */
    Inventory.Builder logs(TargetNode node) throws IOException {
        Inventory.Builder inventory = Inventory.newBuilder();
        for (Path directory : old.directories()) {
            identify(directory, node, inventory);
        }
        Map<Partition, Path> seen = new HashMap<>();
        for (int dirIndex = 0; dirIndex < old.logDirs().size(); dirIndex++) {
            for (StoredReplica replica : replicas(dirIndex, node.apache())) {
                Path other = seen.put(ClusterTransferPlan.name(replica), old.partitionDirectory(replica));
                if (other != null) {
                    throw new CommandException("%s and %s are the same partition: move the obsolete one away."
                            .formatted(other, old.partitionDirectory(replica)));
                }
                inventory.addReplicas(replica);
            }
        }
        return inventory;
    }

    private void identify(Path directory, TargetNode node, Inventory.Builder inventory) throws IOException {
        Path file = MetaProperties.fileIn(directory);
        if (!disk.exists(file)) {
            throw new CommandException(
                    "%s has no meta.properties: is its disk mounted, and is --from the old node's server.properties?"
                            .formatted(directory));
        }
        Properties meta = PropertyArguments.load(file);
        String id =
                meta.getProperty("node.id", meta.getProperty("broker.id", "")).strip();
        if (!id.equals(Integer.toString(node.id()))) {
            throw new CommandException("%s belongs to node %s, but %s has node.id=%d: a node must keep its id."
                    .formatted(directory, id, node.config(), node.id()));
        }
        String cluster =
                meta.getProperty("cluster.id", inventory.getClusterId()).strip();
        if (!inventory.getClusterId().isEmpty() && !cluster.equals(inventory.getClusterId())) {
            throw new CommandException(
                    "%s belongs to cluster %s, but the node's other directories belong to %s: correct log.dirs."
                            .formatted(directory, cluster, inventory.getClusterId()));
        }
        if (node.apache() && ApacheDirectory.refusal(disk, directory).isPresent()) {
            throw new CommandException(
                    ("%s already holds Apache Kafka data: --from must be Odradek's server.properties, and"
                                    + " --config Apache Kafka's.")
                            .formatted(directory));
        }
        if (!node.apache() && new Journal(disk, directory).hasFile()) {
            throw new CommandException(
                    ("%s already holds Odradek data: --from must be Apache Kafka's server.properties, and"
                                    + " --config Odradek's.")
                            .formatted(directory));
        }
        boolean zooKeeper = meta.getProperty("version", "").strip().equals("0");
        inventory
                .setClusterId(cluster)
                .setOrigin(node.apache() ? Origin.ODRADEK : zooKeeper ? Origin.ZOOKEEPER : Origin.KRAFT);
    }

    private List<StoredReplica> replicas(int dirIndex, boolean export) throws IOException {
        Path directory = old.logDirs().get(dirIndex);
        boolean clean = disk.exists(directory.resolve(CLEAN_SHUTDOWN));
        if (!clean) {
            findings.notes()
                    .add(directory + " was not shut down cleanly: its unflushed segments are read and verified");
        }
        Map<Partition, Long> starts = checkpoints(directory, CheckpointFile.LOG_START_OFFSETS);
        Map<Partition, Long> watermarks = checkpoints(directory, CheckpointFile.HIGH_WATERMARKS);
        Map<Partition, Long> cleaned = checkpoints(directory, CheckpointFile.CLEANED_OFFSETS);
        Map<Partition, Long> flushed = checkpoints(directory, CheckpointFile.RECOVERY_POINTS);
        RecoveredLogScanner recovered = new RecoveredLogScanner(disk, directory);
        List<StoredReplica> replicas = new ArrayList<>();
        for (Path entry : disk.list(directory)) {
            if (!disk.isDirectory(entry)
                    || entry.endsWith(SourceNode.METADATA_LOG)
                    || entry.endsWith(HistoryFormat.DIRECTORY)) {
                continue;
            }
            if (export) {
                NodeFiles.rejectAlias(entry);
            }
            ReplicaFolder.Replica name = ReplicaFolder.replica(String.valueOf(entry.getFileName()));
            if (name == null || !hasLog(entry)) {
                findings.skipped().add(entry + ": it is not a partition log");
                continue;
            }
            Partition at = new Partition(name.topic(), name.partition());
            StoredReplica.Builder known = StoredReplica.newBuilder()
                    .setTopic(at.topic())
                    .setPartition(at.partition())
                    .setDirectory(dirIndex)
                    .setClean(clean)
                    .setStartOffset(starts.getOrDefault(at, 0L))
                    .setHighWatermark(watermarks.getOrDefault(at, 0L))
                    .setCleanedTo(cleaned.getOrDefault(at, 0L))
                    .setRecoveryPoint(flushed.getOrDefault(at, 0L));
            if (export) {
                replicas.add(recovered.of(entry, known.build()));
            } else {
                PartitionDirectory folder = PartitionDirectory.read(disk, entry);
                folder.topicId(disk).map(MetadataRecordFactory::id).ifPresent(known::setTopicId);
                replicas.add(LogEndScanner.of(disk, folder, known.build()));
            }
        }
        return replicas;
    }

    /** An interrupted compaction may have left a segment only under its temporary name. */
    private boolean hasLog(Path folder) throws IOException {
        return PartitionMetadata.hasLog(disk, folder)
                || disk.list(folder).stream().anyMatch(file -> file.toString().endsWith(".swap"));
    }

    /** Apache Kafka creates these files empty, a minute before it first writes to them. */
    private Map<Partition, Long> checkpoints(Path directory, String name) throws IOException {
        Path file = directory.resolve(name);
        return disk.exists(file) && Files.size(file) > 0 ? new CheckpointFile(disk, directory, name).read() : Map.of();
    }

    /** Empty if the node has no metadata log. */
    Optional<StoredMetadata> metadata(Origin origin, OfflineController controller) throws IOException {
        Path folder = old.metadataDir().resolve(SourceNode.METADATA_LOG);
        List<Path> files = disk.list(folder);
        if (origin == Origin.ZOOKEEPER || files.isEmpty()) {
            return Optional.empty();
        }
        if (origin == Origin.KRAFT
                && files.stream().anyMatch(file -> file.toString().endsWith(".raftlog"))) {
            throw new CommandException(
                    ("%s already holds Odradek data: --from must be Apache Kafka's server.properties, and"
                                    + " --config Odradek's.")
                            .formatted(old.metadataDir()));
        }
        StoredMetadata stored = origin == Origin.KRAFT
                ? KraftLogReader.read(disk, folder, controller)
                : readFromCopy(folder, files, controller);
        return Optional.of(
                stored.getVotersCount() > 0
                        ? stored
                        : stored.toBuilder()
                                .addAllVoters(old.configuredVoters())
                                .build());
    }

    private StoredMetadata readFromCopy(Path folder, List<Path> files, OfflineController controller)
            throws IOException {
        try {
            return NodeFiles.readMetadataLog(files, controller);
        } catch (IOException e) {
            throw new CommandException(
                    "Failed to read a temporary copy of the metadata in %s: %s".formatted(folder, e.getMessage()), e);
        }
    }
}
