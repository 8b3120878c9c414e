package io.odradek.fuzz;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;

/**
 * The invariants for every parser and input: only documented exceptions, and bounded allocation. The caller must
 * enforce a timeout.
 */
public final class FuzzInvariants {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    private FuzzInvariants() {}

    /** A parser allocated more memory than the size of its input justifies. */
    static final class ExcessiveAllocationException extends RuntimeException {
        ExcessiveAllocationException(String message) {
            super(message);
        }
    }

    /**
     * Parses a copy of {@code input}.
     *
     * @throws Exception if the parser throws an undocumented one
     * @throws ExcessiveAllocationException if it allocated too much memory
     */
    public static void check(FuzzedParser parser, byte[] input) throws Exception {
        long allowed = parser.memory().allowed(input.length);
        long allocated = parse(parser, input);
        if (allocated > allowed) {
            // The first call also loads classes and builds tables.
            allocated = parse(parser, input);
        }
        if (allocated > allowed) {
            throw new ExcessiveAllocationException("%s allocated %,d bytes for an input of %,d bytes; the limit is %,d"
                    .formatted(parser, allocated, input.length, allowed));
        }
    }

    private static long parse(FuzzedParser parser, byte[] input) throws Exception {
        byte[] own = input.clone();
        long before = THREADS.getCurrentThreadAllocatedBytes();
        try {
            parser.body().parse(own);
        } catch (Exception e) {
            if (parser.allowedExceptions().stream().noneMatch(allowed -> allowed.isInstance(e))) {
                throw e;
            }
        }
        return THREADS.getCurrentThreadAllocatedBytes() - before;
    }

    /** Checks that a value is unchanged after being serialized and parsed again. */
    public static void assertRoundTrip(Object first, Object again) {
        if (!first.equals(again)) {
            throw new AssertionError("read: " + first + "\nwritten and read again: " + again);
        }
    }
}
