package io.odradek.log.io;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.charset.Charset;

/**
 * Calls the C library's {@code strerror} to get an error's message in this process's locale, which is the text that the
 * JDK puts into exceptions. Takes about 100 ms to load.
 */
@SuppressWarnings("restricted") // Only reads a string owned by the C library.
final class ErrnoMessages {
    private static final int BYTES_MAX = 1024;

    private final MethodHandle strerror;
    private final Charset charset;

    ErrnoMessages() {
        Linker linker = Linker.nativeLinker();
        strerror = linker.downcallHandle(
                linker.defaultLookup().findOrThrow("strerror"),
                FunctionDescriptor.of(ValueLayout.ADDRESS, ValueLayout.JAVA_INT));
        charset = Charset.forName(System.getProperty("sun.jnu.encoding", "UTF-8"));
    }

    String of(int error) throws Throwable {
        MemorySegment text = ((MemorySegment) strerror.invokeExact(error)).reinterpret(BYTES_MAX);
        int length = 0;
        while (length < BYTES_MAX && text.get(ValueLayout.JAVA_BYTE, length) != 0) {
            length++;
        }
        return new String(text.asSlice(0, length).toArray(ValueLayout.JAVA_BYTE), charset);
    }
}
