package io.odradek.fuzz;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;

/** What holds for every parser and every input. That it ends at all is for who calls this to guard. */
public final class FuzzInvariants {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    private FuzzInvariants() {}

    /** An input that takes more memory than its size explains. */
    static final class ExcessiveAllocationException extends RuntimeException {
        ExcessiveAllocationException(String message) {
            super(message);
        }
    }

    /**
     * Parses {@code input}, which stays as it is.
     *
     * @throws Exception what the parser must not throw
     * @throws ExcessiveAllocationException when it took too much memory
     */
    public static void check(FuzzedParser parser, byte[] input) throws Exception {
        long allowed = parser.memory().allowed(input.length);
        long allocated = parse(parser, input);
        if (allocated > allowed) {
            // Classes load the first time, and tables are made.
            allocated = parse(parser, input);
        }
        if (allocated > allowed) {
            throw new ExcessiveAllocationException("%s took %,d bytes of memory for an input of %,d; %,d are allowed"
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

    /** For a body: what was written and read again is what was read at first. */
    public static void assertRoundTrip(Object first, Object again) {
        if (!first.equals(again)) {
            throw new AssertionError("read: " + first + "\nwritten and read again: " + again);
        }
    }
}
