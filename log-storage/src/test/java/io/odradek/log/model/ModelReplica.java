package io.odradek.log.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.log.io.SimDisk;
import io.odradek.log.partition.Cleaning;
import io.odradek.log.partition.CleaningStep;
import io.odradek.log.partition.FlushTask;
import io.odradek.log.partition.LogCondition;
import io.odradek.log.partition.LogConfig;
import io.odradek.log.partition.LogIntegrity;
import io.odradek.log.partition.ManualWrites;
import io.odradek.log.partition.OpenInfo;
import io.odradek.log.partition.PartitionLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A real log on its own simulated disk, with its model and the state that a broker would keep for it. */
final class ModelReplica {
    private static final Path DIRECTORY = Path.of("/t-0");

    final SimDisk disk;
    final LogModel history = new LogModel();
    private final LogConfig config;
    private final @Nullable ManualWrites writes;
    PartitionLog log;
    long highWatermark;

    /** The log must know every producer that has written from this offset on, even if those records are deleted. */
    long producersFrom = Long.MAX_VALUE;

    @Nullable
    Cleaning cleaning;

    private @Nullable FlushTask flush;
    private OpenInfo saved = OpenInfo.UNKNOWN;
    private long durable;
    private long crashAt = -1;

    interface Action {
        void run() throws IOException;
    }

    /** @param defers whether its writes wait for the next flush, deletion or compaction step */
    ModelReplica(SimDisk disk, LogConfig config, long nowMs, boolean defers) throws IOException {
        this.writes = defers ? new ManualWrites() : null;
        this.disk = disk;
        this.config = config;
        log = PartitionLog.create(disk, DIRECTORY, new UUID(1, 1), config, saved, nowMs);
        log.deferWrites(writes);
    }

    /** Other operations may happen before {@link #endFlush}. */
    void beginFlush(boolean checkpoint) throws IOException {
        endFlush();
        if (log.logEndOffset() % 5 == 0) {
            log.requestRecoveryMark();
        }
        flush = checkpoint ? log.beginCheckpoint() : log.beginFlush();
    }

    void endFlush() throws IOException {
        if (flush != null) {
            flush.run();
            log.completeFlush(flush);
            flush = null;
            durable = log.flushedOffset();
        }
    }

    void flush() throws IOException {
        beginFlush(false);
        endFlush();
    }

    void saveCheckpoints(boolean clean) {
        saved = new OpenInfo(
                clean,
                log.recoveryPoint(),
                log.logStartOffset(),
                log.cleanedTo(),
                Math.min(highWatermark, log.flushedOffset()),
                true);
    }

    void truncateTo(long offset) throws IOException {
        durable = Math.min(durable, offset);
        if (!log.isReadyToTruncate(offset)) {
            flush();
        }
        durable = Math.min(durable, offset);
        if (offset <= log.logStartOffset()) {
            mayLoseAllSegments();
        }
        log.truncateTo(offset);
        flush();
    }

    /** The log is about to be emptied, so a crash may leave any prefix of it. */
    void disown() throws IOException {
        endFlush();
        durable = 0;
        saved = new OpenInfo(false, saved.recoveryPoint(), saved.logStartOffset(), saved.cleanedTo());
    }

    /** A crash while an empty log replaces its segment may leave none. Recovery cannot tell that from a loss. */
    void mayLoseAllSegments() {
        saved = new OpenInfo(
                false, saved.recoveryPoint(), saved.logStartOffset(), saved.cleanedTo(), saved.durableOffset(), false);
    }

    /** Runs up to {@code steps} steps of the current compaction. */
    void clean(int steps) throws IOException {
        for (int i = 0; i < steps && cleaning != null; i++) {
            CleaningStep step = cleaning.next();
            if (step == null) {
                assertNotEquals(Cleaning.State.FAILED, cleaning.state(), String.valueOf(cleaning.failure()));
                cleaning = null;
            } else {
                step.run();
                var _ = disk.exists(DIRECTORY); // Throws if the power failed during the step.
                cleaning.done(step);
            }
        }
    }

    void restartCleanly(long nowMs) throws IOException {
        endFlush();
        if (cleaning != null) {
            cleaning.abandon();
        }
        log.close(true);
        saveCheckpoints(true);
        durable = log.logEndOffset();
        assertEquals(Map.of(), disk.openFilesByName());
        open(LogCondition.COMPLETE, nowMs);
    }

    void kill(long nowMs) throws IOException {
        log.writes().drain();
        long end = log.logEndOffset();
        disk.kill();
        disk.crashAtOperation(crashAt);
        open(LogCondition.TORN, nowMs);
        assertEquals(end, log.logEndOffset());
    }

    void cutPower(long nowMs) throws IOException {
        crashAt = -1;
        disk.crash();
        open(LogCondition.SUSPECT, nowMs);
    }

    private void open(LogCondition worstAllowed, long nowMs) throws IOException {
        cleaning = null;
        flush = null;
        OpenInfo info = saved;
        saved = new OpenInfo(
                false,
                info.recoveryPoint(),
                info.logStartOffset(),
                info.cleanedTo(),
                info.durableOffset(),
                info.expected());

        log = PartitionLog.open(disk, DIRECTORY, config, info, nowMs);
        LogIntegrity integrity = log.integrity();
        assertTrue(
                worstAllowed.isAtLeast(integrity.condition()),
                () -> "an undamaged log is " + integrity.condition() + ": " + integrity.findings());
        assertTrue(log.logEndOffset() >= durable, () -> "flushed to " + durable + ", recovered " + log);
        integrity.confirm();
        log.deferWrites(writes);
        durable = log.flushedOffset();
        highWatermark = Math.clamp(info.durableOffset(), log.logStartOffset(), log.logEndOffset());
    }

    /** Schedules a power loss after this many more disk operations; never if negative. */
    void crashSoon(long operations) {
        crashAt = operations < 0 ? -1 : disk.operations() + operations;
        disk.crashAtOperation(crashAt);
    }

    /** Reads do not count towards {@link #crashSoon}, which is for operations that change something. */
    void withoutCrash(Action reads) throws IOException {
        long left = crashAt - disk.operations();
        crashSoon(-1);
        reads.run();
        crashSoon(left);
    }
}
