package io.odradek.benchmarks.load;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.odradek.it.cluster.Command;
import java.time.Duration;

/** Runs one of our load programs in a JVM of its own: an order goes in, a report comes out. */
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

    /** Ends this JVM from any of its threads; its starter shows why. */
    static void fail(Exception cause) {
        cause.printStackTrace();
        Runtime.getRuntime().halt(1);
    }

    static <T> T read(String json, Class<T> type) {
        try {
            return JSON.readValue(json, type);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("not a " + type.getSimpleName() + ": " + json, e);
        }
    }

    static String write(Record value) {
        try {
            return JSON.writeValueAsString(value);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("no JSON can be made of " + value, e);
        }
    }
}
