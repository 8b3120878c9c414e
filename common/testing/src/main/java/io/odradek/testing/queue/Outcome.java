package io.odradek.testing.queue;

import java.time.Duration;
import java.util.List;

/**
 * The result of a job. A step counts as one test.
 *
 * @param skipped the name and the reason of each skipped test
 * @param cpu the CPU time of a test class, including its child processes
 */
record Outcome(int passed, int failed, List<String> skipped, Duration cpu) {
    static Outcome of(boolean passed) {
        return new Outcome(passed ? 1 : 0, passed ? 0 : 1, List.of(), Duration.ZERO);
    }

    static Outcome parse(String line) {
        List<String> fields = List.of(line.split("\t"));
        return new Outcome(
                Integer.parseInt(fields.get(0)),
                Integer.parseInt(fields.get(1)),
                fields.subList(3, fields.size()),
                Duration.parse(fields.get(2)));
    }

    /** One line, for {@link #parse}. */
    String encode() {
        var line = new StringBuilder(passed + "\t" + failed + "\t" + cpu);
        skipped.forEach(test -> line.append('\t').append(test.replaceAll("\\s+", " ")));
        return line.toString();
    }
}
