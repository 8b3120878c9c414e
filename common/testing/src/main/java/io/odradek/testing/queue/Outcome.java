package io.odradek.testing.queue;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The result of a job. A step counts as one test, and so does a class whose JVM exited.
 *
 * @param cpu the CPU time of a test class, including its child processes
 */
record Outcome(List<TestCase> tests, Duration cpu) {
    enum Status {
        PASSED,
        FAILED,
        SKIPPED
    }

    /** @param detail the stack trace of a failure, or the reason for a skip */
    record TestCase(String name, Status status, Duration time, String detail) {
        private static TestCase parse(String text) {
            List<String> fields = Stream.of(text.split(" ", -1))
                    .map(field -> URLDecoder.decode(field, UTF_8))
                    .toList();
            return new TestCase(
                    fields.get(0), Status.valueOf(fields.get(1)), Duration.parse(fields.get(2)), fields.get(3));
        }

        private String encode() {
            return URLEncoder.encode(name, UTF_8) + " " + status + " " + time + " " + URLEncoder.encode(detail, UTF_8);
        }
    }

    static Outcome of(Job job, Status status, String detail) {
        return new Outcome(List.of(new TestCase(job.name(), status, Duration.ZERO, detail)), Duration.ZERO);
    }

    static Outcome parse(String line) {
        String[] fields = line.split("\t");
        return new Outcome(Stream.of(fields).skip(1).map(TestCase::parse).toList(), Duration.parse(fields[0]));
    }

    /** One line, for {@link #parse}. */
    String encode() {
        return cpu + tests.stream().map(test -> "\t" + test.encode()).collect(Collectors.joining());
    }

    int passed() {
        return with(Status.PASSED).size();
    }

    int failed() {
        return with(Status.FAILED).size();
    }

    List<TestCase> skipped() {
        return with(Status.SKIPPED);
    }

    private List<TestCase> with(Status status) {
        return tests.stream().filter(test -> test.status() == status).toList();
    }
}
