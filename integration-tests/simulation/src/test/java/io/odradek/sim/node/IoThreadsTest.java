package io.odradek.sim.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.odradek.log.io.Disk;
import io.odradek.log.io.InterceptedDisk;
import io.odradek.log.io.SimDisk;
import io.odradek.log.io.SimulatedCrash;
import io.odradek.raft.sim.Scheduler;
import io.odradek.raft.sim.SimProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

final class IoThreadsTest implements IoPauses {
    private static final Path DIRECTORY = Path.of("/directory");

    private final Scheduler scheduler = new Scheduler();
    private final SimProcess process = new SimProcess(scheduler, 1);
    private final IoThreads threads = new IoThreads(process, () -> this, Runnable::run);
    private final Executor thread = threads.newThread(() -> 1);
    private final SimDisk device = new SimDisk(new SplittableRandom(1));
    private final Disk disk = threads.pausing(device);
    private final List<String> events = new ArrayList<>();

    @Override
    public long nanosAt(Class<?> task, InterceptedDisk.Call call, Path path) {
        return 100;
    }

    @Override
    public void onLoopBlocked(List<StackTraceElement> loop, List<StackTraceElement> task) {
        note("blocked in " + loop.getFirst().getMethodName());
    }

    @Test
    void aPauseDelaysOnlyItsOwnThread() {
        thread.execute(this::writeLocked);
        thread.execute(() -> note("same thread"));
        threads.newThread(() -> 5).execute(() -> note("other thread"));
        process.after(10, () -> threads.runOnLoop(() -> note("loop")));
        assertEvents("5 other thread", "10 loop", "101 written", "101 same thread");
    }

    @Test
    void aLoopThatNeedsTheLockIsReportedAndRunsAfterTheTask() {
        thread.execute(this::writeLocked);
        process.after(10, () -> threads.runOnLoop(this::enter));
        assertEvents("10 blocked in enter", "10 written", "10 entered");
    }

    @Test
    void anotherIoThreadMayWaitForTheTask() {
        var permit = new Semaphore(0);
        thread.execute(() -> {
            writeLocked();
            permit.release();
        });
        threads.newThread(() -> 5).execute(() -> {
            permit.acquireUninterruptibly();
            enter();
        });
        assertEvents("5 written", "5 entered");
    }

    @Test
    void theTaskOfAKilledProcessDoesNotReachTheDisk() throws IOException {
        thread.execute(this::writeLocked);
        scheduler.after(10, process::kill);
        scheduler.after(20, threads::finishPaused);
        assertEvents("20 failed");
        assertFalse(device.exists(DIRECTORY));
    }

    private synchronized void writeLocked() {
        try {
            disk.createDirectories(DIRECTORY);
            note("written");
        } catch (IOException | SimulatedCrash _) {
            note("failed");
        }
    }

    private synchronized void enter() {
        note("entered");
    }

    private void note(String event) {
        events.add(scheduler.nowNanos() + " " + event);
    }

    private void assertEvents(String... expected) {
        scheduler.run(1_000);
        assertEquals(List.of(expected), events);
    }
}
