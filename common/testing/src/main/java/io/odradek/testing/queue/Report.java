package io.odradek.testing.queue;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Prints each result as it arrives, and ends with the summary and the XML report. Thread-safe, by its monitor. */
final class Report {
    private static final int SLOWEST = 20;
    private static final int TAIL_LINES = 120;
    private static final int CAUSE_LINES = 8;
    private static final Pattern FRAMEWORK_FRAME = Pattern.compile("\\s+at (org\\.junit\\.|java\\.base/).*");

    /** @param cause the first lines about a failure, which the summary repeats */
    private record Entry(Job job, Outcome outcome, Duration time, List<String> cause) {
        String line() {
            String cpu = job instanceof Job.TestClass ? seconds(outcome.cpu()) + " CPU" : "";
            String sharing = job.sharing().name().toLowerCase(Locale.ROOT);
            return "%9s %13s  %-6s  %s".formatted(seconds(time), cpu, sharing, job.name());
        }
    }

    private final PrintStream out;
    private final List<Entry> entries = new ArrayList<>();
    private final JUnitXml xml = new JUnitXml();

    Report(PrintStream out) throws IOException {
        this.out = out;
    }

    synchronized void add(Job job, Outcome outcome, Duration time) throws IOException {
        if (outcome.tests().isEmpty()) {
            return;
        }
        List<String> excerpt =
                outcome.failed() > 0 ? excerpt(new String(Files.readAllBytes(job.log()), UTF_8)) : List.of();
        // Without such a line, the cause is at the end of the output.
        boolean marked = !excerpt.isEmpty() && excerpt.getFirst().startsWith("FAILED ");
        var entry = new Entry(
                job,
                outcome,
                time,
                excerpt.stream()
                        .skip(marked ? 0 : Math.max(0, excerpt.size() - CAUSE_LINES))
                        .limit(CAUSE_LINES)
                        .toList());
        entries.add(entry);
        xml.add(job, outcome, time);
        out.println((outcome.failed() > 0 ? "FAILED " : outcome.passed() > 0 ? "passed " : "skipped") + entry.line());
        outcome.skipped()
                .forEach(test -> out.println(
                        "    skipped " + test.name() + ": " + test.detail().replaceAll("\\s+", " ")));
        excerpt.forEach(line -> out.println("    " + line));
    }

    /** The failures, which end a log, and then the output before them: a CI service may show only the first lines. */
    private static List<String> excerpt(String log) {
        List<String> lines = log.lines()
                .filter(line -> !FRAMEWORK_FRAME.matcher(line).matches())
                .toList();
        int output = (int)
                lines.stream().takeWhile(line -> !line.startsWith("FAILED ")).count();
        var excerpt = new ArrayList<>(last(lines.subList(output, lines.size())));
        excerpt.addAll(last(lines.subList(0, output)));
        return excerpt;
    }

    private static List<String> last(List<String> lines) {
        return lines.subList(Math.max(0, lines.size() - TAIL_LINES), lines.size());
    }

    /**
     * Prints the closing lines, and returns the exit status: 1 if a test failed, and 2 if none ran.
     *
     * @param named {@code CLASS[#METHOD]} patterns; the status is also 2 if one of them chose no test
     */
    synchronized int summarize(Duration time, List<String> named) throws IOException {
        xml.write();
        List<Entry> classes = entries.stream()
                .filter(entry -> entry.job() instanceof Job.TestClass)
                .sorted(Comparator.comparing(Entry::time).reversed())
                .toList();
        if (classes.size() > SLOWEST) {
            out.println("\nThe " + SLOWEST + " slowest classes; spare jobs also wait for CPU time:");
            classes.stream().limit(SLOWEST).forEach(entry -> out.println(entry.line()));
        }
        out.println();
        int passed = 0;
        int failed = 0;
        int skipped = 0;
        for (Entry entry : entries) {
            passed += entry.outcome().passed();
            failed += entry.outcome().failed();
            skipped += entry.outcome().skipped().size();
            if (entry.outcome().failed() > 0) {
                out.println(
                        "FAILED " + entry.job().name() + "; see " + entry.job().log());
                entry.cause().forEach(line -> out.println("    " + line));
            } else if (entry.job() instanceof Job.Step) {
                out.println("=== " + entry.job().name() + ": passed in " + seconds(entry.time()));
            }
        }
        out.printf(
                "Tests run: %d, Failures: %d, Errors: 0, Skipped: %d, in %s%n",
                passed + failed + skipped, failed, skipped, seconds(time));
        List<String> unmatched = named.stream().filter(pattern -> !ran(pattern)).toList();
        unmatched.forEach(pattern -> out.println("No test matches " + pattern + "."));
        if (entries.isEmpty()) {
            out.println("No test ran.");
        }
        return entries.isEmpty() || !unmatched.isEmpty() ? 2 : failed > 0 ? 1 : 0;
    }

    private boolean ran(String pattern) {
        return entries.stream()
                .anyMatch(entry -> entry.job() instanceof Job.TestClass test
                        && test.chosenBy(pattern).filter(test::equals).isPresent());
    }

    private static String seconds(Duration time) {
        return String.format(Locale.ROOT, "%.1f s", time.toMillis() / 1000.0);
    }
}
