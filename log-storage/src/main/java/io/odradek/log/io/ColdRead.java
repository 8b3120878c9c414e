package io.odradek.log.io;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * What was looked for has to come from the disk, and a shard does not wait for that. Whoever catches it has an I/O
 * thread {@link #bring} it, once, and then looks again. Thread-safe.
 */
@SuppressWarnings("serial") // It never leaves the process.
public final class ColdRead extends Exception {
    /** Reads, and changes nothing. */
    interface Bringing {
        void run() throws IOException;
    }

    private final Bringing bringing;
    private volatile @Nullable IOException failure;
    private volatile boolean over;

    ColdRead(Bringing bringing) {
        super("not in the page cache", null, false, false);
        this.bringing = bringing;
    }

    /** Reads it into the page cache. Blocks. A failure is thrown at whoever looks again. */
    public void bring() {
        try {
            bringing.run();
        } catch (IOException e) {
            failure = e;
        }
        over = true;
    }

    /**
     * False while it is on its way.
     *
     * @throws IOException what the I/O thread met: a disk that fails is slow at it, and is not asked twice
     */
    boolean wasBrought() throws IOException {
        if (over && failure != null) {
            throw failure;
        }
        return over;
    }
}
