package io.odradek.log.io;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;
import java.util.Collections;

/** The system calls that {@link IoUring} needs and the JDK lacks. Takes about 100 ms to load. Stateless. */
@SuppressWarnings("restricted") // The callers pass only memory that they own.
final class LinuxCalls {
    /** The size of {@code io_uring_params}. */
    static final int RING_PARAMS_BYTES = 120;

    private static final boolean ARM = System.getProperty("os.arch", "").equals("aarch64");
    private static final int OPENAT = ARM ? 56 : 257;
    private static final int CLOSE = ARM ? 57 : 3;
    private static final int MMAP = ARM ? 222 : 9;
    private static final int MUNMAP = ARM ? 215 : 11;
    private static final int AT_FDCWD = -100;
    private static final int O_WRONLY = 1;
    private static final int O_DSYNC = 0x1000;
    private static final int O_DIRECT = ARM ? 0x10000 : 0x4000;
    private static final int O_CLOEXEC = 0x80000;
    private static final int PROT_READ_WRITE = 3;
    private static final int MAP_SHARED = 1;

    // From linux/io_uring.h.
    private static final int IO_URING_SETUP = 425;
    private static final int IO_URING_ENTER = 426;
    private static final int ENTER_GETEVENTS = 1;
    private static final int FEATURES_OFFSET = 20;
    private static final int FEAT_NATIVE_WORKERS = 1 << 9;

    /** On Linux, the captured state is only errno. */
    private static final ThreadLocal<MemorySegment> ERRNO =
            ThreadLocal.withInitial(() -> Arena.ofAuto().allocate(Linker.Option.captureStateLayout()));

    private static final MethodHandle SYSCALL = Linker.nativeLinker()
            .downcallHandle(
                    Linker.nativeLinker().defaultLookup().findOrThrow("syscall"),
                    FunctionDescriptor.of(
                            ValueLayout.JAVA_LONG,
                            Collections.nCopies(7, ValueLayout.JAVA_LONG).toArray(MemoryLayout[]::new)),
                    Linker.Option.firstVariadicArg(1),
                    Linker.Option.captureCallState("errno"));

    private LinuxCalls() {}

    /** Returns the negated errno if the call fails. */
    @SuppressWarnings("CatchingThrowable") // The handle declares it, and throws nothing.
    private static long call(long number, long a, long b, long c, long d, long e, long f) {
        try {
            MemorySegment errno = ERRNO.get();
            long result = (long) SYSCALL.invokeExact(errno, number, a, b, c, d, e, f);
            return result == -1 ? -errno.get(ValueLayout.JAVA_INT, 0) : result;
        } catch (Throwable impossible) {
            throw new LinkageError("syscall", impossible);
        }
    }

    /** Describes the unexpected result of a call, which is a negated errno if it is negative. */
    @SuppressWarnings("CatchingThrowable") // The handle declares it, and throws nothing.
    static String describe(String call, long result) {
        try {
            return result >= 0
                    ? call + " returned " + result
                    : "%s failed with errno %d (%s)".formatted(call, -result, new ErrnoMessages().of((int) -result));
        } catch (Throwable impossible) {
            throw new LinkageError("strerror", impossible);
        }
    }

    static void check(String call, long result) throws IOException {
        if (result < 0) {
            throw new IOException(describe(call, result));
        }
    }

    /** Returns the descriptor of a new io_uring instance, and fills in {@code params}. */
    static int setUpRing(int entries, MemorySegment params) throws IOException {
        int ring = (int) call(IO_URING_SETUP, entries, params.address(), 0, 0, 0, 0);
        check("io_uring_setup", ring);
        if ((params.get(ValueLayout.JAVA_INT, FEATURES_OFFSET) & FEAT_NATIVE_WORKERS) == 0) {
            close(ring);
            throw new IOException("the kernel is older than 5.12");
        }
        return ring;
    }

    /** Submits entries and waits for completions. Returns the number submitted, or the negated errno. */
    static long enterRing(int ring, int submissions, int completions) {
        return call(IO_URING_ENTER, ring, submissions, completions, completions > 0 ? ENTER_GETEVENTS : 0, 0, 0);
    }

    /** Opens a file as {@link Disk.Mode#BLOCKS} describes. Returns the negated errno if that fails. */
    static int openDirect(Path path) {
        try (Arena arena = Arena.ofConfined()) {
            long name = arena.allocateFrom(path.toAbsolutePath().toString()).address();
            return (int) call(OPENAT, AT_FDCWD, name, O_WRONLY | O_DIRECT | O_DSYNC | O_CLOEXEC, 0, 0, 0);
        }
    }

    static void close(int descriptor) {
        call(CLOSE, descriptor, 0, 0, 0, 0, 0);
    }

    static MemorySegment map(int descriptor, long offset, long bytes) throws IOException {
        long address = call(MMAP, 0, bytes, PROT_READ_WRITE, MAP_SHARED, descriptor, offset);
        check("mmap", address);
        return MemorySegment.ofAddress(address).reinterpret(bytes);
    }

    static void unmap(MemorySegment mapped) {
        call(MUNMAP, mapped.address(), mapped.byteSize(), 0, 0, 0, 0);
    }
}
