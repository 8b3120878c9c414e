package io.odradek.benchmarks.load;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.odradek.it.cluster.Command;
import java.time.Duration;

/** Runs one of our load generators in a separate JVM, passing its parameters and its report as JSON. */
final class LoadJvm {
    static final Duration TIMEOUT = Duration.ofMinutes(10);

    private static final ObjectMapper JSON = new ObjectMapper();

    private LoadJvm() {}

    static <R> R run(Class<?> program, Record spec, Class<R> report) {
        return run(program, spec, report, TIMEOUT);
    }

    static <R> R run(Class<?> program, Record spec, Class<R> report, Duration timeout) {
        String out = Command.of(
                        Command.currentJava(),
                        "-Xmx2g",
                        "-cp",
                        System.getProperty("java.class.path"),
                        program.getName(),
                        write(spec))
                .within(timeout)
                .run()
                .ok();
        return read(out, report);
    }

    /** Halts this JVM from any thread. The parent process shows the stack trace. */
    static void fail(Exception cause) {
        cause.printStackTrace();
        Runtime.getRuntime().halt(1);
    }

    static <T> T read(String json, Class<T> type) {
        try {
            return JSON.readValue(json, type);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("Failed to parse JSON as " + type.getSimpleName() + ": " + json, e);
        }
    }

    static String write(Record value) {
        try {
            return JSON.writeValueAsString(value);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("Failed to serialize to JSON: " + value, e);
        }
    }
}
