package io.odradek.tools.restore;

import io.odradek.common.objectstore.ObjectStore;
import io.odradek.common.objectstore.ObjectStoreConfig;
import io.odradek.log.io.Disk;
import io.odradek.log.remote.ManifestRef;
import io.odradek.log.remote.RemoteKey;
import io.odradek.log.remote.RemoteLogRestore;
import io.odradek.tools.cli.CommandException;
import io.odradek.tools.transfer.DirectoryLocks;
import io.odradek.tools.transfer.NodeFiles;
import io.odradek.wire.backup.BackupKey;
import io.odradek.wire.control.backup.BackupIndex;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.offline.OfflineController;
import io.odradek.wire.offline.OfflineQuorum;
import io.odradek.wire.upgrade.CertificateAdmission;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Restores the nodes of this machine. It checks the directories, the backup and the secret before it changes anything.
 * Confined to one thread, and used once.
 */
public final class ClusterRestore implements AutoCloseable {

    private final Disk disk;
    private final List<TargetNode> nodes;
    private final PrintWriter out;

    /** The first node with an object store, whose settings apply. */
    private final TargetNode first;

    private final ObjectStore store;
    private final BackupCatalog catalog;

    public ClusterRestore(Disk disk, List<Path> configs, PrintWriter out) {
        this.disk = disk;
        this.nodes = configs.stream().map(TargetNode::of).toList();
        this.out = out;
        this.first = nodes.stream()
                .filter(TargetNode::hasStore)
                .findFirst()
                .orElseThrow(() -> new CommandException(
                        "%s: set remote.log.storage.system.enable=true and the settings of the object store, as on the brokers."
                                .formatted(configs.getFirst())));
        this.store = first.openStore(out);
        this.catalog = new BackupCatalog(store);
    }

    public void list() {
        RestoreReport.list(out, catalog);
    }

    public void run(RestoreOptions options) throws IOException {
        TargetCluster cluster = TargetCluster.of(nodes, options);
        requireOneStore();
        List<NodeRestore> local =
                nodes.stream().map(node -> new NodeRestore(disk, node)).toList();
        for (NodeRestore node : local) {
            node.requireEmptyOrOf(options.clusterId());
        }
        Optional<LateJoin> late = LateJoin.find(catalog, options);
        if (late.isPresent()) {
            join(late.get(), cluster, local, options);
        } else {
            restore(cluster, local, options);
        }
    }

    private void restore(TargetCluster cluster, List<NodeRestore> local, RestoreOptions options) throws IOException {
        List<String> notes = new ArrayList<>();
        VerifiedBackup backup = choose(local, options, notes);
        requireAuthorizer(backup.index(), options);
        for (TargetNode node : nodes) {
            CertificateAdmission.offlineRefusal(
                            backup.index().getRecordsList(), node.storage().controllerListener(), node::get)
                    .ifPresent(refusal -> {
                        throw new CommandException(node.config() + ": " + refusal);
                    });
        }
        List<MetadataRecord> secrets =
                options.withoutSecrets() ? List.of() : backup.secrets(first.get("remote.log.backup.secret"));
        var plan = new RestorePlan(
                backup,
                cluster,
                RestoredPlacement.of(backup.index(), cluster, nodes, options),
                options,
                SourceHandover.purged(catalog, backup, options),
                BucketGenerations.of(catalog));
        checkBucket(plan, unfilled(local, plan.identity()));
        var source = new SourceActivity(catalog, backup.index().getRoot());
        Duration silence = options.takeOver() && !options.force()
                ? source.silenceNeeded(first.get("remote.log.backup.interval.ms"), System.currentTimeMillis())
                : Duration.ZERO;
        if (silence.isPositive()) {
            notes.add("the source may still run: it is taken over only if it writes nothing for another %d s"
                    .formatted(silence.toSeconds() + 1));
        }
        var groups = new RestoredGroups(plan);
        var retention = new RetentionCheck(plan, groups, Instant.now());
        unfilled(local, plan.identity()).forEach(node -> retention.check(node.node()));
        new RestoreReport(out, plan, groups, !secrets.isEmpty()).print(notes, Instant.now());
        out.flush();
        requireState(plan);
        if (options.dryRun()) {
            out.println("This was a dry run: nothing was changed.");
            return;
        }
        source.requireSilence(silence, out);
        try (DirectoryLocks locks = new DirectoryLocks()) {
            lock(local, locks);
            fill(unfilled(local, plan.identity()), plan, groups, secrets);
            if (options.takeOver()) {
                takeOver(plan);
            }
            for (NodeRestore node : local) {
                node.finish();
                out.printf("Node %d is restored.%n", node.node().id());
            }
        }
        out.println(
                options.brokers().isEmpty()
                        ? "Start the nodes, in any order."
                        : "Restore the other nodes with the same options and --backup %d, and then start all, in any order."
                                .formatted(backup.index().getId()));
    }

    /** The directories stay blank, so the controller does not take the node's replicas for complete ones. */
    private void join(LateJoin late, TargetCluster cluster, List<NodeRestore> local, RestoreOptions options)
            throws IOException {
        RestoredIdentity identity = late.identity();
        String name = BackupCatalog.name(identity.root());
        if (nodes.stream().map(TargetNode::id).toList().containsAll(cluster.brokers())) {
            throw new CommandException(
                    "The backup from which %s was restored is deleted, so for --join at least one node must have kept its disks: pass only the late nodes' --config, with --brokers. To restore that cluster's own backup, omit --join."
                            .formatted(name));
        }
        requireAuthorizer(late.backup(), options);
        requireLate(unfilled(local, identity), identity);
        out.printf(
                "The backup from which %s was restored is deleted. A late node starts empty, and copies the metadata and its replicas from the running nodes.%n",
                name);
        if (options.dryRun()) {
            out.println("This was a dry run: nothing was changed.");
            return;
        }
        try (DirectoryLocks locks = new DirectoryLocks()) {
            lock(local, locks);
            for (NodeRestore node : unfilled(local, identity)) {
                node.begin("");
                node.writeVoters(identity.voters(cluster));
                node.format(identity);
            }
            for (NodeRestore node : local) {
                node.finish();
                out.printf("Node %d is ready to join: start it.%n", node.node().id());
            }
        }
    }

    private void requireOneStore() {
        String expected = new ObjectStoreConfig(first.properties()).location().toString();
        for (TargetNode node : nodes) {
            if (node.hasStore()
                    && !new ObjectStoreConfig(node.properties())
                            .location()
                            .toString()
                            .equals(expected)) {
                throw new CommandException(
                        "%s and %s name different object stores: set the same remote.log.storage.url."
                                .formatted(first.config(), node.config()));
            }
        }
    }

    /**
     * Static configs are not in the backup, and a rewritten one must not open the cluster unnoticed. Controllers check
     * the forwarded requests, and those on their own listener.
     */
    private void requireAuthorizer(BackupIndex index, RestoreOptions options) {
        boolean hasAcls = index.getRecordsList().stream().anyMatch(MetadataRecord::hasAcl);
        if (options.withoutAuthorizer() || !(hasAcls || index.getHadAuthorizer())) {
            return;
        }
        for (TargetNode node : nodes) {
            if (node.get("authorizer.class.name").isEmpty()) {
                throw new CommandException(
                        "The old cluster had %s, but %s has no authorizer.class.name, so every client could do everything: set it and super.users, or pass --without-authorizer."
                                .formatted(hasAcls ? "ACLs" : "an authorizer", node.config()));
            }
        }
    }

    /** An application takes an empty topic for its first start, although the rest of its work is restored. */
    private void requireState(RestorePlan plan) {
        List<String> lost = plan.lostState(first);
        if (!lost.isEmpty() && !plan.options().withoutState()) {
            throw new CommandException(
                    ("The compacted topics %s were not tiered and would come back empty, so nothing was changed. A source connector would repeat"
                                    + " the restored records, and a Kafka Streams application would continue with empty stores. Pass --without-state,"
                                    + " and before you start them, set each connector's offsets and reset each application.")
                            .formatted(lost));
        }
    }

    /** An interrupted run is continued with its backup, although the source may have published a newer one. */
    private VerifiedBackup choose(List<NodeRestore> local, RestoreOptions options, List<String> notes)
            throws IOException {
        List<BackupKey> backups = catalog.backupsOf(options.source());
        @Nullable Long wanted = options.backup();
        for (NodeRestore node : local) {
            Optional<BackupKey> interrupted = node.interrupted().filter(backups::contains);
            if (wanted == null && interrupted.isPresent()) {
                wanted = interrupted.get().id();
            }
        }
        var unreadable = new UnreadableObjects(store);
        VerifiedBackup backup = VerifiedBackup.choose(
                new BackupCatalog(unreadable), backups, wanted, options.allowPartial(), options.copy(), notes);
        boolean leavesOut = !backup.losses().isEmpty() || !notes.isEmpty();
        if (options.takeOver() && leavesOut && !unreadable.causes().isEmpty()) {
            throw new CommandException(
                    "--take-over would delete objects that cannot be read now, but may be intact:\n  %s\nMake them readable, delete them if they are beyond repair, or omit --take-over. Nothing was changed."
                            .formatted(String.join("\n  ", unreadable.causes())));
        }
        return backup;
    }

    private static List<NodeRestore> unfilled(List<NodeRestore> local, RestoredIdentity cluster) throws IOException {
        List<NodeRestore> unfilled = new ArrayList<>();
        for (NodeRestore node : local) {
            if (!node.isFilled(cluster)) {
                unfilled.add(node);
            }
        }
        return unfilled;
    }

    /** Two clusters must never delete in one directory, nor one in a directory that another has not given up. */
    private void checkBucket(RestorePlan plan, List<NodeRestore> unfilled) {
        RestoreOptions options = plan.options();
        if (!unfilled.isEmpty() && !options.join() && hasRun(plan)) {
            throw new CommandException(
                    "A cluster that was restored with these options has already run, and owns %s. For another cluster, pass a new --cluster-id; for a late node of that one, add --join."
                            .formatted(plan.root()));
        }
        requireLate(unfilled, plan.identity());
        requireSourceNotTaken(plan);
    }

    /** A node that has run would return with its old directory ids, but without what it has acknowledged. */
    private void requireLate(List<NodeRestore> unfilled, RestoredIdentity cluster) {
        for (NodeRestore node : unfilled) {
            int id = node.node().id();
            if (catalog.hasKey(
                    cluster.root() + "backups/",
                    key -> BackupKey.parse(key)
                            .filter(part -> part.equals(BackupKey.part(part.directory(), part.id(), id)))
                            .isPresent())) {
                throw new CommandException(
                        "Node %d has already run in %s, so it cannot join again. If only its disks are lost, format them: see 'Replace a disk' in docs/operate/disks.md."
                                .formatted(id, BackupCatalog.name(cluster.root())));
            }
        }
    }

    /** The new cluster's marker shows that it has taken the source over, so it is written only just before that. */
    private void takeOver(RestorePlan plan) {
        requireSourceNotTaken(plan);
        putMarker(plan);
        // Brokers that lose their marker stop uploading and deleting.
        store.delete(List.of(BackupCatalog.marker(plan.backup().index().getRoot())))
                .join();
    }

    private void putMarker(RestorePlan plan) {
        store.put(BackupCatalog.marker(plan.root()), List.of(marker(plan))).join();
    }

    private void requireSourceNotTaken(RestorePlan plan) {
        RestoreOptions options = plan.options();
        String source = plan.backup().index().getRoot();
        boolean independent = options.copy() && !options.takeOver();
        if (!independent && !catalog.hasMarker(source) && !(options.takeOver() && catalog.hasMarker(plan.root()))) {
            throw new CommandException(
                    "%s is missing, so another cluster has taken these objects over and may delete them: restore that cluster's backup, or pass --copy without --take-over."
                            .formatted(BackupCatalog.marker(source)));
        }
    }

    /** Its backups may be switched off, so its uploads count too. */
    private boolean hasRun(RestorePlan plan) {
        return catalog.hasKey(plan.root() + "backups/", _ -> true)
                || catalog.hasKey(
                        plan.root() + "topics/",
                        key -> RemoteKey.parse(key)
                                .filter(parsed -> parsed.leaderEpoch() != plan.leaderEpoch()
                                        || parsed.generation() != RemoteLogRestore.GENERATION)
                                .isPresent());
    }

    private void lock(List<NodeRestore> local, DirectoryLocks locks) throws IOException {
        for (NodeRestore node : local) {
            for (Path directory : node.directories()) {
                disk.createDirectories(directory);
                disk.syncDirectory(Objects.requireNonNull(directory.getParent()));
                locks.lockExclusive(directory);
            }
        }
    }

    private void fill(List<NodeRestore> unfilled, RestorePlan plan, RestoredGroups groups, List<MetadataRecord> secrets)
            throws IOException {
        BackupIndex index = plan.backup().index();
        List<NodeRestore> controllers = unfilled.stream()
                .filter(node -> node.node().storage().isController())
                .toList();
        if (!plan.options().takeOver()) {
            // The first write to the bucket shows whether it is permitted.
            putMarker(plan);
        }
        var key = new BackupKey(
                index.getRoot() + "backups/",
                index.getId(),
                index.getDefectsCount() == 0 ? BackupKey.COMPLETE : BackupKey.PARTIAL);
        for (NodeRestore node : unfilled) {
            node.begin(key.toString());
        }
        if (!controllers.isEmpty()) {
            OfflineQuorum quorum = NodeFiles.service(OfflineQuorum.class);
            OfflineQuorum.Snapshot snapshot = new RestoredMetadata(plan, NodeFiles.service(OfflineController.class))
                    .build(secrets, writeRemoteLogs(plan));
            quorum.validate(snapshot.records());
            for (NodeRestore node : controllers) {
                node.writeMetadataLog(quorum, snapshot);
            }
        }
        for (NodeRestore node : unfilled) {
            node.writeLocalLogs(plan, groups);
            node.format(plan.identity());
        }
    }

    /** A usable cluster id is printable ASCII without backslashes. */
    private static ByteBuffer marker(RestorePlan plan) {
        return StandardCharsets.UTF_8.encode("{\"clusterId\":\"%s\",\"storeId\":\"%s\"}\n"
                .formatted(plan.options().clusterId().replace("\"", "\\\""), plan.fingerprint()));
    }

    private static List<ManifestRef> writeRemoteLogs(RestorePlan plan) {
        long timeMs = plan.backup().index().getTimeMs();
        return VerifiedBackup.inParallel(
                plan.backup().logs(),
                log -> log.restore()
                        .write(new RemoteLogRestore.Target(
                                plan.directory(log),
                                plan.leaderEpoch(),
                                timeMs,
                                plan.options().copy())));
    }

    @Override
    public void close() {
        store.close();
    }
}
