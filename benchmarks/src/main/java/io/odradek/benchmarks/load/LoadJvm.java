package io.odradek.benchmarks.load;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.odradek.it.cluster.Command;
import java.time.Duration;

/** Runs one of our load programs in a JVM of its own: an order goes in, a report comes out. */
final class LoadJvm {
    static final Duration PATIENCE = Duration.ofMinutes(10);

    private static final ObjectMapper JSON = new ObjectMapper();

    private LoadJvm() {}

    static <R> R run(Class<?> program, Record order, Class<R> report) {
        return run(program, order, report, PATIENCE);
    }

    static <R> R run(Class<?> program, Record order, Class<R> report, Duration patience) {
        String out = Command.of(
                        Command.currentJava(),
                        "-Xmx2g",
                        "-cp",
                        System.getProperty("java.class.path"),
                        program.getName(),
                        write(order))
                .within(patience)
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
