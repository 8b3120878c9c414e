package io.odradek.testing.queue;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.odradek.testing.queue.Outcome.Status;
import io.odradek.testing.queue.Outcome.TestCase;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * The main class of a test JVM. It reads lines of class name, method pattern and tag expression from the Unix socket in
 * its argument, and answers each with an {@link Outcome}. Its standard streams belong to the tests.
 */
final class TestWorker {
    private static final Path PROCESS_STATUS = Path.of("/proc/self/stat");

    private TestWorker() {}

    public static void main(String[] args) {
        int status = 1;
        try (var socket = SocketChannel.open(UnixDomainSocketAddress.of(args[0]));
                var session = LauncherFactory.openSession()) {
            var requests = new BufferedReader(Channels.newReader(socket, UTF_8));
            var answers = new PrintWriter(Channels.newWriter(socket, UTF_8), true);
            for (String line = requests.readLine(); line != null; line = requests.readLine()) {
                String[] request = line.split("\t");
                Outcome outcome = run(session.getLauncher(), request[0], request[1], request[2]);
                // A test may have left the flag set, and that would close the channel.
                Thread.interrupted();
                answers.println(outcome.encode());
            }
            status = 0;
        } catch (IOException | RuntimeException | Error e) {
            e.printStackTrace(System.out);
        }
        // Tests may leave threads behind.
        System.exit(status);
    }

    private static Outcome run(Launcher launcher, String className, String methods, String tags) throws IOException {
        Duration before = cpuTime();
        var pattern = Pattern.compile(Pattern.quote(methods).replace("*", "\\E.*\\Q"));
        PostDiscoveryFilter named = test -> FilterResult.includedIf(matches(pattern, test));
        var results = new Results();
        launcher.execute(
                LauncherDiscoveryRequestBuilder.request()
                        .selectors(DiscoverySelectors.selectClass(className))
                        .filters(TagFilter.includeTags(tags), named)
                        .build(),
                results);
        // Last, where the queue looks for them.
        results.tests.stream()
                .filter(test -> test.status() == Status.FAILED)
                .forEach(test -> System.out.print("FAILED " + test.name() + "\n" + test.detail()));
        System.out.flush();
        return new Outcome(results.tests, cpuTime().minus(before));
    }

    private static boolean matches(Pattern methods, TestDescriptor test) {
        return !(test.getSource().orElse(null) instanceof MethodSource method)
                || methods.matcher(method.getMethodName()).matches();
    }

    /** Of this process and its children; zero where there is no /proc. */
    private static Duration cpuTime() throws IOException {
        if (!Files.exists(PROCESS_STATUS)) {
            return Duration.ZERO;
        }
        String status = Files.readString(PROCESS_STATUS);
        // The fields utime, stime, cutime and cstime, in hundredths of a second.
        Stream<String> ticks =
                Stream.of(status.substring(status.lastIndexOf(')') + 2).split(" "));
        Duration withEnded = Duration.ofMillis(
                10 * ticks.skip(11).limit(4).mapToLong(Long::parseLong).sum());
        return ProcessHandle.current()
                .children()
                .flatMap(child -> child.info().totalCpuDuration().stream())
                .reduce(withEnded, Duration::plus);
    }

    /** Thread-safe, by its monitor: JUnit may run tests concurrently. */
    private static final class Results implements TestExecutionListener {
        final List<TestCase> tests = new ArrayList<>();
        private final Map<TestIdentifier, Long> startNanos = new HashMap<>();

        @Override
        public synchronized void executionStarted(TestIdentifier test) {
            startNanos.put(test, System.nanoTime());
        }

        @Override
        public synchronized void executionSkipped(TestIdentifier test, String reason) {
            add(test, Status.SKIPPED, reason);
        }

        @Override
        public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
            switch (result.getStatus()) {
                case SUCCESSFUL -> {
                    if (test.isTest()) {
                        add(test, Status.PASSED, "");
                    }
                }
                case ABORTED ->
                    executionSkipped(
                            test,
                            result.getThrowable().map(Throwable::getMessage).orElse("aborted"));
                case FAILED -> {
                    var trace = new StringWriter();
                    try {
                        result.getThrowable().ifPresent(failure -> failure.printStackTrace(new PrintWriter(trace)));
                    } finally {
                        // JUnit only logs a listener's exception, so a failure that cannot be printed would pass.
                        add(test, Status.FAILED, trace.toString());
                    }
                }
            }
        }

        private void add(TestIdentifier test, Status status, String detail) {
            String method = test.getLegacyReportingName();
            String name = method.endsWith(test.getDisplayName()) ? method : method + " " + test.getDisplayName();
            long now = System.nanoTime();
            tests.add(new TestCase(name, status, Duration.ofNanos(now - startNanos.getOrDefault(test, now)), detail));
        }
    }
}
