package io.odradek.testing.queue;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.odradek.testing.Prerequisite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xml.sax.InputSource;

/** Runs the queue as a process, in a repository with one module. No kind of failure may pass. */
final class QueueMainTest {
    private static final String CLASS_PATH = System.getProperty("java.class.path");

    static final class Mixed {
        @Test
        void passes() {
            assertEquals("given", System.getProperty("sample"));
        }

        @Test
        void fails() {
            System.out.println("earlier output");
            fail("the planted failure");
        }
    }

    static final class FailsAfterAll {
        @Test
        void passes() {}

        @AfterAll
        static void end() {
            fail("the planted failure after all");
        }
    }

    static final class FailsWithMarkup {
        @Test
        void fails() {
            fail("<'&\"]]> \0 1+1%\nsecond\tline");
        }
    }

    static final class Exits {
        @Test
        void exits() {
            System.exit(0);
        }
    }

    static final class Hangs {
        @Test
        void hangs() throws InterruptedException {
            Thread.sleep(Long.MAX_VALUE);
        }
    }

    static final class NeedsAProgram {
        @Test
        void needsIt() {
            Prerequisite.require(false, "no such program");
        }
    }

    private final Path root;

    QueueMainTest(@TempDir Path root) throws IOException {
        this.root = root;
        Files.createDirectories(root.resolve("m/src/test/java"));
        Files.createDirectories(root.resolve("m/target/test-classes"));
        Files.writeString(root.resolve("pom.xml"), "<modules><module>m</module></modules>");
        Files.writeString(root.resolve("m/pom.xml"), "");
        Files.writeString(root.resolve("m/target/test-jvm-options"), "-Xmx64m");
        Files.writeString(root.resolve("m/target/test-class-path"), CLASS_PATH);
    }

    @Test
    void everyKindOfFailureIsCountedAndTheOtherJobsStillRun() throws Exception {
        add(Mixed.class, FailsAfterAll.class, Exits.class);
        String output = run(1, "-Dsample=given", "--step=spare:bad:echo the reason; false", "--step=shared:good:true");
        assertContains(
                output,
                "the planted failure\n",
                "the planted failure after all",
                "the JVM exited with status 0",
                "the reason",
                "=== good: passed",
                "Tests run: 7, Failures: 4,");
        assertTrue(output.indexOf("the planted failure\n") < output.indexOf("earlier output"), output);
        assertTrue(output.matches("(?s).*FAILED [^\\n]*; see .*the planted failure.*Tests run.*"), output);
    }

    @Test
    void theXmlReportHasEveryTestAndStepOfTheLastRun() throws Exception {
        add(Mixed.class, FailsWithMarkup.class, Exits.class, NeedsAProgram.class);
        run(1, "-Dsample=given", "--step=shared:bad:exit 3", "--step=shared:good:sleep 0.1");
        assertEquals(
                "7 7 4 1",
                xml("concat(count(//testcase), ' ', sum(//@tests), ' ', sum(//@failures), ' ', sum(//@skipped))"));
        assertEquals(Mixed.class.getName(), xml("//testcase[@name='passes()' and not(*)]/@classname"));
        assertContains(xml("//*[contains(@classname, 'Markup')]/failure"), "<'&\"]]> ? 1+1%\nsecond\tline", "\tat ");
        assertEquals("the JVM exited with status 0", xml("//*[contains(@classname, 'Exits')]/failure/@message"));
        assertContains(xml("//skipped/@message"), "no such program");
        assertContains(xml("//testcase[@name='bad']/failure"), "exit status 3");
        assertEquals("true", xml("//testcase[@name='good']/@time >= 0.1"));
        run(2, "--class=None");
        assertEquals("0", xml("count(//testcase)"));
    }

    private String xml(String path) throws Exception {
        var report = new InputSource(
                root.resolve("target/test-reports/junit.xml").toUri().toString());
        return XPathFactory.newInstance().newXPath().evaluate(path, report);
    }

    @Test
    void aClassOrStepThatHangsIsKilled() throws Exception {
        add(Hangs.class);
        String output = run(1, "--limit=1", "--step=shared:hangs:sleep 600", "--step=spare:too:sleep 40");
        assertContains(output, "killed after 1 s", "Failures: 3,");
    }

    @Test
    void theTimeOfASpareJobCountsFromTheEndOfTheOthers() throws Exception {
        // It never ends, so the test does not depend on when it gets a CPU.
        String starved = "--step=spare:starved:sleep 600";
        String output = run(
                1, "--limit=5", "--step=alone:a:sleep 2", "--step=alone:b:sleep 2", "--step=alone:c:sleep 2", starved);
        assertTrue(output.matches("(?s).*passed[^\\n]* c\\n.*FAILED +\\d[^\\n]* starved\\n.*"), output);
    }

    @Test
    void aNamedMethodRunsAloneAndAMisspelledOneIsAnError() throws Exception {
        add(Mixed.class);
        assertContains(run(0, "-Dsample=given", "--class=*Mixed#pass*"), "Tests run: 1, Failures: 0,");
        assertContains(run(2, "--class=*Mixed#pases"), "No test ran");
        String output = run(2, "-Dsample=given", "--class=*Mixed#passes", "--class=*Mixd", "--class=*Mixed#fials");
        assertContains(output, "Tests run: 1,", "No test matches *Mixd.", "No test matches *Mixed#fials.");
    }

    @Test
    void aMissingPrerequisiteIsReportedAndFailsWhereItIsRequired() throws Exception {
        add(NeedsAProgram.class);
        assertContains(run(0), "no such program", "Skipped: 1,");
        assertContains(run(1, "-Dodradek.prerequisites.required=true"), "no such program", "Failures: 1,");
    }

    @Test
    void aJobThatRunsAloneEndsBeforeAnyOtherStarts() throws Exception {
        String alone = "mkdir busy && sleep 0.3 && rmdir busy && echo >> ended";
        run(0, "--step=shared:c:[ $(wc -l < ended) = 2 ]", "--step=alone:a:" + alone, "--step=alone:b:" + alone);
    }

    /** The queue finds a class by its file's name, and the worker then loads it from this test's class path. */
    private void add(Class<?>... samples) throws IOException {
        for (Class<?> sample : samples) {
            try (var bytes = sample.getResourceAsStream("QueueMainTest$" + sample.getSimpleName() + ".class")) {
                Path file = root.resolve("m/target/test-classes/" + sample.getSimpleName() + "Test.class");
                Files.copy(Objects.requireNonNull(bytes), file);
            }
        }
    }

    private String run(int expectedStatus, String... options) throws IOException, InterruptedException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        var line = new ArrayList<>(List.of(java, "-cp", CLASS_PATH, QueueMain.class.getName(), "--all"));
        line.addAll(List.of(options));
        Process queue = new ProcessBuilder(line)
                .directory(root.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(queue.getInputStream().readAllBytes(), UTF_8);
        assertEquals(expectedStatus, queue.waitFor(), output);
        return output;
    }

    private static void assertContains(String output, String... parts) {
        for (String part : parts) {
            assertTrue(output.contains(part), () -> part + " is not in:\n" + output);
        }
    }
}
