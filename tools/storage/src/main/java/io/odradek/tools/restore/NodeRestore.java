package io.odradek.tools.restore;

import io.odradek.common.objectstore.StoreLocation;
import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.batch.BatchFormat;
import io.odradek.log.dir.InitialVoters;
import io.odradek.log.dir.MetaProperties;
import io.odradek.log.dir.RecoveryFiles;
import io.odradek.log.io.DirectoryLock;
import io.odradek.log.io.Disk;
import io.odradek.log.io.WholeFile;
import io.odradek.log.partition.AppendOutcome;
import io.odradek.log.partition.CleanShutdownMarker;
import io.odradek.log.partition.LogConfig;
import io.odradek.log.partition.OpenInfo;
import io.odradek.log.partition.PartitionLog;
import io.odradek.log.partition.ProducerTracker;
import io.odradek.tools.cli.CommandException;
import io.odradek.tools.transfer.NodeFiles;
import io.odradek.wire.backup.BackupKey;
import io.odradek.wire.offline.OfflineQuorum;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Fills one node's directories, in an order that is safe to interrupt at any point. Each directory first gets
 * {@link RecoveryFiles#RESTORE_UNFINISHED}, which keeps the node from starting and lets the next run discard the content.
 */
record NodeRestore(Disk disk, TargetNode node) {

    private static final int BATCH_BYTES = 256 << 10;

    /** The default object store is inside a log directory. */
    private static final Set<String> IGNORED = Set.of(
            "lost+found",
            DirectoryLock.FILE_NAME,
            StoreLocation.DEFAULT_DIRECTORY,
            RecoveryFiles.RESTORE_UNFINISHED,
            RecoveryFiles.RESTORE_UNFINISHED + ".tmp");

    List<Path> directories() {
        return node.storage().allDirectories();
    }

    private static Path marker(Path directory) {
        return directory.resolve(RecoveryFiles.RESTORE_UNFINISHED);
    }

    /** The backup that an interrupted run has used. */
    Optional<BackupKey> interrupted() throws IOException {
        for (Path directory : directories()) {
            Optional<ByteBuffer> content = WholeFile.read(disk, marker(directory), 4096);
            if (content.isPresent()) {
                return BackupKey.parse(
                        StandardCharsets.UTF_8.decode(content.get()).toString().strip());
            }
        }
        return Optional.empty();
    }

    /** Fails if a directory holds something that no restore into {@code clusterId} can have written. */
    void requireEmptyOrOf(String clusterId) throws IOException {
        for (Path directory : directories()) {
            if (isOccupied(directory)
                    && meta(directory)
                            .filter(meta -> meta.clusterId().equals(clusterId))
                            .isEmpty()) {
                throw notEmpty(directory);
            }
        }
    }

    /** Whether an earlier run for this cluster has filled all directories. Fails if they hold anything else. */
    boolean isFilled(RestoredIdentity cluster) throws IOException {
        boolean filled = true;
        for (Path directory : directories()) {
            filled &= meta(directory).equals(Optional.of(cluster.meta(node, directory)));
        }
        for (Path directory : directories()) {
            if (!filled && isOccupied(directory)) {
                throw notEmpty(directory);
            }
        }
        return filled;
    }

    private boolean isOccupied(Path directory) throws IOException {
        return !disk.exists(marker(directory)) && !content(directory).isEmpty();
    }

    private Optional<MetaProperties> meta(Path directory) {
        try {
            return MetaProperties.read(disk, directory);
        } catch (IOException _) {
            // It is not ours, then, and the directory is reported as not empty.
            return Optional.empty();
        }
    }

    private CommandException notEmpty(Path directory) {
        return new CommandException(
                "%s is not empty, so nothing was changed: empty it, or set a new directory in %s. Do not format it."
                        .formatted(directory, node.config()));
    }

    private List<Path> content(Path directory) throws IOException {
        return disk.list(directory).stream()
                .filter(entry -> !IGNORED.contains(String.valueOf(entry.getFileName())))
                .toList();
    }

    /**
     * Marks the directories, which must be locked, and discards what an interrupted run has left.
     *
     * @param backup its key; empty if none is used
     */
    void begin(String backup) throws IOException {
        for (Path directory : directories()) {
            WholeFile.replace(disk, marker(directory), StandardCharsets.UTF_8.encode(backup + "\n"));
            disk.delete(MetaProperties.fileIn(directory));
            disk.syncDirectory(directory);
        }
        for (Path directory : directories()) {
            for (Path entry : content(directory)) {
                NodeFiles.deleteTree(disk, entry);
            }
        }
    }

    void writeMetadataLog(OfflineQuorum quorum, OfflineQuorum.Snapshot snapshot) throws IOException {
        quorum.create(node.storage().metadataDirectory().resolve(NodeFiles.METADATA_LOG), snapshot);
        writeVoters(snapshot.voters());
    }

    void writeVoters(List<OfflineQuorum.Voter> voters) throws IOException {
        if (!voters.isEmpty() && node.storage().isController()) {
            new InitialVoters(voters.stream()
                            .map(voter -> new InitialVoters.Voter(
                                    voter.id(), voter.host(), voter.port(), voter.directoryId()))
                            .toList())
                    .write(disk, node.storage().metadataDirectory());
        }
    }

    /**
     * Writes this node's replicas, with the records of the coordinators' topics and of {@code _schemas}, and marks the directories as shut
     * down cleanly. Otherwise the broker would report an empty one as a replaced disk, its replicas would stop being
     * eligible, and every partition would wait for the last node to start.
     */
    void writeLocalLogs(RestorePlan plan, RestoredGroups groups) throws IOException {
        List<Path> logDirs = node.storage().dataDirectories();
        int written = 0;
        for (RestorePlan.Topic topic : plan.topics().values()) {
            for (int partition = 0; partition < topic.replicas().size(); partition++) {
                List<Consumer<BatchBuilder>> records = records(plan, groups, topic.name(), partition);
                boolean hasContent = !topic.isInternal() || !records.isEmpty();
                if (hasContent && topic.replicas().get(partition).contains(node.id())) {
                    Path directory = logDirs.get(written++ % logDirs.size()).resolve(topic.name() + "-" + partition);
                    writeLog(directory, topic, partition, records, plan);
                }
            }
        }
        for (Path directory : node.storage().isBroker() ? logDirs : List.<Path>of()) {
            CleanShutdownMarker.leave(disk, directory, 0);
        }
    }

    /** Each element adds one record to a batch. */
    private static List<Consumer<BatchBuilder>> records(
            RestorePlan plan, RestoredGroups groups, String topic, int partition) {
        long timeMs = plan.backup().index().getTimeMs();
        if (plan.backup().hasCopyOf(topic)) {
            return plan.backup().schemas().stream()
                    .<Consumer<BatchBuilder>>map(record -> batch -> batch.add(
                            timeMs,
                            record.getKey().asReadOnlyByteBuffer(),
                            record.hasValue() ? record.getValue().asReadOnlyByteBuffer() : null))
                    .toList();
        }
        return groups.recordsOf(topic, partition).stream()
                .<Consumer<BatchBuilder>>map(
                        record -> batch -> batch.add(timeMs, record.keyBytes(), record.valueBytes()))
                .toList();
    }

    /** All replicas get the same bytes. */
    private void writeLog(
            Path directory,
            RestorePlan.Topic topic,
            int partition,
            List<Consumer<BatchBuilder>> records,
            RestorePlan plan)
            throws IOException {
        long timeMs = plan.backup().index().getTimeMs();
        PartitionLog log =
                PartitionLog.create(disk, directory, topic.id(), LogConfig.DEFAULT, OpenInfo.UNKNOWN, timeMs);
        try {
            long start = topic.localStartOffset(partition);
            if (start > 0) {
                log.restartAt(start, BatchFormat.NO_LEADER_EPOCH, new ProducerTracker());
            }
            if (!topic.isInternal()) {
                // Not a higher log start, which a standby would follow by deleting the only copy of the lost records.
                for (ByteBuffer batch : BatchBuilder.gap(start, plan.firstNewOffset(), plan.leaderEpoch())) {
                    append(log, batch, directory, timeMs);
                }
            }
            for (var remaining = records.iterator(); remaining.hasNext(); ) {
                var batch = new BatchBuilder().baseOffset(log.logEndOffset()).leaderEpoch(plan.leaderEpoch());
                while (remaining.hasNext() && batch.sizeInBytes() < BATCH_BYTES) {
                    remaining.next().accept(batch);
                }
                append(log, batch.build(), directory, timeMs);
            }
        } finally {
            log.close(true);
        }
    }

    private static void append(PartitionLog log, ByteBuffer batch, Path directory, long timeMs) throws IOException {
        if (log.appendAsFollower(batch, timeMs) instanceof AppendOutcome.Rejected rejected) {
            throw new CommandException("Failed to write %s: %s".formatted(directory, rejected.message()));
        }
    }

    /** Comes after all content. */
    void format(RestoredIdentity cluster) throws IOException {
        for (Path directory : directories()) {
            disk.syncDirectory(directory);
        }
        for (Path directory : directories()) {
            cluster.meta(node, directory).write(disk, directory);
        }
    }

    /** Lets the node start. */
    void finish() throws IOException {
        for (Path directory : directories()) {
            disk.delete(marker(directory));
            disk.syncDirectory(directory);
        }
    }
}
