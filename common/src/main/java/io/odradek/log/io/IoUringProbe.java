package io.odradek.log.io;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Tests whether this process can use {@link IoUring}. A seccomp filter may kill the process or thread that tries, and its rules
 * cannot be read without privileges. Under a filter, only a child process, which inherits it, therefore makes the calls. Stateless.
 */
final class IoUringProbe {
    private static final String SUCCESS = "io_uring works";
    private static final int TIMEOUT_SECONDS = 10;

    private IoUringProbe() {}

    /**
     * @param evenIfFiltered whether to spend a JVM's startup on a filter; those of container runtimes block io_uring anyway
     * @throws IOException with the reason why it cannot be used
     */
    static void check(boolean evenIfFiltered) throws IOException {
        boolean filtered = Files.readAllLines(Path.of("/proc/thread-self/status"), StandardCharsets.ISO_8859_1).stream()
                .anyMatch(line -> line.startsWith("Seccomp:") && !line.endsWith("0"));
        if (!filtered) {
            makeCalls();
        } else if (evenIfFiltered) {
            makeCallsInChild();
        } else {
            throw new IOException("a seccomp filter is in effect; set -Dodradek.io_uring=true if it allows io_uring");
        }
    }

    private static void makeCalls() throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            int ring = LinuxCalls.setUpRing(1, arena.allocate(LinuxCalls.RING_PARAMS_BYTES, Long.BYTES));
            long result = LinuxCalls.enterRing(ring, 0, 0);
            LinuxCalls.close(ring);
            LinuxCalls.check("io_uring_enter", result);
        }
    }

    private static void makeCallsInChild() throws IOException {
        var command = new ProcessBuilder(
                Path.of(System.getProperty("java.home", ""), "bin", "java").toString(),
                "-Xmx16m",
                "-XX:+UseSerialGC",
                "-XX:-UsePerfData",
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path", ""),
                IoUringProbe.class.getName());
        // They may name agents that bind the node's ports.
        List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS").forEach(command.environment()::remove);
        Process child = command.redirectErrorStream(true).start();
        try {
            if (!child.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                throw new IOException("a test process did not finish within " + TIMEOUT_SECONDS + " s");
            }
            // A JVM whose main thread is killed can exit with status 0.
            String output = new String(child.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
            if (!output.endsWith(SUCCESS)) {
                throw new IOException(output.isEmpty() ? "a test process was killed under the seccomp filter" : output);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("its test was interrupted", e);
        } finally {
            child.destroyForcibly();
        }
    }

    /** The child process. */
    static void main() {
        try {
            makeCalls();
            IO.println(SUCCESS);
        } catch (IOException e) {
            IO.println(e.getMessage());
        }
    }
}
