package io.odradek.log.io;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A thread's scheduler statistics from Linux's /proc. A thread that neither ran nor waited for a CPU was blocked.
 * Thread-safe.
 *
 * @param proc the thread's /proc directory; empty on other systems
 */
public record ThreadTimes(Thread thread, Optional<Path> proc) {
    private static final Path SELF = Path.of("/proc/thread-self");

    /**
     * Totals since the thread started.
     *
     * @param ranNanos time on a CPU
     * @param queuedNanos time spent waiting for a CPU, excluding a wait that is still in progress
     * @param ready whether the thread is currently running or runnable
     */
    public record Times(long ranNanos, long queuedNanos, boolean ready) {
        static final Times UNKNOWN = new Times(0, 0, false);
    }

    /** The caller's thread. */
    public static ThreadTimes ofThisThread() {
        Optional<Path> directory = Optional.empty();
        try {
            directory = Optional.of(Path.of("/proc").resolve(Files.readSymbolicLink(SELF)));
        } catch (IOException | RuntimeException e) {
            // Not Linux: no statistics are available.
        }
        return new ThreadTimes(Thread.currentThread(), directory);
    }

    /** Returns zeros if the operating system provides no statistics. */
    public Times now() {
        if (proc.isEmpty()) {
            return Times.UNKNOWN;
        }
        try {
            // The state letter follows the thread's name, which may contain anything. Read the state first, so that a
            // wait for a CPU that ends between the two reads shows in at least one of them.
            String stat = Files.readString(proc.get().resolve("stat"), StandardCharsets.ISO_8859_1);
            String[] numbers =
                    Files.readString(proc.get().resolve("schedstat")).trim().split(" ", -1);
            return new Times(
                    Long.parseLong(numbers[0]),
                    Long.parseLong(numbers[1]),
                    stat.startsWith("R", stat.lastIndexOf(')') + 2));
        } catch (IOException | RuntimeException e) {
            return Times.UNKNOWN;
        }
    }
}
