package io.odradek.log.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.clean.CleanPlan;
import io.odradek.log.clean.CleanRules;
import io.odradek.log.clean.OffsetMap;
import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.io.SimDisk;
import io.odradek.log.segment.SegmentFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Apache Kafka's compaction leaves gaps between segments, which must not hide a later loss. */
final class SegmentGapTest {
    private static final Path DIRECTORY = Path.of("/t-0");
    private static final LogConfig CONFIG = LogConfig.DEFAULT.withSegmentBytes(160);
    private static final long FAR = 1L << 33;

    /** Two for each segment. */
    private static final List<Long> OFFSETS = List.of(0L, 1L, 2L, 9L, 20L, 25L, FAR, FAR + 5, 2 * FAR, 2 * FAR + 1);

    private static final long END = OFFSETS.getLast() + 1;
    private static final OpenInfo CLEAN = new OpenInfo(true, END, 0);
    private static final OpenInfo SCANNED = new OpenInfo(false, 0, 0, 0, END, true);

    private SimDisk disk = new SimDisk(new SplittableRandom(1));

    enum History {
        IMPORTED,
        REPLICATED,
        INDEXES_REBUILT,
        COMPACTED
    }

    @ParameterizedTest
    @EnumSource
    void everyMissingOrShortenedSegmentIsDetected(History history) throws IOException {
        for (OpenInfo info : List.of(CLEAN, SCANNED)) {
            create(history);
            assertEquals(List.of(), open(info).integrity().findings());
            for (long base : sealed()) {
                create(history);
                SegmentFiles.delete(disk, DIRECTORY, base);
                assertDetected(info, "segment " + base + " is missing");

                for (int kept = 0; kept < 2; kept++) {
                    create(history);
                    try (DiskFile file = segment(base)) {
                        long size = (long) kept * batch(0).remaining();
                        if (size >= file.size()) {
                            continue;
                        }
                        file.truncate(size);
                    }
                    assertDetected(info, "segment " + base + " has " + kept + " batches");
                }
            }
        }
    }

    @Test
    void aTruncatedLogMayContinueAfterAnotherGap() throws IOException {
        create(History.REPLICATED);
        PartitionLog log = open(CLEAN);
        log.truncateTo(FAR + 5);
        log.appendAsFollower(batch(3 * FAR), 0);
        log.close(true);

        PartitionLog reopened = open(SCANNED);
        assertEquals(List.of(), reopened.integrity().findings());
        assertEquals(3 * FAR + 1, reopened.logEndOffset());
    }

    @ParameterizedTest
    @EnumSource(names = {"IMPORTED", "COMPACTED"})
    void aSegmentWithACorruptBoundaryOpensButCannotBeEmptiedUnnoticed(History history) throws IOException {
        for (OpenInfo info : List.of(CLEAN, SCANNED)) {
            createWithCorruptBoundary(history);
            assertEquals(List.of(), open(info).integrity().findings());

            try (DiskFile file = segment(createWithCorruptBoundary(history))) {
                file.truncate(0);
            }
            assertDetected(info, "a segment is empty");
        }
    }

    /** Returns the base offset of that segment. */
    private long createWithCorruptBoundary(History history) throws IOException {
        create(history);
        long base = sealed().get(1);
        disk.flipBit(SegmentFiles.of(DIRECTORY, base, SegmentFiles.CHECKSUMS), 90 * Byte.SIZE);
        return base;
    }

    private void assertDetected(OpenInfo info, String damage) throws IOException {
        assertTrue(open(info).integrity().condition().isAtLeast(LogCondition.SUSPECT), damage + " with " + info);
    }

    private void create(History history) throws IOException {
        disk = new SimDisk(new SplittableRandom(1));
        PartitionLog log = history == History.REPLICATED ? replicate() : importSegments();
        log.integrity().confirm();
        if (history == History.COMPACTED) {
            compact(log);
        }
        log.close(true);
        if (history == History.INDEXES_REBUILT) {
            for (long base : sealed()) {
                disk.delete(SegmentFiles.of(DIRECTORY, base, SegmentFiles.OFFSET_INDEX));
            }
            open(CLEAN).close(true);
        }
    }

    private static void compact(PartitionLog log) throws IOException {
        LogConformance.checkpoint(log);
        CleanRules rules = CompactedLogModel.RULES;
        var plan = assertInstanceOf(CleanPlan.Clean.class, log.planCleaning(rules, END, 1));
        Cleaning cleaning = log.beginCleaning(plan, rules, new OffsetMap(4096, 0.9, Long.MAX_VALUE), 1);
        for (var step = cleaning.next(); step != null; step = cleaning.next()) {
            step.run();
            cleaning.done(step);
        }
        assertEquals(OFFSETS.size() - 1, Batches.readAll(log, 0).size());
    }

    private PartitionLog replicate() throws IOException {
        PartitionLog log = open(OpenInfo.UNKNOWN);
        log.deferWrites(new ManualWrites());
        for (long offset : OFFSETS) {
            assertInstanceOf(AppendOutcome.Appended.class, log.appendAsFollower(batch(offset), 0));
        }
        return log;
    }

    private PartitionLog importSegments() throws IOException {
        disk.createDirectories(DIRECTORY);
        for (int i = 0; i < OFFSETS.size(); i++) {
            try (DiskFile file = segment(OFFSETS.get(i - i % 2))) {
                file.write(batch(OFFSETS.get(i)), file.size());
            }
        }
        segment(END).close();
        ReplicaState.writeImported(disk, DIRECTORY, END);
        return open(OpenInfo.UNKNOWN);
    }

    private static ByteBuffer batch(long offset) {
        ByteBuffer key = ByteBuffer.wrap(new byte[] {(byte) Math.max(1, OFFSETS.indexOf(offset))});
        return new BatchBuilder()
                .baseOffset(offset)
                .leaderEpoch(0)
                .add(1, key, ByteBuffer.allocate(1))
                .build();
    }

    private DiskFile segment(long base) throws IOException {
        return disk.open(SegmentFiles.of(DIRECTORY, base, SegmentFiles.LOG), Disk.Mode.CREATE);
    }

    private List<Long> sealed() throws IOException {
        List<Long> bases = disk.list(DIRECTORY).stream()
                .flatMap(file ->
                        SegmentFiles.offset(file, SegmentFiles.LOG).stream().boxed())
                .sorted()
                .toList();
        assertTrue(bases.size() > 3, bases::toString);
        return bases.subList(0, bases.size() - 1);
    }

    private PartitionLog open(OpenInfo info) throws LogException {
        return PartitionLog.open(disk, DIRECTORY, CONFIG, info, 0);
    }
}
