package io.odradek.sim.node;

import java.lang.reflect.Constructor;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A task that can stop halfway: a virtual thread whose only carrier is the caller of {@link #run}. Nothing runs
 * concurrently, and yet locks exclude it as they would a real thread. The JDK has no public API to choose a carrier, so
 * this needs {@code --add-opens=java.base/java.lang=ALL-UNNAMED}.
 */
final class Fiber {
    private static final long LOCK_TIMEOUT_SECONDS = 20;
    private static final List<String> LOCK_CLASSES = List.of(
            "java.lang.VirtualThread",
            "java.lang.System",
            "jdk.internal.",
            "java.util.concurrent.locks.",
            "java.util.concurrent.Semaphore");
    private static final Constructor<?> BUILDER = builder();

    enum State {
        DONE,
        SUSPENDED,

        /** It waits for a lock that another fiber holds. */
        BLOCKED
    }

    /** The JDK adds the thread's next step whenever it can continue. */
    private final BlockingQueue<Runnable> steps = new LinkedBlockingQueue<>();

    private final Thread thread;
    private boolean suspended;
    private @Nullable Throwable failure;

    Fiber(Runnable task) {
        try {
            thread = ((Thread.Builder) BUILDER.newInstance((Executor) steps::add))
                    .uncaughtExceptionHandler((_, e) -> failure = e)
                    .start(task);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Constructor<?> builder() {
        try {
            var constructor = Class.forName("java.lang.ThreadBuilders$VirtualThreadBuilder")
                    .getDeclaredConstructor(Executor.class);
            constructor.setAccessible(true);
            return constructor;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("This JDK cannot run a virtual thread on a chosen carrier", e);
        }
    }

    /** Starts or continues the task. If it was blocked, the lock must have been released. */
    State run() {
        do {
            nextStep().run();
            if (failure != null) {
                throw new IllegalStateException(failure);
            }
            if (!thread.isAlive()) {
                return State.DONE;
            }
        } while (!suspended && !waitsForOwnLock());
        return suspended ? State.SUSPENDED : State.BLOCKED;
    }

    private Runnable nextStep() {
        try {
            Runnable step = steps.poll(LOCK_TIMEOUT_SECONDS, TimeUnit.SECONDS);
            if (step == null) {
                throw new IllegalStateException("Deadlock at " + stack());
            }
            return step;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** Other simulations in this JVM briefly hold the locks of class loaders and libraries, which must not affect a run. */
    private boolean waitsForOwnLock() {
        return stack().stream()
                .map(StackTraceElement::getClassName)
                .dropWhile(name -> LOCK_CLASSES.stream().anyMatch(name::startsWith))
                .limit(1)
                .anyMatch(name -> name.startsWith("io.odradek."));
    }

    /** Called by the task. Returns in the next {@link #run}. */
    @SuppressWarnings("ThreadPriorityCheck") // A virtual thread that yields leaves its carrier.
    void suspend() {
        suspended = true;
        Thread.yield();
        suspended = false;
    }

    boolean isCurrent() {
        return thread.equals(Thread.currentThread());
    }

    List<StackTraceElement> stack() {
        return List.of(thread.getStackTrace());
    }
}
