package io.odradek.log.partition;

import io.odradek.fuzz.FuzzDisks;
import io.odradek.fuzz.FuzzInputs;
import io.odradek.fuzz.FuzzInvariants;
import io.odradek.fuzz.FuzzedParser;
import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.batch.BatchCursor;
import io.odradek.log.batch.BatchFormat;
import io.odradek.log.batch.BatchRules;
import io.odradek.log.batch.TimestampType;
import io.odradek.log.batch.TransactionMarker;
import io.odradek.log.io.SimDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Fuzzes the files of a partition, individually and as a log that is opened, read and closed. */
public final class LogParsers {
    private static final String EPOCHS = "leader-epoch-checkpoint";
    private static final int SNAPSHOT_CRC = 2;
    private static final LogConfig CONFIG = new LogConfig(
            2000,
            Long.MAX_VALUE,
            100,
            new BatchRules(1000, TimestampType.CREATE_TIME, Long.MAX_VALUE, Long.MAX_VALUE, false),
            Long.MAX_VALUE);

    private LogParsers() {}

    public static List<FuzzedParser> all() {
        return List.of(
                FuzzedParser.of(
                        "checkpoint-file",
                        () -> List.of(FuzzInputs.of("0\n2\norders 0 5\norders 12 9223372036854775807\n")),
                        LogParsers::checkpoint,
                        LogException.class),
                FuzzedParser.of(
                        "leader-epoch-checkpoint",
                        () -> List.of(FuzzInputs.of("0\n2\n0 0\n5 100\n")),
                        LogParsers::epochs,
                        LogException.class),
                FuzzedParser.of(
                        "partition-metadata",
                        () -> List.of(FuzzInputs.of("version: 0\ntopic_id: AAAAAAAAAAEAAAAAAAAAAg\n")),
                        LogParsers::metadata,
                        LogException.class),
                FuzzedParser.of("producer-snapshot", LogParsers::snapshots, LogParsers::snapshot),
                FuzzedParser.of("partition-log", () -> FuzzDisks.files(log()), LogParsers::open, LogException.class)
                        .within(5_000_000, 300));
    }

    private static void checkpoint(byte[] input) throws IOException {
        SimDisk disk = FuzzDisks.with(CheckpointFile.HIGH_WATERMARKS, input);
        CheckpointFile file = new CheckpointFile(disk, FuzzDisks.DIRECTORY, CheckpointFile.HIGH_WATERMARKS);
        Map<CheckpointFile.Partition, Long> offsets = file.read();
        file.write(offsets);
        FuzzInvariants.assertRoundTrip(offsets, file.read());
    }

    private static void epochs(byte[] input) throws IOException {
        SimDisk disk = FuzzDisks.with(EPOCHS, input);
        EpochHistory epochs = new EpochHistory();
        EpochCheckpoint.load(disk, FuzzDisks.DIRECTORY, epochs);
        EpochCheckpoint.save(disk, FuzzDisks.DIRECTORY, epochs.entries());
        EpochHistory again = new EpochHistory();
        EpochCheckpoint.load(disk, FuzzDisks.DIRECTORY, again);
        FuzzInvariants.assertRoundTrip(epochs.entries(), again.entries());
    }

    private static void metadata(byte[] input) throws IOException {
        SimDisk disk = FuzzDisks.with("partition.metadata", input);
        var id = PartitionMetadata.read(disk, FuzzDisks.DIRECTORY);
        if (id.isPresent()) {
            PartitionMetadata.write(disk, FuzzDisks.DIRECTORY, id.get());
            FuzzInvariants.assertRoundTrip(id, PartitionMetadata.read(disk, FuzzDisks.DIRECTORY));
        }
    }

    private static List<byte[]> snapshots() throws IOException {
        SimDisk disk = log();
        return disk.list(FuzzDisks.DIRECTORY).stream()
                .map(file -> String.valueOf(file.getFileName()))
                .filter(name -> name.endsWith(".snapshot"))
                .map(name -> {
                    try {
                        return FuzzDisks.read(disk, name);
                    } catch (IOException e) {
                        throw new java.io.UncheckedIOException(e);
                    }
                })
                .toList();
    }

    private static void snapshot(byte[] input) {
        ByteBuffer file = ByteBuffer.wrap(input);
        fixChecksums(".snapshot", file);
        var producers = ProducerSnapshot.producers(file.duplicate());
        ProducerStateTable table = new ProducerStateTable();
        if (ProducerSnapshot.decode(file, table)) {
            ByteBuffer written = ProducerSnapshot.encode(table);
            ProducerStateTable again = new ProducerStateTable();
            FuzzInvariants.assertRoundTrip(true, ProducerSnapshot.decode(written.duplicate(), again));
            FuzzInvariants.assertRoundTrip(written, ProducerSnapshot.encode(again));
            FuzzInvariants.assertRoundTrip(true, producers.isPresent());
        }
    }

    /** Several segments, epochs, transactions committed and aborted and open. */
    private static SimDisk log() throws IOException {
        SimDisk disk = FuzzDisks.empty();
        PartitionLog log = PartitionLog.create(disk, FuzzDisks.DIRECTORY, new UUID(1, 2), CONFIG, OpenInfo.UNKNOWN, 0);
        for (int i = 0; i < 12; i++) {
            BatchBuilder batch =
                    new BatchBuilder().producer(i % 3, (short) 0, i / 3).transactional();
            batch.add(i, null, StandardCharsets.UTF_8.encode("thread ".repeat(20)));
            log.appendAsLeader(batch.build(), i / 5, 0);
            if (i == 7) {
                log.appendMarker(1, (short) 0, new TransactionMarker(false, 0), i / 5, 0);
            }
        }
        log.close(true);
        return disk;
    }

    private static final class Template {
        static final SimDisk DISK = make();

        private static SimDisk make() {
            try {
                return log();
            } catch (IOException e) {
                throw new java.io.UncheckedIOException(e);
            }
        }
    }

    private static void fixChecksums(String name, ByteBuffer file) {
        if (name.endsWith(".snapshot") && file.limit() >= SNAPSHOT_CRC + Integer.BYTES) {
            FuzzInputs.fixCrc32c(file, SNAPSHOT_CRC, SNAPSHOT_CRC + Integer.BYTES, file.limit());
        } else if (name.endsWith(".log")) {
            BatchCursor cursor = new BatchCursor(file);
            while (cursor.next()) {
                int at = cursor.view().position();
                int end = at + cursor.view().sizeInBytes();
                FuzzInputs.fixCrc32c(file, at + BatchFormat.CRC, at + BatchFormat.ATTRIBUTES, end);
            }
        }
    }

    /** The first byte selects the file to replace; its highest bit simulates a crash. */
    private static void open(byte[] input) throws IOException {
        SimDisk disk = FuzzDisks.withReplacedFile(Template.DISK, input, LogParsers::fixChecksums);
        boolean crashed = input.length > 0 && input[0] < 0;
        OpenInfo info = crashed ? OpenInfo.UNKNOWN : new OpenInfo(true, 13, 0);
        PartitionLog log = PartitionLog.open(disk, FuzzDisks.DIRECTORY, CONFIG, info, 0);
        try {
            read(log);
            var _ = log.aborted(log.logStartOffset(), log.logEndOffset());
            for (int time = 0; time < 12; time++) {
                var _ = log.firstAtOrAfter(time);
            }
            var _ = log.maxTimestamp();
            var _ = log.endOffsetForEpoch(1);
            var _ = log.appendAsLeader(
                    new BatchBuilder().add(1, null, null).build(), Math.max(3, log.latestEpoch()), 0);
            var _ = log.truncateTo(log.logEndOffset() / 2);
        } finally {
            log.close(false);
        }
    }

    private static void read(PartitionLog log) throws IOException {
        long offset = log.logStartOffset();
        while (log.read(offset, 1 << 20, log.logEndOffset(), true) instanceof LogSlice slice) {
            try (slice) {
                if (slice.nextOffset() <= offset) {
                    throw new AssertionError("the read makes no progress at offset " + offset);
                }
                offset = slice.nextOffset();
                slice.copyTo(ByteBuffer.allocate(slice.sizeInBytes()));
            }
        }
    }
}
