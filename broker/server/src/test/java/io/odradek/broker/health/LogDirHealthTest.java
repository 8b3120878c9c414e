package io.odradek.broker.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.support.ManualShard;
import io.odradek.config.node.ConfiguredLogDirs.State;
import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.io.SimDisk;
import io.odradek.log.io.WrappedDisk;
import io.odradek.wire.control.Demotion;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class LogDirHealthTest {
    private static final State FIRST = new State(Path.of("/a"), new UUID(1, 1), true);
    private static final State SECOND = new State(Path.of("/b"), new UUID(1, 2), true);

    private final ManualShard control = new ManualShard();
    private final SimDisk files = new SimDisk(new SplittableRandom(1));
    private final TimedDisk disk = new TimedDisk(files, control::nanoTime);
    private long delayOfSecondMs;
    private int probes;
    private boolean nextProbeHangs;
    private final LogDirHealth health = new LogDirHealth(disk, new DiskProbe(files, control, this::runProbe), 500);

    @BeforeEach
    void createDirectories() throws IOException {
        files.createDirectories(FIRST.path());
        files.createDirectories(SECOND.path());
        rounds(1);
    }

    private void runProbe(Runnable probe) {
        if (!nextProbeHangs) {
            control.schedule(probe, probes++ % 2 * delayOfSecondMs * 1_000_000);
        }
        nextProbeHangs = false;
    }

    private void rounds(int count) {
        for (int i = 0; i < count; i++) {
            health.nextRound(List.of(FIRST, SECOND));
            control.advanceMs(1_000);
        }
    }

    @Test
    void aSlowDirectoryDoesNotCountAgainstTheOther() {
        assertEquals(List.of(), health.healthyDirectories());
        delayOfSecondMs = 700;
        rounds(2);
        assertEquals(700, health.fsyncMs());
        assertEquals(List.of(FIRST.id()), health.healthyDirectories());

        delayOfSecondMs = 0;
        rounds(45);
        assertEquals(List.of(FIRST.id()), health.healthyDirectories());
    }

    @Test
    void aHungDirectoryDoesNotHideAFaultOfTheOther() {
        nextProbeHangs = true;
        rounds(5);
        assertEquals(5_000, health.fsyncMs());
        assertEquals(List.of(SECOND.id()), health.healthyDirectories());

        files.capacity(files.usedBytes());
        rounds(2);
        assertEquals(List.of(), health.healthyDirectories());
    }

    @Test
    void aDirectoryStaysHealthyWhenTheFaultyOneGoesOffline() {
        delayOfSecondMs = 700;
        rounds(2);
        health.nextRound(List.of(FIRST, new State(SECOND.path(), SECOND.id(), false)));
        assertEquals(List.of(FIRST.id()), health.healthyDirectories());
    }

    @Test
    void aHungDirectoryFailsLivenessOnlyIfNoOtherWorks() {
        var whole = new GrayFailureStatus(Demotion.SLOW_DISK, 30_000, List.of());
        assertEquals(1, whole.livenessProblems().size());
        var partial = new GrayFailureStatus(Demotion.SLOW_DISK, 30_000, List.of(FIRST.path()));
        assertEquals(List.of(), partial.livenessProblems());
    }

    @Test
    void aDirectoryOverItsQuotaRejectsWritesUntilAFileCanGrow() throws IOException {
        files.quota(files.usedBytes());
        try (DiskFile segment = disk.open(SECOND.path().resolve("0.log"), Disk.Mode.CREATE)) {
            assertThrows(IOException.class, () -> segment.write(ByteBuffer.allocate(100), 0));
        }
        rounds(10);
        assertTrue(health.rejectsWrites());
        assertEquals(List.of(FIRST.id()), health.healthyDirectories());

        files.quota(Long.MAX_VALUE);
        rounds(1);
        assertFalse(health.rejectsWrites());
    }

    @Test
    void aJournalWriteThatHangsCountsAsAnFsync() throws IOException {
        List<Long> ages = new ArrayList<>();
        var timed = new AtomicReference<TimedDisk>(disk);
        timed.set(new TimedDisk(
                new WrappedDisk(files) {
                    @Override
                    public DiskFile open(Path path, Mode mode) throws IOException {
                        return new File(super.open(path, Mode.CREATE)) {
                            @Override
                            public void write(ByteBuffer source, long position) {
                                control.advanceMs(700);
                                ages.add(Objects.requireNonNull(timed.get()).oldestInFlightMs(FIRST.path()));
                            }
                        };
                    }
                },
                control::nanoTime));
        for (Disk.Mode mode : List.of(Disk.Mode.BLOCKS, Disk.Mode.READ_WRITE)) {
            try (DiskFile file =
                    Objects.requireNonNull(timed.get()).open(FIRST.path().resolve("f"), mode)) {
                file.write(ByteBuffer.allocate(1), 0);
            }
        }
        assertEquals(List.of(700L, 0L), ages);
    }
}
