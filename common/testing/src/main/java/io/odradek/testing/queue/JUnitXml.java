package io.odradek.testing.queue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Pattern;

/** A run's results in the XML format that CI services read, with one suite per job. Not thread-safe. */
final class JUnitXml {
    private static final Path FILE = Path.of("target/test-reports/junit.xml");

    /** The characters that XML 1.0 cannot represent. */
    private static final Pattern ILLEGAL = Pattern.compile("[[\\x00-\\x1f&&[^\\t\\n\\r]]\\p{Cs}\\x{fffe}\\x{ffff}]");

    private final StringBuilder suites = new StringBuilder();

    /** Deletes the previous report, so that an interrupted run leaves none. */
    JUnitXml() throws IOException {
        Files.deleteIfExists(FILE);
    }

    void add(Job job, Outcome outcome, Duration time) {
        String suite = escape(job instanceof Job.TestClass test ? test.className() : job.name());
        suites.append("<testsuite name='%s' tests='%s' failures='%s' errors='0' skipped='%s' time='%s'>\n"
                .formatted(
                        suite,
                        outcome.tests().size(),
                        outcome.failed(),
                        outcome.skipped().size(),
                        seconds(time)));
        for (Outcome.TestCase test : outcome.tests()) {
            String detail = escape(test.detail());
            String message = detail.lines().findFirst().orElse("");
            String result = switch (test.status()) {
                case PASSED -> "";
                case FAILED -> "<failure message='%s'>%s</failure>".formatted(message, detail);
                case SKIPPED -> "<skipped message='%s'/>".formatted(message);
            };
            suites.append("  <testcase classname='%s' name='%s' time='%s'>%s</testcase>\n"
                    .formatted(
                            suite, escape(test.name()), seconds(job instanceof Job.Step ? time : test.time()), result));
        }
        suites.append("</testsuite>\n");
    }

    void write() throws IOException {
        Files.createDirectories(FILE.getParent());
        String xml = "<?xml version='1.0' encoding='UTF-8'?>\n<testsuites>\n" + suites + "</testsuites>\n";
        Files.writeString(FILE, xml.replace('\'', '"'));
    }

    private static double seconds(Duration time) {
        return time.toMillis() / 1000.0;
    }

    private static String escape(String text) {
        return ILLEGAL.matcher(text)
                .replaceAll("?")
                .replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;")
                .replace("'", "&apos;");
    }
}
