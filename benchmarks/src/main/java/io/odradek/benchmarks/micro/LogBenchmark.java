package io.odradek.benchmarks.micro;

import io.odradek.log.batch.BatchProblem;
import io.odradek.log.batch.BatchRules;
import io.odradek.log.batch.BatchValidator;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.io.NioDisk;
import io.odradek.log.partition.AppendOutcome;
import io.odradek.log.partition.LogConfig;
import io.odradek.log.partition.LogSlice;
import io.odradek.log.partition.OpenInfo;
import io.odradek.log.partition.PartitionLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/** Measures a partition log that fits in the page cache, with typical client batches of 16 records of 1,000 bytes. */
@State(Scope.Thread)
public class LogBenchmark {
    private static final long NOW_MS = 1_750_000_000_000L;
    private static final int RECORDS = 16;

    /** The typical fetch size of an in-sync follower. */
    private static final int READ_BYTES = 64 << 10;

    /** The size of the log that is read: about 160 MB. */
    private static final int BATCHES = 10_000;

    /** The log is emptied after this many offsets, so that the disk does not fill up. */
    private static final long OFFSETS_MAX = 8L * BATCHES * RECORDS;

    private final ByteBuffer batch = Batches.of(RECORDS, 1_000);
    private final RecordBatchView view = new RecordBatchView();
    private final BatchValidator validator = new BatchValidator();
    private final SplittableRandom random = new SplittableRandom(1);
    private @Nullable Path directory;
    private @Nullable PartitionLog read;
    private @Nullable PartitionLog written;

    @Setup
    public void open() throws IOException {
        Path tempDirectory = Files.createTempDirectory("odradek-jmh");
        directory = tempDirectory;
        read = open(tempDirectory.resolve("read-0"));
        written = open(tempDirectory.resolve("written-0"));
        for (int i = 0; i < BATCHES; i++) {
            append(read);
        }
    }

    private static PartitionLog open(Path path) throws IOException {
        Files.createDirectories(path);
        return PartitionLog.open(new NioDisk(), path, LogConfig.DEFAULT, OpenInfo.UNKNOWN, NOW_MS);
    }

    private AppendOutcome append(PartitionLog log) throws IOException {
        AppendOutcome outcome = log.appendAsLeader(batch.duplicate(), 0, NOW_MS);
        if (!(outcome instanceof AppendOutcome.Appended)) {
            throw new IllegalStateException("The append was rejected: " + outcome);
        }
        return outcome;
    }

    @TearDown(Level.Iteration)
    public void resetLog() throws IOException {
        if (log(written).logEndOffset() > OFFSETS_MAX) {
            log(written).truncateFullyAndStartAt(0);
        }
    }

    @TearDown
    public void delete() throws IOException {
        log(read).delete();
        log(written).delete();
        if (directory != null) {
            Files.delete(directory);
        }
    }

    private static PartitionLog log(@Nullable PartitionLog log) {
        if (log == null) {
            throw new IllegalStateException("The log is not open");
        }
        return log;
    }

    /** Validates the checksum, the header and every record's bounds of a client's batch. */
    @Benchmark
    public @Nullable BatchProblem validate() {
        return validator.checkProduced(view.wrap(batch, 0), batch.limit(), BatchRules.DEFAULT, NOW_MS);
    }

    /** Validates the batch, assigns offsets and writes it once. */
    @Benchmark
    public AppendOutcome append() throws IOException {
        return append(log(written));
    }

    /** Looks up an offset in the index, without reading records. */
    @Benchmark
    public long lookUp() throws IOException {
        long offset = random.nextLong(log(read).logEndOffset());
        try (var slice = (LogSlice) log(read).read(offset, READ_BYTES, Long.MAX_VALUE, true)) {
            return slice.nextOffset();
        }
    }
}
