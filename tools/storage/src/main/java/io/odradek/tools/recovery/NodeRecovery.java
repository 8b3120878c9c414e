package io.odradek.tools.recovery;

import io.odradek.log.dir.InitialVoters;
import io.odradek.log.dir.MetaProperties;
import io.odradek.log.dir.RecoveryFiles;
import io.odradek.log.dir.ServedOffset;
import io.odradek.log.dir.TransferFiles;
import io.odradek.log.io.Disk;
import io.odradek.log.io.WholeFile;
import io.odradek.tools.cli.CommandException;
import io.odradek.tools.recovery.plan.RecoveryPlan;
import io.odradek.tools.transfer.NodeFiles;
import io.odradek.tools.transfer.plan.MetadataRecordFactory;
import io.odradek.wire.control.recovery.RecoveryInventory;
import io.odradek.wire.control.recovery.RecoveryState;
import io.odradek.wire.control.recovery.SurveyedDirectory;
import io.odradek.wire.offline.OfflineQuorum;
import io.odradek.wire.offline.RecoveryGeneration;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Applies a plan to one node, in an order that is safe to interrupt at any point. The first write is
 * {@link RecoveryFiles#UNFINISHED}, which keeps the node from starting and holds its inventory from before any change;
 * the last renames it to {@link RecoveryFiles#RECEIPT}. Until the node has served again, every run plans from that
 * inventory, so the same options give the same plan, and other options replace it. Confined to one thread.
 */
final class NodeRecovery {
    private final Disk disk;
    private final StoppedNode node;
    private final NodeSurvey survey;
    private final Path unfinished;
    private final Path receipt;

    /** An attempt that was interrupted, or that finished without the node serving since. */
    private final Optional<RecoveryState> earlier;

    NodeRecovery(NodeSurvey survey) throws IOException {
        this.disk = survey.disk();
        this.node = survey.node();
        this.survey = survey;
        this.unfinished = node.metadataDir().resolve(RecoveryFiles.UNFINISHED);
        this.receipt = node.metadataDir().resolve(RecoveryFiles.RECEIPT);
        this.earlier = disk.exists(unfinished) ? Optional.of(interruptedAttempt()) : unusedAttempt();
    }

    StoppedNode node() {
        return node;
    }

    RecoveryInventory inventory() throws IOException {
        return earlier.isPresent() ? survey.configured(earlier.get().getInventory()) : survey.read();
    }

    private Optional<RecoveryState> read(Path file) throws IOException {
        Optional<ByteBuffer> bytes = TransferFiles.read(disk, file);
        return bytes.isEmpty() ? Optional.empty() : Optional.of(RecoveryState.parseFrom(bytes.get()));
    }

    private RecoveryState interruptedAttempt() throws IOException {
        RecoveryState state = read(unfinished).orElseThrow();
        if (!directories(state).equals(node.directories())) {
            throw new CommandException(
                    "The interrupted recovery of node %d used the directories %s: restore log.dirs in %s until it has finished."
                            .formatted(node.id(), directories(state), node.config()));
        }
        return state;
    }

    private Optional<RecoveryState> unusedAttempt() {
        try {
            Optional<RecoveryState> state = read(receipt);
            return state.isPresent() && isUnused(state.get()) ? state : Optional.empty();
        } catch (IOException e) {
            // Something was damaged since, which a new survey reports.
            return Optional.empty();
        }
    }

    private static List<Path> directories(RecoveryState state) {
        return state.getInventory().getDirectoriesList().stream()
                .map(SurveyedDirectory::getPath)
                .map(Path::of)
                .toList();
    }

    /** Whether the node is as that attempt left it: its broker has not registered, and its log has no entry. */
    private boolean isUnused(RecoveryState state) throws IOException {
        if (!directories(state).equals(node.directories())) {
            return false;
        }
        for (int index = 0; index < node.directories().size(); index++) {
            Path directory = node.directories().get(index);
            var id = MetaProperties.read(disk, directory).map(meta -> MetadataRecordFactory.id(meta.directoryId()));
            if (!id.equals(Optional.of(state.getDirectoryIds(index)))
                    || (node.isLogDir(directory) && ServedOffset.read(disk, directory) != state.getOffset())) {
                return false;
            }
        }
        return !state.getInventory().hasController()
                || survey.metadataLog()
                        .filter(log -> log.getEndOffset() == state.getOffset() + 1)
                        .isPresent();
    }

    boolean hasFinished(RecoveryPlan plan) throws IOException {
        return !disk.exists(unfinished)
                && earlier.filter(plan.stateOf(node.id())::equals).isPresent();
    }

    /** The caller holds the locks of the node's directories, which exist. */
    void apply(RecoveryPlan plan) throws IOException {
        RecoveryState state = plan.stateOf(node.id());
        int generation = RecoveryGeneration.ofHistory(state.getHistoryId());
        if (earlier.isPresent()) {
            if (!disk.exists(unfinished)) {
                rename(receipt, unfinished);
            }
            new ReplicaAdoption(disk, node, generation).undo(earlier.get().getRenamesList());
        }
        TransferFiles.write(disk, unfinished, state.toByteArray());
        new ReplicaAdoption(disk, node, generation).apply(state.getRenamesList());
        if (node.storage().isController()) {
            replaceMetadataLog(plan.snapshot(), new ReplacedFiles(disk, node.metadataDir(), generation));
        }
        for (int index = 0; index < node.directories().size(); index++) {
            Path directory = node.directories().get(index);
            ReplacedFiles replaced = new ReplacedFiles(disk, directory, generation);
            if (node.isLogDir(directory)) {
                replaced.copy(StoppedNode.HISTORY_FILE, StoppedNode.SERVED_OFFSET_FILE, RecoveryFiles.METADATA_COPY);
                WholeFile.replace(
                        disk,
                        directory.resolve(StoppedNode.HISTORY_FILE),
                        StandardCharsets.UTF_8.encode(state.getHistoryId() + "\n"));
                ServedOffset.write(disk, directory, state.getOffset());
            }
            replaced.copy(MetaProperties.FILE_NAME);
            new MetaProperties(plan.clusterId(), node.id(), MetadataRecordFactory.id(state.getDirectoryIds(index)))
                    .write(disk, directory);
        }
        rename(unfinished, receipt);
    }

    private void replaceMetadataLog(OfflineQuorum.Snapshot snapshot, ReplacedFiles replaced) throws IOException {
        replaced.move(NodeFiles.METADATA_LOG);
        replaced.copy(InitialVoters.FILE_NAME);
        survey.quorum().create(node.metadataLog(), snapshot);
        if (snapshot.voters().isEmpty()) {
            // An earlier attempt with another configuration may have written it.
            replaced.move(InitialVoters.FILE_NAME);
        } else {
            new InitialVoters(snapshot.voters().stream()
                            .map(voter -> new InitialVoters.Voter(
                                    voter.id(), voter.host(), voter.port(), voter.directoryId()))
                            .toList())
                    .write(disk, node.metadataDir());
        }
    }

    private void rename(Path from, Path to) throws IOException {
        disk.rename(from, to);
        disk.syncDirectory(node.metadataDir());
    }
}
