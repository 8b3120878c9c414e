package io.odradek.sim.node;

import io.odradek.log.io.Disk;
import io.odradek.log.io.InterceptedDisk;
import io.odradek.log.io.SimulatedCrash;
import io.odradek.raft.sim.SimProcess;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The I/O threads of one simulated process. A task can pause at a disk call, with all its locks, while the event loops
 * and the other threads go on. The pause ends early if one of them needs such a lock. Only one task pauses at a time, so
 * that the JVM never chooses among several that wait for a lock.
 */
final class IoThreads {
    private final SimProcess process;
    private final Supplier<@Nullable IoPauses> pauses;
    private final Consumer<Runnable> guard;

    /** The task that may pause, while it runs or is paused. */
    private @Nullable Task pausable;

    private static final class Task {
        final Class<?> kind;
        final Fiber fiber;
        final Queue<Runnable> backlog;
        final IoPauses pauses;
        boolean hurried;

        Task(Class<?> kind, Fiber fiber, Queue<Runnable> backlog, IoPauses pauses) {
            this.kind = kind;
            this.fiber = fiber;
            this.backlog = backlog;
            this.pauses = pauses;
        }
    }

    /**
     * @param pauses supplies null while no task is to pause
     * @param guard runs code of the process, and handles whatever that throws
     */
    IoThreads(SimProcess process, Supplier<@Nullable IoPauses> pauses, Consumer<Runnable> guard) {
        this.process = process;
        this.pauses = pauses;
        this.guard = guard;
    }

    /** A thread that runs its tasks in order, each after the given delay. */
    Executor newThread(LongSupplier delayNanos) {
        Executor lane = process.newLane(delayNanos);
        Queue<Runnable> backlog = new ArrayDeque<>();
        return task -> lane.execute(() -> {
            backlog.add(task);
            drain(backlog);
        });
    }

    @SuppressWarnings("ReferenceEquality") // A backlog identifies its thread.
    private void drain(Queue<Runnable> backlog) {
        while (!backlog.isEmpty() && (pausable == null || pausable.backlog != backlog)) {
            Runnable next = backlog.remove();
            IoPauses policy = pauses.get();
            if (policy == null || pausable != null) {
                runWhole(next, false);
            } else {
                pausable = new Task(next.getClass(), new Fiber(() -> guard.accept(next)), backlog, policy);
                proceed(pausable);
            }
        }
    }

    private void proceed(Task task) {
        if (!task.equals(pausable)) {
            return;
        }
        Fiber.State state = task.fiber.run();
        if (state == Fiber.State.DONE) {
            pausable = null;
            if (!task.backlog.isEmpty()) {
                process.after(0, () -> drain(task.backlog));
            }
        } else if (state == Fiber.State.BLOCKED && !task.hurried) {
            proceed(task); // No other fiber of this process exists, so the lock is a static one.
        }
    }

    /** Runs a task of an event loop. */
    void runOnLoop(Runnable task) {
        runWhole(task, true);
    }

    private void runWhole(Runnable task, boolean onLoop) {
        Task paused = pausable;
        if (paused == null || Thread.currentThread().isVirtual()) {
            guard.accept(task);
            return;
        }
        var fiber = new Fiber(() -> guard.accept(task));
        while (fiber.run() == Fiber.State.BLOCKED) {
            if (onLoop && !paused.hurried) {
                paused.pauses.onLoopBlocked(fiber.stack(), paused.fiber.stack());
            }
            paused.hurried = true;
            proceed(paused);
        }
        if (paused.hurried) {
            proceed(paused);
        }
    }

    Disk pausing(Disk disk) {
        return new PausingDisk(disk, this::atDiskCall);
    }

    private void atDiskCall(InterceptedDisk.Call call, Path path) {
        Task task = pausable;
        if (task == null || !task.fiber.isCurrent()) {
            return;
        }
        long nanos = task.hurried || !process.isAlive() ? 0 : task.pauses.nanosAt(task.kind, call, path);
        if (nanos > 0) {
            process.after(nanos, () -> proceed(task));
            task.fiber.suspend();
        }
        if (!process.isAlive()) {
            throw new SimulatedCrash("the process has ended");
        }
    }

    /** Whether the caller is a task that may have paused. It can continue in the middle of an event loop's task. */
    boolean inPausableTask() {
        return pausable != null && pausable.fiber.isCurrent();
    }

    /** Ends the paused task, which the JVM would otherwise keep for ever. That of a dead process makes no more disk calls. */
    void finishPaused() {
        if (pausable != null) {
            pausable.hurried = true;
            proceed(pausable);
        }
    }
}
