package io.odradek.benchmarks.micro;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The results of earlier runs, by machine and benchmark. They are stored in a file in the repository, so that
 * regressions show.
 */
final class BaselineTimes {
    private static final String HEADING = "machine,benchmark,nanoseconds";

    private record Key(String machine, String benchmark) implements Comparable<Key> {
        @Override
        public int compareTo(Key other) {
            int byMachine = machine.compareTo(other.machine);
            return byMachine != 0 ? byMachine : benchmark.compareTo(other.benchmark);
        }
    }

    private final SortedMap<Key, Double> times = new TreeMap<>();

    static BaselineTimes read(Path file) throws IOException {
        var baseline = new BaselineTimes();
        if (Files.exists(file)) {
            for (String line : Files.readAllLines(file)) {
                String[] cells = line.split(",", -1);
                if (cells.length != 3) {
                    throw new IOException(file + " has a line that is not '" + HEADING + "': " + line);
                }
                if (!line.equals(HEADING)) {
                    baseline.put(cells[0], cells[1], Double.parseDouble(cells[2]));
                }
            }
        }
        return baseline;
    }

    void put(String machine, String benchmark, double nanos) {
        times.put(new Key(machine, benchmark), nanos);
    }

    /** Returns the ratio to the baseline (below 1 is faster), or a dash if there is no baseline. */
    String ratio(String machine, String benchmark, double nanos) {
        @Nullable Double before = times.get(new Key(machine, benchmark));
        return before == null ? "-" : String.format(Locale.ROOT, "%.2f", nanos / before);
    }

    void write(Path file) throws IOException {
        List<String> lines = new ArrayList<>();
        lines.add(HEADING);
        times.forEach(
                (key, nanos) -> lines.add(String.format(Locale.ROOT, "%s,%s,%.1f", key.machine, key.benchmark, nanos)));
        Files.write(file, lines);
    }
}
