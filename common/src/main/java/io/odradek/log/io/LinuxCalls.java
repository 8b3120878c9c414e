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

    private static final MethodHandle SYSCALL = Linker.nativeLinker()
            .downcallHandle(
                    Linker.nativeLinker().defaultLookup().findOrThrow("syscall"),
                    FunctionDescriptor.of(
                            ValueLayout.JAVA_LONG,
                            Collections.nCopies(7, ValueLayout.JAVA_LONG).toArray(MemoryLayout[]::new)),
                    Linker.Option.firstVariadicArg(1));

    private LinuxCalls() {}

    /** Returns -1 if the call fails. */
    @SuppressWarnings("CatchingThrowable") // The handle declares it, and throws nothing.
    static long call(long number, long a, long b, long c, long d, long e, long f) {
        try {
            return (long) SYSCALL.invokeExact(number, a, b, c, d, e, f);
        } catch (Throwable impossible) {
            throw new LinkageError("syscall", impossible);
        }
    }

    /** Opens a file as {@link Disk.Mode#BLOCKS} describes. Returns -1 if that fails. */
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
        if (address == -1) {
            throw new IOException("mmap failed");
        }
        return MemorySegment.ofAddress(address).reinterpret(bytes);
    }

    static void unmap(MemorySegment mapped) {
        call(MUNMAP, mapped.address(), mapped.byteSize(), 0, 0, 0, 0);
    }
}
