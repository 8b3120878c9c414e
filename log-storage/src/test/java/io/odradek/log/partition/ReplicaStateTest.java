package io.odradek.log.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.log.dir.RetainedReplicaFiles;
import io.odradek.log.dir.StateSector;
import io.odradek.log.io.Disk;
import io.odradek.log.io.FlakyDisk;
import io.odradek.log.io.FlakyDisk.Errno;
import io.odradek.log.io.SimDisk;
import io.odradek.log.io.SimulatedCrash;
import io.odradek.log.io.WholeFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests a log's state file: what its loss means, and its conversion from and to the marker files of release 3. */
final class ReplicaStateTest {
    private static final Path ROOT = Path.of("/logs");
    private static final Path LOG = ROOT.resolve("t-0");
    private static final Path RETAINED = RetainedReplicaFiles.logPath(ROOT, new UUID(1, 3), "u", 0);
    private static final Path STATE = LOG.resolve(ReplicaState.FILE);
    private static final int END = 20;
    private static final OpenInfo CLEAN = new OpenInfo(true, END, 0);
    private static final Set<String> MARKERS = Set.of(
            "00000000000000000004.log-start",
            "00000000000000000002.imported",
            "00000000000000000012.gaps",
            "00000000000000000008.compacted",
            "00000000000000000000.tiered",
            "incomplete-3.condition",
            "cleaner-offset-doubt");

    private SimDisk disk = new SimDisk(new SplittableRandom(5));

    @BeforeEach
    void writeAndClose() throws IOException {
        for (Path log : List.of(LOG, RETAINED)) {
            var created = PartitionLog.create(disk, log, new UUID(1, 2), LogConfig.DEFAULT, OpenInfo.UNKNOWN, 0);
            LogConformance.fill(created, END / 2, 3).close(true);
            for (Path parent = log.getParent(); parent != null; parent = parent.getParent()) {
                disk.syncDirectory(parent);
            }
        }
    }

    private PartitionLog open(OpenInfo info) throws LogException {
        return PartitionLog.open(disk, LOG, LogConfig.DEFAULT, info, 0);
    }

    @Test
    void aLogWithoutItsStateIsCorruptUntilItIsConfirmed() throws IOException {
        upgrade();
        disk.delete(STATE);
        assertEquals(
                List.of("replica.state is missing or corrupt"),
                open(CLEAN).integrity().findings());
        disk.crash();

        PartitionLog log = open(CLEAN);
        assertEquals(LogCondition.CORRUPT, log.integrity().condition());
        log.integrity().confirm();
        log.close(true);
        assertEquals(LogCondition.COMPLETE, open(CLEAN).integrity().condition());
        assertEquals(END, open(CLEAN).compactedByAll());
    }

    @Test
    void everyFlippedBitIsDetected() throws IOException {
        assertTrue(ReplicaState.read(disk, LOG).isPresent());
        for (long bit = 0; bit < 512 * Byte.SIZE; bit++) {
            disk.flipBit(STATE, bit);
            assertFalse(ReplicaState.read(disk, LOG).isPresent(), "bit " + bit);
            disk.flipBit(STATE, bit);
        }
    }

    @Test
    void theLargestValuesFitInOneSector() {
        ReplicaState state = ReplicaState.INITIAL;
        for (ReplicaFact fact : ReplicaFact.values()) {
            state = state.with(fact, Long.MIN_VALUE);
        }
        assertEquals(ReplicaState.INITIAL.encode().remaining(), state.encode().remaining());
    }

    @Test
    void aChangeNeedsNoFreeSpaceAndIsDurableWithTheNextFlush() throws IOException {
        PartitionLog log = open(CLEAN);
        disk.capacity(disk.usedBytes());
        log.markTiered(true);
        disk.kill();

        FlushTask flush = open(CLEAN).beginFlush();
        flush.run();
        for (int seed = 0; seed < 20; seed++) {
            SimDisk copy = disk.copy(new SplittableRandom(seed));
            copy.crash();
            assertEquals(1, ReplicaState.read(copy, LOG).orElseThrow().get(ReplicaFact.TIERED));
        }
    }

    private void asRelease3LeftIt() throws IOException {
        for (Path log : List.of(LOG, RETAINED)) {
            disk.delete(log.resolve(ReplicaState.FILE));
            for (String marker : MARKERS) {
                disk.open(log.resolve(marker), Disk.Mode.CREATE).close();
            }
            disk.syncDirectory(log);
        }
        disk.open(ROOT.resolve(".served-offset.copy"), Disk.Mode.CREATE).close();
        disk.syncDirectory(ROOT);
    }

    private void upgrade() throws IOException {
        var migration = new FormatMigration(disk, ROOT);
        migration.convert(LOG);
        migration.finish();
    }

    private void assertFactsOfTheMarkers(OpenInfo info) throws IOException {
        PartitionLog log = open(info);
        assertEquals(
                List.of(4L, 8L, true, LogCondition.INCOMPLETE, 3L),
                List.of(
                        log.logStartOffset(),
                        log.compactedByAll(),
                        log.isMarkedTiered(),
                        log.integrity().condition(),
                        log.integrity().missingOffsets()));
        assertEquals(Set.of(ReplicaState.FILE), sideFiles(LOG));
    }

    private Set<String> sideFiles(Path log) throws IOException {
        return disk.list(log).stream()
                .map(file -> String.valueOf(file.getFileName()))
                .filter(name ->
                        !name.matches(".*\\.(log|index|timeindex|snapshot|checksums|metadata|tmp)|leader-epoch.*"))
                .collect(Collectors.toSet());
    }

    @Test
    void theLogOfAnEarlierReleaseOpensWithoutAMigration() throws IOException {
        asRelease3LeftIt();
        assertFactsOfTheMarkers(new OpenInfo(true, END, 0));
    }

    @Test
    void anUpgradeKeepsEveryFactWhereverThePowerFails() throws IOException {
        asRelease3LeftIt();
        SimDisk original = disk;
        boolean crashed = true;
        for (int operation = 1; crashed; operation++) {
            disk = original.copy(new SplittableRandom(operation));
            disk.crashAtOperation(disk.operations() + operation);
            try {
                upgrade();
                assertFactsOfTheMarkers(CLEAN);
                crashed = false;
            } catch (SimulatedCrash _) {
                // The next start repeats the upgrade.
            }
            disk.crashAtOperation(-1);
            disk.crash();
            upgrade();
            assertFactsOfTheMarkers(CLEAN);
            ReplicaState opened = ReplicaState.read(disk, LOG).orElseThrow();
            ReplicaState retained = ReplicaState.read(disk, RETAINED).orElseThrow();
            for (ReplicaFact fact : ReplicaFact.values()) {
                if (fact.needsFsync()) {
                    assertEquals(opened.get(fact), retained.get(fact), fact.name());
                }
            }
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"EACCES", "ENOSPC"})
    void aLogThatTheUpgradeCouldNotConvertIsConvertedWhenItOpens(Errno error) throws IOException {
        asRelease3LeftIt();
        var flaky = new FlakyDisk(disk);
        flaky.fail(error, 0, Long.MAX_VALUE, path -> path.startsWith(LOG));
        var migration = new FormatMigration(flaky, ROOT);
        migration.convert(LOG);
        migration.finish();

        assertFactsOfTheMarkers(CLEAN);
    }

    @Test
    void whatRelease3MayHaveChangedIsNotTakenFromTheStateFile() throws IOException {
        upgrade();
        PartitionLog log = open(CLEAN);
        log.markTiered(true);
        log.allowRemovalBelow(8);
        log.advanceLogStart(4, 0).run();
        log.close(true);
        disk.open(ROOT.resolve(".served-offset.copy"), Disk.Mode.CREATE).close();

        upgrade();

        log = open(CLEAN);
        assertEquals(List.of(0L, 8L, false), List.of(log.logStartOffset(), log.compactedByAll(), log.isMarkedTiered()));
    }

    @Test
    void aLaterDataFormatIsRefused() throws IOException {
        WholeFile.replace(disk, ROOT.resolve("data-format"), StateSector.encode(Map.of("format", 6L)));
        String message = assertThrows(IOException.class, this::upgrade).getMessage();
        assertTrue(String.valueOf(message).startsWith("/logs has data format 6"), message);
    }
}
