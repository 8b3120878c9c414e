package io.odradek.tools.transfer;

import io.odradek.common.text.TextFile;
import io.odradek.log.dir.TransferFiles;
import io.odradek.log.io.Disk;
import io.odradek.log.io.LinkedDisk;
import io.odradek.tools.cli.CommandException;
import io.odradek.tools.cli.PropertyArguments;
import io.odradek.tools.overlay.OverlayDisk;
import io.odradek.tools.transfer.kraft.KraftSnapshotWriter;
import io.odradek.tools.transfer.plan.ClusterTransferPlan;
import io.odradek.tools.transfer.plan.OdradekOnlyConfigs;
import io.odradek.tools.transfer.plan.TransferFindings;
import io.odradek.tools.transfer.plan.UncleanElectionCheck;
import io.odradek.tools.transfer.zookeeper.DescribeOutputParser;
import io.odradek.tools.transfer.zookeeper.ZooKeeperMetadata;
import io.odradek.wire.control.inventory.Inventory;
import io.odradek.wire.control.inventory.Origin;
import io.odradek.wire.control.inventory.Receipt;
import io.odradek.wire.control.inventory.StoredMetadata;
import io.odradek.wire.control.inventory.StoredReplica;
import io.odradek.wire.control.metadatalog.MetadataBatch;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.offline.OfflineController;
import io.odradek.wire.upgrade.StoredRecords;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs one step (survey, transfer or commit) of one node's import or export. Confined to one thread, and used once. */
public final class NodeTransfer {

    /**
     * The options that must be the same on all nodes.
     *
     * @param inventories null if this node is the only one
     * @param nodes the participating nodes; empty for all nodes in the metadata
     * @param described files with the saved tool output that describes ZooKeeper's metadata
     */
    public record ClusterOptions(
            @Nullable Path inventories,
            List<Integer> nodes,
            List<Path> described,
            @Nullable String id) {}

    /** The command-line flags that modify a transfer. */
    public enum Option {
        DRY_RUN,
        COPY,
        ACCEPT_LOSS
    }

    private final LinkedDisk disk;
    private final TargetNode node;
    private final PrintWriter out;
    private final TargetDirectories directories;
    private final TransferFindings findings = new TransferFindings();
    private final OfflineController controller = NodeFiles.service(OfflineController.class);

    public NodeTransfer(Disk disk, TargetNode node, PrintWriter out) {
        this.disk = new LinkedDisk(disk);
        this.node = node;
        this.out = out;
        this.directories = new TargetDirectories(this.disk, node);
    }

    /**
     * @param from the old node's {@code server.properties}; null for a node that is being added
     */
    public void survey(@Nullable Path from, Path inventories) throws IOException {
        SourceNode old = from == null ? null : SourceNode.of(from);
        if (Stream.concat(node.directories().stream(), old == null ? Stream.empty() : old.directories().stream())
                .anyMatch(inventories.toAbsolutePath().normalize()::startsWith)) {
            throw new CommandException("%s is inside a log directory: pass a different directory as --inventories."
                    .formatted(inventories));
        }
        try (DirectoryLocks locks = new DirectoryLocks();
                OverlayDisk original = new OverlayDisk(disk)) {
            Inventory local = inventory(old, original, locks);
            out.printf(
                    "Node %d has %d replicas, %s. Copy %s to every other node.%n",
                    node.id(),
                    local.getReplicasCount(),
                    TransferReport.size(local.getReplicasList().stream()
                            .mapToLong(StoredReplica::getBytes)
                            .sum()),
                    NodeInventories.write(disk, inventories, local));
        }
    }

    /** @param from as for {@link #survey} */
    public void run(@Nullable Path from, ClusterOptions cluster, Set<Option> options)
            throws IOException, InterruptedException, ExecutionException {
        SourceNode old = from == null ? null : SourceNode.of(from);
        try (DirectoryLocks locks = new DirectoryLocks();
                OverlayDisk original = new OverlayDisk(disk)) {
            Inventory local = inventory(old, original, locks);
            NodeInventories all = NodeInventories.read(disk, cluster.inventories, local);
            ClusterTransferPlan plan =
                    new ClusterTransferPlan(all.nodes(), metadata(all, cluster), controller, findings);
            String clusterId = all.clusterId(cluster.id);
            boolean filled = directories.areFilled(plan.fingerprint());
            NodeLogTransfer logs = new NodeLogTransfer(disk, original, node);
            if (old != null) {
                old.compareSettings(node.config(), findings);
                if (node.apache()) {
                    OdradekOnlyConfigs.check(old.settings(), plan, controller, findings);
                }
                reportUnknownTiering(old, all, cluster);
                logs.prepare(old, local, plan, options.contains(Option.COPY), findings);
            }
            out.printf(
                    "Cluster %s, nodes %s, fingerprint %s (must be the same on every node)%n",
                    clusterId, all.nodes().keySet(), plan.fingerprint());
            report(plan, logs, options);
            if (options.contains(Option.DRY_RUN)) {
                logs.requireFreeSpace();
                out.println("This was a dry run: nothing was written.");
                return;
            }
            if (!filled) {
                directories.begin(receipt(old, local, plan, logs), locks);
                logs.requireFreeSpace();
                logs.run();
                writeMetadata(plan);
            }
            directories.finish(clusterId, plan);
            out.printf(
                    "Node %d %s %sed into %s. Start %s with %s; the original data is kept until --commit.%n",
                    node.id(),
                    filled ? "was already" : "is",
                    node.verb(),
                    node.directories(),
                    node.apache() ? "Apache Kafka" : "it",
                    node.config());
        }
    }

    /** Without ZooKeeper's topic configs, a log whose start is in the bucket looks like one that retention has cut. */
    private void reportUnknownTiering(SourceNode old, NodeInventories all, ClusterOptions cluster) {
        String key = "remote.log.storage.system.enable";
        if (all.origin() == Origin.ZOOKEEPER
                && cluster.described.isEmpty()
                && Boolean.parseBoolean(old.settings().getProperty(key, "").strip())) {
            findings.losses()
                    .add("this node has " + key + "=true, and Odradek cannot read Apache Kafka's tiered storage: pass"
                            + " the output of kafka-topics.sh --describe as --described to find the tiered topics");
        }
    }

    public void commit(boolean acceptLoss) throws IOException {
        new TransferCommit(disk, node, out).run(acceptLoss);
    }

    private Inventory inventory(@Nullable SourceNode old, OverlayDisk original, DirectoryLocks locks)
            throws IOException {
        Inventory.Builder local = Inventory.newBuilder();
        if (old != null) {
            directories.requireDisjointFrom(old);
            locks.lockShared(old.directories());
            NodeInventoryReader inventoryReader = new NodeInventoryReader(original, old, findings);
            local = inventoryReader.logs(node).setMinInsyncReplicas(old.minInsyncReplicas());
            inventoryReader.metadata(local.getOrigin(), controller).ifPresent(local::setMetadata);
        }
        TargetNode.Controller role = node.controller();
        if (role != null) {
            local.getControllerBuilder().setHost(role.host()).setPort(role.port());
        }
        return local.setNodeId(node.id())
                .setLogDirs(node.broker() ? node.logDirs().size() : 0)
                .setMetadataDirectory(node.directories().indexOf(node.metadataDir()))
                .build();
    }

    private List<MetadataRecord> metadata(NodeInventories all, ClusterOptions cluster) {
        Set<Integer> referenced = new TreeSet<>();
        List<MetadataRecord> records;
        if (all.origin() == Origin.ZOOKEEPER) {
            records = zooKeeperMetadata(all, cluster);
        } else if (cluster.described.isEmpty()) {
            StoredMetadata newest = all.newest(findings);
            referenced.addAll(newest.getVotersList());
            records = StoredRecords.read(newest.getRecordsList());
        } else {
            throw new CommandException(
                    "This cluster keeps its metadata in a KRaft log, not in ZooKeeper: omit --described.");
        }
        records.forEach(record -> referenced.addAll(record.getPartition().getReplicasList()));
        all.require(cluster.nodes.isEmpty() ? referenced : cluster.nodes);
        return records;
    }

    private List<MetadataRecord> zooKeeperMetadata(NodeInventories all, ClusterOptions cluster) {
        DescribeOutputParser described = new DescribeOutputParser();
        for (Path file : cluster.described) {
            try {
                described.read(file, TextFile.decode(ByteBuffer.wrap(Files.readAllBytes(file))));
            } catch (IOException e) {
                throw new CommandException(
                        "--described %s cannot be read: %s"
                                .formatted(
                                        file,
                                        e instanceof NoSuchFileException ? "there is no such file" : e.getMessage()),
                        e);
            }
        }
        if (cluster.nodes.isEmpty() && !ZooKeeperMetadata.hasTopics(described)) {
            throw new CommandException("This cluster's brokers and configs are stored only in ZooKeeper: pass the saved"
                    + " output of kafka-topics.sh --describe as --described, or list all brokers with"
                    + " --nodes to import the topics without their configs.");
        }
        if (!cluster.nodes.isEmpty()) {
            all.require(cluster.nodes);
        }
        return ZooKeeperMetadata.of(all.clusterId(cluster.id), all.nodes().values(), described, controller, findings);
    }

    private void report(ClusterTransferPlan plan, NodeLogTransfer logs, Set<Option> options) {
        if (node.apache()) {
            UncleanElectionCheck.check(plan.records(), PropertyArguments.load(node.config()), findings);
        }
        TransferReport report = new TransferReport(out, plan.records());
        if (options.contains(Option.DRY_RUN)) {
            report.topics();
        }
        report.summary(logs, findings);
        if (!findings.losses().isEmpty() && !options.contains(Option.ACCEPT_LOSS)) {
            throw new CommandException(
                    "Acknowledged records may be lost, as listed, so nothing was written. Start the old cluster, let its replicas catch up and stop it cleanly; or add --accept-loss.");
        }
    }

    private Receipt receipt(@Nullable SourceNode old, Inventory local, ClusterTransferPlan plan, NodeLogTransfer logs) {
        Inventory.Builder taken = local.toBuilder().clearMetadata().clearReplicas();
        for (StoredReplica replica : logs.replicas()) {
            // If the source cluster runs again, a replica that merely catches up must not count as having new records.
            long end = plan.of(node.id(), replica).orElseThrow().choice().end();
            taken.addReplicas(replica.toBuilder()
                    .clearEpochs()
                    .clearShareRecords()
                    .setEndOffset(Math.max(end, replica.getEndOffset())));
        }
        Receipt.Builder receipt =
                Receipt.newBuilder().setFingerprint(plan.fingerprint()).setTaken(taken);
        if (old != null) {
            receipt.setMetadataDir(old.metadataDir().toString());
            old.logDirs().forEach(directory -> receipt.addLogDirs(directory.toString()));
        }
        return receipt.build();
    }

    private void writeMetadata(ClusterTransferPlan plan) throws IOException {
        TargetNode.Controller role = node.controller();
        if (role == null) {
            return;
        }
        Path directory = node.metadataDir();
        if (node.apache()) {
            KraftSnapshotWriter.write(
                    disk,
                    directory.resolve(SourceNode.METADATA_LOG),
                    plan.records(),
                    role.dynamic() ? new KraftSnapshotWriter.Voters(plan.voters(), role.listener()) : null);
            disk.syncDirectory(directory);
            return;
        }
        TransferFiles.write(
                disk,
                directory.resolve(TransferFiles.INITIAL_METADATA),
                MetadataBatch.newBuilder().addAllRecords(plan.records()).build().toByteArray());
        if (role.dynamic()) {
            plan.voters().write(disk, directory);
        }
    }
}
