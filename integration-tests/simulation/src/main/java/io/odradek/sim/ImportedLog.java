package io.odradek.sim;

import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.partition.LogConfig;
import io.odradek.log.partition.OpenInfo;
import io.odradek.log.partition.PartitionLog;
import io.odradek.log.partition.ReplicaState;
import io.odradek.log.segment.SegmentFiles;
import io.odradek.sim.client.ClientHistory;
import io.odradek.sim.client.RecordId;
import io.odradek.sim.client.ShareGroupPlan;
import io.odradek.sim.client.SimPartition;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeSet;

/** The segments of a log that Apache Kafka wrote, with one record in each batch. */
final class ImportedLog {
    /** No client has this id. */
    private static final int WRITER = 0;

    private final List<Long> offsets = new ArrayList<>();
    private final TreeSet<Long> bases = new TreeSet<>();

    private ImportedLog(long start) {
        bases.add(start);
        offsets.add(start);
    }

    /** A log whose offsets reach 2^31 or 2^32 early in a run. */
    static ImportedLog high(SplittableRandom random) {
        var log = new ImportedLog((1L << random.nextInt(31, 33)) - random.nextInt(200));
        for (int i = random.nextInt(20); i > 0; i--) {
            log.add(log.end(), random);
        }
        return log;
    }

    /** What compaction leaves of a log that had billions of records. */
    static ImportedLog sparse(SplittableRandom random) {
        var log = new ImportedLog(0);
        for (int i = random.nextInt(1, 60); i > 0; i--) {
            long gap = 1L << (random.nextInt(4) == 0 ? random.nextInt(29, 34) : random.nextInt(29));
            log.add(log.end() + (random.nextBoolean() ? gap - random.nextInt(2) : random.nextLong(gap)), random);
        }
        return log;
    }

    private void add(long offset, SplittableRandom random) {
        if (offset - bases.last() > Integer.MAX_VALUE || random.nextInt(10) == 0) {
            // Compaction keeps a segment's name when it removes its first records.
            bases.add(random.nextLong(Math.max(end(), offset - Integer.MAX_VALUE), offset + 1));
        }
        offsets.add(offset);
    }

    long start() {
        return bases.first();
    }

    private long end() {
        return offsets.getLast() + 1;
    }

    /** Tells the checkers that these records must never be lost. */
    void acknowledge(SimPartition at, ClientHistory history) {
        for (int i = 0; i < offsets.size(); i++) {
            history.acknowledged(at, new RecordId(WRITER, i), 1, offsets.get(i));
        }
    }

    /** Replaces an empty log by what {@code kafka-storage.sh import} would leave. */
    void write(Disk disk, Path directory) throws IOException {
        SegmentFiles.delete(disk, directory, 0);
        for (int i = 0; i < offsets.size(); i++) {
            long base = Objects.requireNonNull(bases.floor(offsets.get(i)));
            var batch = new BatchBuilder().baseOffset(offsets.get(i)).leaderEpoch(0);
            batch.add(ShareGroupPlan.BEGIN_MS, null, new RecordId(WRITER, i).bytes());
            try (DiskFile file = disk.open(SegmentFiles.of(directory, base, SegmentFiles.LOG), Disk.Mode.CREATE)) {
                file.write(batch.build(), file.size());
                file.sync();
            }
        }
        disk.open(SegmentFiles.of(directory, end(), SegmentFiles.LOG), Disk.Mode.CREATE)
                .close();
        ReplicaState.writeImported(disk, directory, end());
        PartitionLog log = PartitionLog.open(
                disk, directory, LogConfig.DEFAULT, new OpenInfo(false, 0, start()), ShareGroupPlan.BEGIN_MS);
        log.integrity().confirm();
        log.close(true);
    }
}
