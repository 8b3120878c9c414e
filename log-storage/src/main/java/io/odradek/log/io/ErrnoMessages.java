package io.odradek.log.io;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.charset.Charset;

/**
 * Asks the C library what it calls an error, in whatever language this process has: the JDK's
 * messages are these very words. Takes a tenth of a second to load.
 */
@SuppressWarnings("restricted") // Reads a text that the C library keeps; writes nothing.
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
