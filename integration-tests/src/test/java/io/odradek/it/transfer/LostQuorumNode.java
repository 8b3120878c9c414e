package io.odradek.it.transfer;

import io.odradek.controller.OfflineQuorumStore;
import io.odradek.controller.image.secret.SecretRecords;
import io.odradek.log.dir.MetaProperties;
import io.odradek.log.dir.RecoveryFiles;
import io.odradek.log.dir.ServedOffset;
import io.odradek.log.dir.TransferFiles;
import io.odradek.log.io.Disk;
import io.odradek.log.io.NioDisk;
import io.odradek.log.partition.CheckpointFile;
import io.odradek.log.partition.CheckpointFile.Partition;
import io.odradek.log.partition.LogConfig;
import io.odradek.log.partition.OpenInfo;
import io.odradek.log.partition.PartitionLog;
import io.odradek.tools.transfer.plan.MetadataRecordFactory;
import io.odradek.wire.control.metadata.BrokerRegistrationRecord;
import io.odradek.wire.control.metadata.ServedDirectory;
import io.odradek.wire.control.metadata.Uuid;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.control.recovery.MetadataCopy;
import io.odradek.wire.offline.OfflineQuorum;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/** The files of a stopped combined node of a static quorum, written by the test. It has log directories a and b. */
record LostQuorumNode(Path home, int id) {
    static final String HISTORY = "original";

    /** The metadata offset at which every directory last served. */
    static final long SERVED = 10;

    private static final Disk DISK = new NioDisk();

    static LostQuorumNode in(Path root, int id) throws IOException {
        LostQuorumNode node = new LostQuorumNode(root.resolve("node-" + id), id);
        for (String name : List.of("a", "b")) {
            Path directory = Files.createDirectories(node.path(name));
            new MetaProperties("cluster", id, MetadataRecordFactory.id(node.directoryId(name))).write(DISK, directory);
            ServedOffset.write(DISK, directory, SERVED);
            Files.writeString(directory.resolve(".metadata-history"), HISTORY + "\n");
        }
        Files.writeString(node.config(), """
                process.roles=broker,controller
                node.id=%d
                listeners=CONTROLLER://127.0.0.1:909%<d
                controller.listener.names=CONTROLLER
                controller.quorum.voters=1@127.0.0.1:9091, 2@127.0.0.1:9092, 3@127.0.0.1:9093
                log.dirs=%s/a,%<s/b
                metadata.log.dir=%<s/meta
                """.formatted(id, node.home));
        return node;
    }

    static UUID topicId(String label) {
        return MetadataRecordFactory.derived(label);
    }

    Path config() {
        return home.resolve("server.properties");
    }

    Path path(String name) {
        return home.resolve(name);
    }

    Uuid directoryId(String name) {
        return MetadataRecordFactory.id(MetadataRecordFactory.derived(id + name));
    }

    MetadataRecord registration(boolean fenced) {
        var broker = BrokerRegistrationRecord.newBuilder().setBrokerId(id).setFenced(fenced);
        for (String name : List.of("a", "b")) {
            broker.addLogDirs(directoryId(name))
                    .addServed(ServedDirectory.newBuilder()
                            .setDirectory(directoryId(name))
                            .setOffset(SERVED));
        }
        return MetadataRecord.newBuilder().setBrokerRegistration(broker).build();
    }

    /**
     * Writes a log with one record for each of {@code epochs}.
     *
     * @param directory for example {@code a/topic-0}
     * @param timeMs the time of all its files
     */
    void log(String directory, String topicLabel, long timeMs, int... epochs) throws IOException {
        PartitionLog log =
                PartitionLog.create(DISK, path(directory), topicId(topicLabel), LogConfig.DEFAULT, OpenInfo.UNKNOWN, 0);
        for (int offset = 0; offset < epochs.length; offset++) {
            log.appendAsFollower(StoppedBroker.batch(offset, epochs[offset], topicLabel), 0);
        }
        log.close(true);
        try (Stream<Path> files = Files.list(path(directory))) {
            for (Path file : files.toList()) {
                Files.setLastModifiedTime(file, FileTime.fromMillis(timeMs));
            }
        }
    }

    CheckpointFile checkpoints(String name) {
        return new CheckpointFile(DISK, path("a"), name);
    }

    void watermark(String topic, int partition, long offset) throws IOException {
        checkpoints(CheckpointFile.HIGH_WATERMARKS).write(Map.of(new Partition(topic, partition), offset));
    }

    void metadataLog(String history, long offset, List<MetadataRecord> records) throws IOException {
        new OfflineQuorumStore()
                .create(
                        path("meta/__cluster_metadata-0"),
                        new OfflineQuorum.Snapshot(history, offset, 1, List.of(), records));
    }

    void metadataCopy(long offset, List<MetadataRecord> records) throws IOException {
        var copy = MetadataCopy.newBuilder().setHistoryId(HISTORY).setTerm(1).setOffset(offset);
        records.forEach(record ->
                SecretRecords.describe(record).ifPresentOrElse(copy::addOmitted, () -> copy.addRecords(record)));
        TransferFiles.write(
                DISK,
                path("a").resolve(RecoveryFiles.METADATA_COPY),
                copy.build().toByteArray());
    }
}
