package io.odradek.tools.transfer;

import io.odradek.log.dir.TransferFiles;
import io.odradek.log.io.Disk;
import io.odradek.log.io.LinkedDisk;
import io.odradek.log.text.TextFile;
import io.odradek.tools.cli.Failure;
import io.odradek.tools.cli.PropertyArguments;
import io.odradek.tools.overlay.OverlayDisk;
import io.odradek.tools.transfer.kraft.KraftSnapshot;
import io.odradek.tools.transfer.plan.ClusterPlan;
import io.odradek.tools.transfer.plan.Findings;
import io.odradek.tools.transfer.plan.OwnSettings;
import io.odradek.tools.transfer.plan.UncleanElections;
import io.odradek.tools.transfer.zookeeper.Described;
import io.odradek.tools.transfer.zookeeper.ZooKeeperMetadata;
import io.odradek.wire.control.inventory.Inventory;
import io.odradek.wire.control.inventory.Origin;
import io.odradek.wire.control.inventory.Receipt;
import io.odradek.wire.control.inventory.StoredMetadata;
import io.odradek.wire.control.inventory.StoredReplica;
import io.odradek.wire.control.metadata.MetadataBatch;
import io.odradek.wire.control.metadata.MetadataRecord;
import io.odradek.wire.offline.OfflineController;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One step of one node's import or export. Confined; used once. */
public final class Transfer {

    /**
     * What all nodes have to be given alike.
     *
     * @param inventories null where this node is the only one
     * @param nodes those that take part; none for all that the metadata names
     * @param described what was saved of ZooKeeper's knowledge
     */
    public record Cluster(
            @Nullable Path inventories,
            List<Integer> nodes,
            List<Path> described,
            @Nullable String id) {}

    /** What the command line may allow or ask for. */
    public enum Option {
        DRY_RUN,
        COPY,
        ACCEPT_LOSS
    }

    private final LinkedDisk disk;
    private final NewNode node;
    private final PrintWriter out;
    private final NewDirectories directories;
    private final Findings findings = new Findings();
    private final OfflineController controller = ServiceLoader.load(OfflineController.class)
            .findFirst()
            .orElseThrow(() ->
                    new Failure("The controller's jar is not on the class path: run this by bin/kafka-storage.sh."));

    public Transfer(Disk disk, NewNode node, PrintWriter out) {
        this.disk = new LinkedDisk(disk);
        this.node = node;
        this.out = out;
        this.directories = new NewDirectories(this.disk, node);
    }

    /** @param from the old node's {@code server.properties}; null for a node that is new */
    public void survey(@Nullable Path from, Path inventories) throws IOException {
        OldNode old = from == null ? null : OldNode.of(from);
        if (Stream.concat(node.directories().stream(), old == null ? Stream.empty() : old.directories().stream())
                .anyMatch(inventories.toAbsolutePath().normalize()::startsWith)) {
            throw new Failure(
                    "%s is inside a log directory: give --inventories a folder elsewhere.".formatted(inventories));
        }
        try (Locks locks = new Locks();
                OverlayDisk original = new OverlayDisk(disk)) {
            Inventory own = inventory(old, original, locks);
            out.printf(
                    "Node %d has %d replicas, %s. Bring %s to every other node.%n",
                    node.id(),
                    own.getReplicasCount(),
                    Report.size(own.getReplicasList().stream()
                            .mapToLong(StoredReplica::getBytes)
                            .sum()),
                    Inventories.write(disk, inventories, own));
        }
    }

    /** @param from as for {@link #survey} */
    public void run(@Nullable Path from, Cluster cluster, Set<Option> options)
            throws IOException, InterruptedException, ExecutionException {
        OldNode old = from == null ? null : OldNode.of(from);
        try (Locks locks = new Locks();
                OverlayDisk original = new OverlayDisk(disk)) {
            Inventory own = inventory(old, original, locks);
            Inventories all = Inventories.read(disk, cluster.inventories, own);
            ClusterPlan plan = new ClusterPlan(all.nodes(), metadata(all, cluster), controller, findings);
            String clusterId = all.clusterId(cluster.id);
            boolean filled = directories.areFilled(plan.fingerprint());
            NodeLogs logs = new NodeLogs(disk, original, node);
            if (old != null) {
                old.compareSettings(node.config(), findings);
                if (node.apache()) {
                    OwnSettings.check(old.settings(), plan, controller, findings);
                }
                logs.look(old, own, plan, options.contains(Option.COPY), findings);
            }
            out.printf(
                    "Cluster %s, nodes %s, fingerprint %s (must be the same on every node)%n",
                    clusterId, all.nodes().keySet(), plan.fingerprint());
            report(plan, logs, options);
            if (options.contains(Option.DRY_RUN)) {
                logs.requireRoom();
                out.println("This was a dry run: nothing was written.");
                return;
            }
            if (!filled) {
                directories.begin(receipt(old, own, plan, logs), locks);
                logs.requireRoom();
                logs.run();
                writeMetadata(plan);
            }
            directories.finish(clusterId, plan);
            out.printf(
                    "Node %d %s %sed into %s. Start %s with %s; the original stays until --commit.%n",
                    node.id(),
                    filled ? "was already" : "is",
                    node.verb(),
                    node.directories(),
                    node.apache() ? "Apache Kafka" : "it",
                    node.config());
        }
    }

    public void commit(boolean acceptLoss) throws IOException {
        new Commit(disk, node, out).run(acceptLoss);
    }

    private Inventory inventory(@Nullable OldNode old, OverlayDisk original, Locks locks) throws IOException {
        Inventory.Builder own = Inventory.newBuilder();
        if (old != null) {
            directories.requireApartFrom(old);
            locks.read(old.directories());
            Survey survey = new Survey(original, old, findings);
            own = survey.logs(node).setMinInsyncReplicas(old.minInsyncReplicas());
            survey.metadata(own.getOrigin(), controller).ifPresent(own::setMetadata);
        }
        NewNode.Controller role = node.controller();
        if (role != null) {
            own.getControllerBuilder().setHost(role.host()).setPort(role.port());
        }
        return own.setNodeId(node.id())
                .setLogDirs(node.broker() ? node.logDirs().size() : 0)
                .setMetadataDirectory(node.directories().indexOf(node.metadataDir()))
                .build();
    }

    private List<MetadataRecord> metadata(Inventories all, Cluster cluster) {
        Set<Integer> named = new TreeSet<>();
        List<MetadataRecord> records;
        if (all.origin() == Origin.ZOOKEEPER) {
            records = ofZooKeeper(all, cluster);
        } else if (cluster.described.isEmpty()) {
            StoredMetadata newest = all.newest(findings);
            named.addAll(newest.getVotersList());
            records = newest.getRecordsList();
        } else {
            throw new Failure("This cluster has its metadata in its own log: leave --described out.");
        }
        records.forEach(record -> named.addAll(record.getPartition().getReplicasList()));
        all.require(cluster.nodes.isEmpty() ? named : cluster.nodes);
        return records;
    }

    private List<MetadataRecord> ofZooKeeper(Inventories all, Cluster cluster) {
        Described described = new Described();
        for (Path file : cluster.described) {
            try {
                described.read(file, TextFile.decode(ByteBuffer.wrap(Files.readAllBytes(file))));
            } catch (IOException e) {
                throw new Failure(
                        "--described %s cannot be read: %s"
                                .formatted(
                                        file,
                                        e instanceof NoSuchFileException ? "there is no such file" : e.getMessage()),
                        e);
            }
        }
        if (cluster.nodes.isEmpty() && !ZooKeeperMetadata.hasTopics(described)) {
            throw new Failure(
                    "Only ZooKeeper knows this cluster's brokers and settings: give the saved output of kafka-topics.sh --describe with --described, or name all brokers with --nodes to go by the defaults.");
        }
        if (!cluster.nodes.isEmpty()) {
            all.require(cluster.nodes);
        }
        return ZooKeeperMetadata.of(all.clusterId(cluster.id), all.nodes().values(), described, controller, findings);
    }

    private void report(ClusterPlan plan, NodeLogs logs, Set<Option> options) {
        if (node.apache()) {
            UncleanElections.check(plan.records(), PropertyArguments.load(node.config()), findings);
        }
        Report report = new Report(out, plan.records());
        if (options.contains(Option.DRY_RUN)) {
            report.topics();
        }
        report.summary(logs, findings);
        if (!findings.losses().isEmpty() && !options.contains(Option.ACCEPT_LOSS)) {
            throw new Failure(
                    "Acknowledged records may be lost, as listed, so nothing was written. Start the old cluster, let its replicas catch up and stop it cleanly; or add --accept-loss.");
        }
    }

    private Receipt receipt(@Nullable OldNode old, Inventory own, ClusterPlan plan, NodeLogs logs) {
        Inventory.Builder taken = own.toBuilder().clearMetadata().clearReplicas();
        for (StoredReplica replica : logs.replicas()) {
            // Should the original run again, a replica that only catches up has nothing new.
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

    private void writeMetadata(ClusterPlan plan) throws IOException {
        NewNode.Controller role = node.controller();
        if (role == null) {
            return;
        }
        Path directory = node.metadataDir();
        if (node.apache()) {
            KraftSnapshot.write(
                    disk,
                    directory.resolve(OldNode.METADATA_LOG),
                    plan.records(),
                    role.dynamic() ? new KraftSnapshot.Voters(plan.voters(), role.listener()) : null);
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
