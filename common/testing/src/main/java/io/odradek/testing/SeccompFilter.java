package io.odradek.testing;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;

/** What a seccomp filter does at one system call; it allows all others. Only for Linux. */
public enum SeccompFilter {
    ALLOW(0x7fff0000L),
    /** As Docker's default profile does. */
    EPERM(0x50001L),
    KILL_THREAD(0),
    KILL_PROCESS(0x80000000L);

    public static final int IO_URING_SETUP = 425;
    public static final int IO_URING_ENTER = 426;

    private final long action;

    SeccompFilter(long action) {
        this.action = action;
    }

    /** Applies for good to the calling thread, and to the threads and processes that it starts. Returns false without seccomp. */
    @SuppressWarnings({"restricted", "CatchingThrowable"}) // The handle declares it.
    public boolean install(long call) {
        var linker = Linker.nativeLinker();
        var word = ValueLayout.JAVA_LONG;
        var prctl = linker.downcallHandle(
                linker.defaultLookup().findOrThrow("prctl"),
                FunctionDescriptor.of(ValueLayout.JAVA_INT, word, word, word, word, word),
                Linker.Option.firstVariadicArg(1));
        try (Arena arena = Arena.ofConfined()) {
            // Load the call's number; unless it matches, skip one; act; allow.
            var filter =
                    arena.allocateFrom(word, 0x20L, call << 32 | 0x01000015L, action << 32 | 6, ALLOW.action << 32 | 6);
            long program = arena.allocateFrom(word, 4, filter.address()).address();
            return (int) prctl.invokeExact(38L, 1L, 0L, 0L, 0L) == 0 // PR_SET_NO_NEW_PRIVS
                    && (int) prctl.invokeExact(22L, 2L, program, 0L, 0L) == 0; // PR_SET_SECCOMP
        } catch (Throwable e) {
            throw new AssertionError(e);
        }
    }
}
