package io.odradek.benchmarks.load;

import io.odradek.it.cluster.Command;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads a process's CPU time and memory from /proc. */
public final class ProcessStats {
    private static final double TICKS_PER_SECOND =
            Double.parseDouble(Command.of("getconf", "CLK_TCK").run().ok().strip());

    private ProcessStats() {}

    /** User and system time so far. */
    public static double cpuSeconds(long pid) {
        String stat = read(pid, "stat");
        // The second field, the program's name in parentheses, may contain anything.
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
        return (Long.parseLong(fields[11]) + Long.parseLong(fields[12])) / TICKS_PER_SECOND;
    }

    /** Returns the resident set size. */
    public static double residentMiB(long pid) {
        return read(pid, "status")
                        .lines()
                        .filter(l -> l.startsWith("VmRSS:"))
                        .mapToLong(l -> Long.parseLong(l.replaceAll("\\D", "")))
                        .findFirst()
                        .orElseThrow()
                / 1024.0;
    }

    private static String read(long pid, String file) {
        try {
            return Files.readString(Path.of("/proc", String.valueOf(pid), file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
