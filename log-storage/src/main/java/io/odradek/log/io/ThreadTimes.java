package io.odradek.log.io;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * What a thread has done with its time, as Linux tells it: a thread that ran little, and did not
 * wait for a processor, was blocked. Thread-safe.
 *
 * @param proc the thread's folder; empty on other systems
 */
public record ThreadTimes(Thread thread, Optional<Path> proc) {
    private static final Path SELF = Path.of("/proc/thread-self");

    /**
     * Since the thread began.
     *
     * @param ranNanos on a processor
     * @param queuedNanos waited for one, but for a wait that still goes on
     * @param ready it runs now, or still waits for a processor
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
            // No Linux: what this thread does stays unknown.
        }
        return new ThreadTimes(Thread.currentThread(), directory);
    }

    /** Zeros where the system does not tell. */
    public Times now() {
        if (proc.isEmpty()) {
            return Times.UNKNOWN;
        }
        try {
            // The state's letter follows the thread's name, which may hold anything. Comes first: a
            // wait for a processor that ends between the two is then told by at least one of them.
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
