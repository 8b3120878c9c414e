package io.odradek.it.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class IsolatedCommandTest {
    private static final List<String> CLASSES = List.of(
            Sample.class.getProtectionDomain().getCodeSource().getLocation().getPath());
    private static final String PROPERTY = "sample.property";

    static final class Sample {
        private Sample() {}

        public static void main(String[] args) throws IOException, InterruptedException {
            switch (args[0]) {
                case "pid" -> System.out.print(ProcessHandle.current().pid());
                case "hang" -> {
                    System.out.println("waiting");
                    Thread.currentThread().join();
                }
                default -> {
                    System.setProperty(PROPERTY, args[0]);
                    Runtime.getRuntime().addShutdownHook(new Thread(() -> System.err.print("hook")));
                    System.out.println(System.getProperty(PROPERTY));
                    new FileOutputStream(FileDescriptor.out).write(System.in.readAllBytes());
                    try {
                        System.exit(3);
                    } finally {
                        System.out.write("after the exit".getBytes(UTF_8));
                    }
                }
            }
        }
    }

    private static Command sample(String argument) {
        return Command.isolated(CLASSES, Sample.class.getName(), argument);
    }

    @Test
    void aProgramBehavesAsInItsOwnJvm() {
        Command.Result result = sample("value").input("input").run();
        assertEquals(new Command.Result(result.command(), 3, "value\ninput", "hook"), result);
        assertNull(System.getProperty(PROPERTY));
    }

    @Test
    void onlyACallWithAnEnvironmentStartsAJvm() {
        String own = String.valueOf(ProcessHandle.current().pid());
        assertEquals(own, sample("pid").run().ok());
        String other = sample("pid").environment(Map.of("A", "b")).run().ok();
        assertTrue(other.matches("\\d+") && !other.equals(own), other);
    }

    @Test
    void aMissedDeadlineIsReportedWithTheOutput() {
        sample("pid").run().ok();
        Command hanging = sample("hang").within(Duration.ofSeconds(1));
        String message =
                String.valueOf(assertThrows(AssertionError.class, hanging::run).getMessage());
        assertTrue(message.startsWith("still running after PT1S") && message.endsWith("waiting\n"), message);
    }
}
