package io.odradek.tools.recovery;

import io.odradek.log.dir.ApacheDirectory;
import io.odradek.log.dir.InitialVoters;
import io.odradek.log.dir.MetaProperties;
import io.odradek.log.dir.RecoveryFiles;
import io.odradek.log.dir.ServedOffset;
import io.odradek.log.dir.TransferFiles;
import io.odradek.log.io.Disk;
import io.odradek.log.io.WholeFile;
import io.odradek.log.partition.CheckpointFile.Partition;
import io.odradek.log.partition.CleanShutdownMarker;
import io.odradek.tools.cli.CommandException;
import io.odradek.tools.overlay.OverlayDisk;
import io.odradek.tools.recovery.plan.RecoveryPlan;
import io.odradek.tools.transfer.NodeFiles;
import io.odradek.tools.transfer.plan.MetadataRecordFactory;
import io.odradek.wire.control.inventory.StoredMetadata;
import io.odradek.wire.control.metadata.ConfigRecord;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.control.recovery.MetadataCopy;
import io.odradek.wire.control.recovery.MetadataSource;
import io.odradek.wire.control.recovery.RecoveryInventory;
import io.odradek.wire.control.recovery.SurveyedDirectory;
import io.odradek.wire.offline.OfflineController;
import io.odradek.wire.offline.OfflineQuorum;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads the inventory of a stopped node for a recovery. It changes none of the node's files. */
record NodeSurvey(Disk disk, StoppedNode node, OfflineController controller, OfflineQuorum quorum) {

    /** Several times the longest delay with which a broker writes its copy of the metadata. */
    private static final long MAX_COPY_LAG_MS = 600_000;

    private static final int MAX_HISTORY_BYTES = 4096;

    RecoveryInventory read() throws IOException {
        RecoveryInventory.Builder inventory = RecoveryInventory.newBuilder();
        for (Path directory : node.directories()) {
            inventory.addDirectories(identify(directory, inventory));
        }
        readReplicas(inventory);
        readMetadataLog(inventory);
        for (int index = 0; index < node.directories().size(); index++) {
            readMetadataCopy(index, inventory);
        }
        return configured(inventory.build());
    }

    /** Sets what {@code server.properties} determines, which the operator may change between two attempts. */
    RecoveryInventory configured(RecoveryInventory surveyed) throws IOException {
        // An earlier attempt may have written this file.
        boolean formattedDynamic =
                surveyed.getStaticVotersCount() == 0 && disk.exists(InitialVoters.fileIn(node.metadataDir()));
        RecoveryInventory.Builder inventory = surveyed.toBuilder()
                .setNodeId(node.id())
                .setBroker(node.storage().isBroker())
                .setMetadataDirectory(node.directories().indexOf(node.metadataDir()))
                .clearController()
                .clearSettings()
                .clearStaticVoters();
        node.storage().controllerEndpoint().ifPresent(endpoint -> {
            inventory.getControllerBuilder().setHost(endpoint.host()).setPort(endpoint.port());
            inventory.addAllStaticVoters(formattedDynamic ? List.of() : node.configuredVoters());
        });
        for (String key : RecoveryPlan.SETTING_KEYS) {
            String value = node.properties().getProperty(key, "").strip();
            if (!value.isEmpty()) {
                inventory.addSettings(ConfigRecord.newBuilder().setKey(key).setValue(value));
            }
        }
        return inventory.build();
    }

    private SurveyedDirectory identify(Path directory, RecoveryInventory.Builder inventory) throws IOException {
        ApacheDirectory.refusal(disk, directory).ifPresent(refusal -> {
            throw new CommandException(refusal);
        });
        if (disk.exists(directory.resolve(TransferFiles.UNFINISHED))) {
            throw new CommandException("%s holds an unfinished import: run that again first.".formatted(directory));
        }
        SurveyedDirectory.Builder surveyed = SurveyedDirectory.newBuilder()
                .setPath(directory.toString())
                .setLogDir(node.isLogDir(directory))
                .setServedOffset(ServedOffset.read(disk, directory))
                .setHistoryId(WholeFile.read(disk, directory.resolve(StoppedNode.HISTORY_FILE), MAX_HISTORY_BYTES)
                        .map(bytes ->
                                StandardCharsets.UTF_8.decode(bytes).toString().strip())
                        .orElse(""));
        Optional<MetaProperties> meta = MetaProperties.read(disk, directory);
        if (meta.isEmpty()) {
            inventory.addNotes(
                    directory + " has no meta.properties and gets one. If a disk is not mounted there, mount it first");
            return surveyed.build();
        }
        if (meta.get().nodeId() != node.id()) {
            throw new CommandException("%s belongs to node %d, but %s has node.id=%d: correct node.id or log.dirs."
                    .formatted(directory, meta.get().nodeId(), node.config(), node.id()));
        }
        String clusterId = meta.get().clusterId();
        if (!inventory.getClusterId().isEmpty() && !inventory.getClusterId().equals(clusterId)) {
            throw new CommandException(
                    "%s belongs to cluster %s, but the node's other directories belong to %s: empty the replacement disk, or correct log.dirs."
                            .formatted(directory, clusterId, inventory.getClusterId()));
        }
        inventory.setClusterId(clusterId);
        return surveyed.setId(MetadataRecordFactory.id(meta.get().directoryId()))
                .build();
    }

    private void readReplicas(RecoveryInventory.Builder inventory) throws IOException {
        Map<Integer, LogDirSurvey> surveys = new HashMap<>();
        try (OverlayDisk overlay = new OverlayDisk(disk)) {
            for (int index = 0; index < node.directories().size(); index++) {
                if (inventory.getDirectories(index).getLogDir()) {
                    LogDirSurvey survey =
                            new LogDirSurvey(overlay, node.directories().get(index), index);
                    inventory.addAllReplicas(survey.replicas());
                    surveys.put(index, survey);
                }
            }
        }
        Set<Partition> found = inventory.getReplicasList().stream()
                .map(replica -> new Partition(
                        replica.getLog().getTopic(), replica.getLog().getPartition()))
                .collect(Collectors.toSet());
        surveys.forEach(
                (index, survey) -> inventory.getDirectoriesBuilder(index).addAllVanished(survey.vanished(found)));
    }

    /** Empty if there is no log. */
    Optional<StoredMetadata> metadataLog() throws IOException {
        List<Path> files = disk.list(node.metadataLog());
        return files.isEmpty() ? Optional.empty() : Optional.of(NodeFiles.readMetadataLog(files, controller));
    }

    private void readMetadataLog(RecoveryInventory.Builder inventory) throws IOException {
        Optional<StoredMetadata> log;
        try {
            log = metadataLog();
        } catch (IOException e) {
            if (!quorum.isCorruption(e)) {
                throw e;
            }
            // The cause names a temporary copy, and would make every inventory different.
            inventory.addNotes(node.metadataLog() + " is corrupt and is not used");
            return;
        }
        log.filter(stored -> !stored.getHistoryId().isEmpty())
                .ifPresent(stored -> inventory.addSources(source(MetadataCopy.newBuilder()
                                .setHistoryId(stored.getHistoryId())
                                .setTerm(stored.getEpoch())
                                .setOffset(stored.getEndOffset() - 1)
                                .addAllRecords(stored.getRecordsList())
                                .build())
                        .addAllVoters(stored.getVotersList())));
    }

    private void readMetadataCopy(int index, RecoveryInventory.Builder inventory) throws IOException {
        Path directory = node.directories().get(index);
        Path file = directory.resolve(RecoveryFiles.METADATA_COPY);
        MetadataCopy copy;
        try {
            Optional<ByteBuffer> bytes = TransferFiles.read(disk, file);
            if (bytes.isEmpty()) {
                return;
            }
            copy = MetadataCopy.parseFrom(bytes.get());
        } catch (AccessDeniedException e) {
            throw e;
        } catch (IOException e) {
            inventory.addNotes(file + " is corrupt and is not used");
            return;
        }
        long lagMs = disk.writtenMs(directory.resolve(StoppedNode.SERVED_OFFSET_FILE))
                        .orElse(0)
                - disk.writtenMs(file).orElse(0);
        SurveyedDirectory surveyed = inventory.getDirectories(index);
        boolean otherHistory =
                !surveyed.getHistoryId().isEmpty() && !surveyed.getHistoryId().equals(copy.getHistoryId());
        boolean outdated = surveyed.getServedOffset() > copy.getOffset() && (lagMs > MAX_COPY_LAG_MS || otherHistory);
        inventory.addSources(source(copy)
                .setCopy(true)
                .setOutdated(outdated)
                .setShutDown(CleanShutdownMarker.exists(disk, directory)));
    }

    private static MetadataSource.Builder source(MetadataCopy content) {
        return MetadataSource.newBuilder()
                .setHistoryId(content.getHistoryId())
                .setTerm(content.getTerm())
                .setOffset(content.getOffset())
                .setContent(content.toByteString())
                .addAllTopicIds(content.getRecordsList().stream()
                        .filter(MetadataRecord::hasTopic)
                        .map(record -> record.getTopic().getTopicId())
                        .toList());
    }
}
