package io.odradek.benchmarks.micro;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Identifies the machine that the results were measured on. */
final class Machine {
    private static final Path CPUS = Path.of("/proc/cpuinfo");
    private static final String MODEL = "model name";

    private Machine() {}

    /** Returns the CPU model, the core count and the Java version. */
    static String name() throws IOException {
        return "%s (%d cores) Java %d"
                .formatted(
                        cpu(),
                        Runtime.getRuntime().availableProcessors(),
                        Runtime.version().feature());
    }

    private static String cpu() throws IOException {
        String unnamed = System.getProperty("os.arch");
        if (!Files.isReadable(CPUS)) {
            return unnamed;
        }
        return Files.readAllLines(CPUS).stream()
                .filter(line -> line.startsWith(MODEL))
                .map(line -> line.substring(line.indexOf(':') + 1).strip())
                .findFirst()
                .orElse(unnamed);
    }
}
