package io.odradek.fuzz;

import java.util.ArrayList;
import java.util.List;

/**
 * A parser under test.
 *
 * @param name of its folder in the corpus, too
 * @param seeds valid inputs, from which a hunt sets out
 * @param body reads an input; where a value can be written again, also checks that it reads as the same
 * @param allowedExceptions exceptions by which it may refuse an input
 * @param memory how much it may allocate
 */
public record FuzzedParser(String name, Seeds seeds, Body body, List<Class<? extends Exception>> allowedExceptions, Memory memory) {

    /** Makes the same inputs each time. */
    public interface Seeds {
        List<byte[]> all() throws Exception;
    }

    /** One call of the parser. */
    public interface Body {
        void parse(byte[] input) throws Exception;
    }

    /**
     * @param baseBytes bytes for any input: exceptions with their traces, buffers of fixed size
     * @param factor bytes for each byte of the input: objects take more room than what they are read from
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
    public static FuzzedParser of(String name, Seeds seeds, Body body, Class<? extends Exception>... allowedExceptions) {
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
