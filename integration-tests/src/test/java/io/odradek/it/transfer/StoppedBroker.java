package io.odradek.it.transfer;

import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.batch.RecordIterator;
import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.io.LinkedDisk;
import io.odradek.log.io.NioDisk;
import io.odradek.log.partition.CheckpointFile;
import io.odradek.log.partition.CheckpointFile.Partition;
import io.odradek.log.partition.CleanShutdownMarker;
import io.odradek.log.partition.LogConfig;
import io.odradek.log.partition.LogSlice;
import io.odradek.log.partition.OpenInfo;
import io.odradek.log.partition.PartitionLog;
import io.odradek.log.segment.SegmentFiles;
import io.odradek.tools.cli.Launcher;
import io.odradek.tools.storage.StorageCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * The files of a stopped ZooKeeper-mode broker, written by the test, and the configuration of the node that it is
 * imported into.
 */
record StoppedBroker(Path home, int id) {

    private static final Disk DISK = new LinkedDisk(new NioDisk());

    static StoppedBroker in(Path root, int id) throws IOException {
        StoppedBroker broker = new StoppedBroker(root.resolve("node-" + id), id);
        for (String name : List.of("a", "b")) {
            Files.writeString(
                    Files.createDirectories(broker.old().resolve(name)).resolve("meta.properties"),
                    "version=0\ncluster.id=old\nbroker.id=" + id);
        }
        Files.writeString(broker.from(), "log.dirs=%s/a, %<s/b".formatted(broker.old()));
        broker.writeTargetConfig(broker.target());
        return broker;
    }

    void writeTargetConfig(Path target) throws IOException {
        Files.writeString(config(), """
                process.roles=broker,controller
                node.id=%d
                listeners=CONTROLLER://127.0.0.1:909%<d
                controller.listener.names=CONTROLLER
                log.dirs=%s/a,%<s/b
                """.formatted(id, target));
    }

    Path old() {
        return home.resolve("old");
    }

    Path target() {
        return home.resolve("new");
    }

    Path from() {
        return home.resolve("old.properties");
    }

    Path config() {
        return home.resolve("new.properties");
    }

    static ByteBuffer batch(long offset, int epoch, String value) {
        return new BatchBuilder()
                .baseOffset(offset)
                .leaderEpoch(epoch)
                .add(1000 + offset, text(value), text(value))
                .build();
    }

    static ByteBuffer text(String value) {
        return StandardCharsets.UTF_8.encode(value);
    }

    /** Builds a message in format 0. */
    static ByteBuffer message(long offset, String value) {
        ByteBuffer bytes = ByteBuffer.allocate(26 + value.length());
        bytes.putLong(offset)
                .putInt(bytes.limit() - 12)
                .putInt(0)
                .putShort((short) 0)
                .putInt(-1)
                .putInt(value.length())
                .put(text(value));
        CRC32 sum = new CRC32();
        sum.update(bytes.array(), 16, bytes.limit() - 16);
        return bytes.putInt(12, (int) sum.getValue()).flip();
    }

    /**
     * @param partitionDir for example {@code a/topic-0}
     */
    Path append(String partitionDir, long base, ByteBuffer... entries) throws IOException {
        Path path = SegmentFiles.of(Files.createDirectories(old().resolve(partitionDir)), base, SegmentFiles.LOG);
        try (DiskFile file = new NioDisk().open(path, Disk.Mode.CREATE)) {
            file.write(entries, file.size());
        }
        return path;
    }

    /** Writes a checkpoint for {@code a/t-0}. */
    void checkpoint(String name, long offset) throws IOException {
        new CheckpointFile(DISK, old().resolve("a"), name).write(Map.of(new Partition("t", 0), offset));
    }

    void closeCleanly() throws IOException {
        CleanShutdownMarker.leave(DISK, old().resolve("a"), 0);
    }

    /** Returns the exit status followed by all output. */
    String run(String... more) {
        StringWriter output = new StringWriter();
        PrintWriter out = new PrintWriter(output);
        return Launcher.run(
                        new StorageCommand(),
                        out,
                        out,
                        Stream.concat(
                                        Stream.of(
                                                "import", "--from", from().toString(), "--config", config().toString()),
                                        Stream.of(more))
                                .toArray(String[]::new))
                + " " + output;
    }

    /** Opens the log like a broker that has lost all its checkpoints. */
    PartitionLog open(String partitionDir) throws IOException {
        return PartitionLog.open(DISK, target().resolve(partitionDir), LogConfig.DEFAULT, OpenInfo.UNKNOWN, 0);
    }

    /** Returns each record as its offset and value. */
    String imported(String partitionDir) throws IOException {
        PartitionLog log = open(partitionDir);
        List<String> records = new ArrayList<>();
        for (long at = log.logStartOffset();
                log.read(at, 1, Long.MAX_VALUE, true) instanceof LogSlice slice;
                at = slice.nextOffset()) {
            try (slice) {
                ByteBuffer bytes = ByteBuffer.allocate(slice.sizeInBytes());
                slice.copyTo(bytes);
                new RecordIterator(new RecordBatchView().wrap(bytes, 0), 1 << 20)
                        .forEachRemaining(record -> records.add(record.offset()
                                + StandardCharsets.UTF_8.decode(record.value()).toString()));
            }
        }
        log.close(false);
        return String.join(" ", records);
    }
}
