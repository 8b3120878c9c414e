package io.odradek.tools.transfer;

import io.odradek.common.history.HistoryFormat;
import io.odradek.common.id.ReservedTopics;
import io.odradek.log.dir.InitialVoters;
import io.odradek.log.dir.MetaProperties;
import io.odradek.log.dir.RecoveryFiles;
import io.odradek.log.dir.ReplicaFolder;
import io.odradek.log.dir.ServedOffset;
import io.odradek.log.dir.TransferFiles;
import io.odradek.log.io.DirectoryLock;
import io.odradek.log.io.Disk;
import io.odradek.log.io.SpaceReserve;
import io.odradek.log.journal.Journal;
import io.odradek.log.partition.CheckpointFile;
import io.odradek.log.partition.CheckpointFile.Partition;
import io.odradek.log.partition.FormatMigration;
import io.odradek.log.partition.JournalTicket;
import io.odradek.tools.cli.CommandException;
import io.odradek.tools.overlay.OverlayDisk;
import io.odradek.tools.transfer.plan.ClusterTransferPlan;
import io.odradek.tools.transfer.plan.TransferFindings;
import io.odradek.wire.control.inventory.Inventory;
import io.odradek.wire.control.inventory.Origin;
import io.odradek.wire.control.inventory.Receipt;
import io.odradek.wire.control.inventory.StoredReplica;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;

/**
 * The {@code --commit} step of an import or export: deletes the transferred data from the source directories. It first
 * renames their {@code meta.properties}, so that no node starts on half-deleted data and an interrupted commit can be
 * resumed.
 */
record TransferCommit(Disk disk, TargetNode node, PrintWriter out) {

    private static final String COMMITTED_MARKER = "meta.properties.committed";
    private static final List<String> BOOKKEEPING = List.of(
            SourceNode.METADATA_LOG,
            CheckpointFile.RECOVERY_POINTS,
            CheckpointFile.HIGH_WATERMARKS,
            CheckpointFile.CLEANED_OFFSETS,
            CheckpointFile.LOG_START_OFFSETS,
            NodeInventoryReader.CLEAN_SHUTDOWN,
            DirectoryLock.FILE_NAME,
            TransferFiles.RECEIPT,
            TransferFiles.INITIAL_METADATA,
            InitialVoters.FILE_NAME,
            "bootstrap.checkpoint",
            ".served-offset",
            ".served-offset.copy",
            ServedOffset.COPY,
            FormatMigration.FORMAT_FILE,
            SpaceReserve.FILE,
            ".disk-probe",
            HistoryFormat.DIRECTORY,
            ".metadata-history",
            RecoveryFiles.METADATA_COPY,
            RecoveryFiles.METADATA_COPY + ".tmp",
            RecoveryFiles.RECEIPT,
            ".page-cache",
            ".flush-failed",
            ".metadata-log-begun");

    void run(boolean acceptLoss) throws IOException {
        TargetDirectories directories = new TargetDirectories(disk, node);
        for (Path directory : node.directories()) {
            if (directories.receipt(directory).isEmpty() || !disk.exists(MetaProperties.fileIn(directory))) {
                throw new CommandException(
                        ("%s holds no finished %s: run it without --commit first, then start the cluster"
                                        + " and verify it.")
                                .formatted(directory, node.verb()));
            }
        }
        Path first = node.directories().getFirst();
        Receipt receipt = directories.receipt(first).orElseThrow();
        if (receipt.getMetadataDir().isEmpty()) {
            out.println("This node was added by the transfer: it has no original data to delete.");
            return;
        }
        if ((receipt.getTaken().getOrigin() == Origin.ODRADEK) != node.apache()) {
            throw new CommandException("%s was not filled by an %s: --config must name the node that you are keeping."
                    .formatted(first, node.verb()));
        }
        SourceNode old = new SourceNode(
                receipt.getLogDirsList().stream().map(Path::of).toList(),
                Path.of(receipt.getMetadataDir()),
                new Properties());
        if (!receipt.getCommitted()) {
            // The new directories may have been moved to the paths of the old ones.
            directories.requireDisjointFrom(old);
            try (DirectoryLocks locks = new DirectoryLocks()) {
                locks.lockShared(old.directories());
                if (!disk.exists(old.directories().getFirst().resolve(COMMITTED_MARKER))) {
                    requireUnchanged(old, receipt.getTaken(), acceptLoss);
                }
                delete(old, receipt.getTaken());
            }
            TransferFiles.write(
                    disk,
                    first.resolve(TransferFiles.RECEIPT),
                    receipt.toBuilder().setCommitted(true).build().toByteArray());
        }
        for (Path directory : old.directories()) {
            disk.delete(directory.resolve(COMMITTED_MARKER));
            disk.list(directory)
                    .forEach(leftover -> out.println("Not deleted, because it was not transferred: " + leftover));
        }
        out.printf("Committed: the original data of node %d was deleted from %s.%n", node.id(), old.directories());
    }

    private void requireUnchanged(SourceNode old, Inventory taken, boolean acceptLoss) throws IOException {
        Inventory.Builder now;
        try (OverlayDisk original = new OverlayDisk(disk)) {
            now = new NodeInventoryReader(original, old, new TransferFindings()).logs(node);
        }
        if (!now.getClusterId().equals(taken.getClusterId())) {
            throw new CommandException("%s now belong to another cluster, %s: there is nothing to commit."
                    .formatted(old.directories(), now.getClusterId()));
        }
        Map<Partition, StoredReplica> before = taken.getReplicasList().stream()
                .collect(Collectors.toMap(ClusterTransferPlan::name, replica -> replica));
        for (StoredReplica replica : now.getReplicasList()) {
            StoredReplica atTransfer = before.getOrDefault(ClusterTransferPlan.name(replica), replica);
            boolean written = replica.getEndOffset() > atTransfer.getEndOffset()
                    || (atTransfer.hasTopicId() && !atTransfer.getTopicId().equals(replica.getTopicId()));
            // Coordinators write to their topics as soon as the source cluster runs, even if only for a comparison.
            if (written && !acceptLoss && !ReservedTopics.INTERNAL.contains(replica.getTopic())) {
                throw new CommandException(
                        ("%s was written to after the %s (its end offset was %d, and is now %d). Nothing"
                                        + " was deleted: copy those records, or discard them with --accept-loss.")
                                .formatted(
                                        old.partitionDirectory(replica),
                                        node.verb(),
                                        atTransfer.getEndOffset(),
                                        replica.getEndOffset()));
            }
        }
    }

    /** Whether the journal may still hold records of a log that was not transferred. */
    private boolean needsJournal(Path directory) throws IOException {
        for (Path entry : disk.list(directory)) {
            if (ReplicaFolder.replica(String.valueOf(entry.getFileName())) != null
                    && disk.isDirectory(entry)
                    && JournalTicket.isIn(disk, entry)) {
                return true;
            }
        }
        return false;
    }

    private void delete(SourceNode old, Inventory taken) throws IOException {
        for (Path directory : old.directories()) {
            if (disk.exists(MetaProperties.fileIn(directory))) {
                disk.rename(MetaProperties.fileIn(directory), directory.resolve(COMMITTED_MARKER));
            }
            disk.syncDirectory(directory);
        }
        for (StoredReplica replica : taken.getReplicasList()) {
            TargetDirectories.deleteTree(disk, old.partitionDirectory(replica));
        }
        for (Path directory : old.directories()) {
            if (!needsJournal(directory)) {
                disk.delete(directory.resolve(Journal.NAME));
                disk.delete(directory.resolve(Journal.VISIBLE_NAME));
            }
            for (String name : BOOKKEEPING) {
                TargetDirectories.deleteTree(disk, directory.resolve(name));
            }
            disk.syncDirectory(directory);
        }
    }
}
