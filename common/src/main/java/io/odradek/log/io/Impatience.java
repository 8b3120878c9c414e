package io.odradek.log.io;

import java.io.IOException;
import java.lang.ScopedValue.CallableOp;
import org.jspecify.annotations.Nullable;

/**
 * Forwards to a {@link NonBlockingReader}, for programs that use its name from an earlier release.
 *
 * @deprecated use {@link NonBlockingReader}
 */
@Deprecated
public final class Impatience {
    private final NonBlockingReader reader = new NonBlockingReader();

    /** See {@link NonBlockingReader#tryRead}. */
    public <T extends @Nullable Object, X extends Exception> T look(CallableOp<T, X> read) throws X, ColdRead {
        try {
            return reader.tryRead(read);
        } catch (PageCacheMissException miss) {
            throw new ColdRead(miss);
        }
    }

    /** See {@link NonBlockingReader#tryContinueRead}. */
    public <T extends @Nullable Object, X extends Exception> T lookOn(long nowNanos, CallableOp<T, X> read)
            throws X, ColdRead {
        try {
            return reader.tryContinueRead(nowNanos, read);
        } catch (PageCacheMissException miss) {
            throw new ColdRead(miss);
        }
    }

    /** See {@link NonBlockingReader#beforeRead}. */
    public static void beforeRead(SharedFile file, long position, int bytes) throws IOException {
        NonBlockingReader.beforeRead(file, position, bytes);
    }

    /** See {@link NonBlockingReader#isCold}. */
    public static boolean isCold(SharedFile file, long position, int bytes) {
        return NonBlockingReader.isCold(file, position, bytes);
    }

    /** See {@link NonBlockingReader#defer}. */
    public static void putOff(Runnable prefetcher) {
        NonBlockingReader.defer(prefetcher);
    }

    /** See {@link NonBlockingReader#allowBlocking}. */
    public static <T, X extends Exception> T whole(CallableOp<T, X> work) throws X {
        return NonBlockingReader.allowBlocking(work);
    }

    /** See {@link NonBlockingReader#noteProgress}. */
    public static void progressed() {
        NonBlockingReader.noteProgress();
    }
}
