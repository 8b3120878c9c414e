package io.odradek.fuzz;

import java.util.ArrayList;
import java.util.List;

/**
 * A parser under test.
 *
 * @param name also names its file in the corpus
 * @param seeds valid inputs from which fuzzing starts
 * @param body parses an input; if the value can be serialized, also checks the round trip
 * @param allowedExceptions the exceptions with which it may reject an input
 * @param memory how much it may allocate
 */
public record FuzzedParser(
        String name, Seeds seeds, Body body, List<Class<? extends Exception>> allowedExceptions, Memory memory) {

    /** Returns the same inputs on every call. */
    public interface Seeds {
        List<byte[]> all() throws Exception;
    }

    /** One call of the parser. */
    public interface Body {
        void parse(byte[] input) throws Exception;
    }

    /**
     * @param baseBytes bytes allowed for any input: exceptions with their stack traces, fixed-size buffers
     * @param factor bytes allowed per input byte, because objects are larger than their encoding
     */
    public record Memory(long baseBytes, long factor) {
        static final Memory DEFAULT = new Memory(300_000, 100);

        long allowed(int inputBytes) {
            return baseBytes + factor * inputBytes;
        }
    }

    public FuzzedParser {
        allowedExceptions = List.copyOf(allowedExceptions);
    }

    @SafeVarargs
    public static FuzzedParser of(
            String name, Seeds seeds, Body body, Class<? extends Exception>... allowedExceptions) {
        List<Class<? extends Exception>> all = new ArrayList<>();
        for (Class<? extends Exception> exception : allowedExceptions) {
            all.add(exception);
        }
        return new FuzzedParser(name, seeds, body, all, Memory.DEFAULT);
    }

    public FuzzedParser within(long baseBytes, long factor) {
        return new FuzzedParser(name, seeds, body, allowedExceptions, new Memory(baseBytes, factor));
    }

    @Override
    public String toString() {
        return name;
    }
}
