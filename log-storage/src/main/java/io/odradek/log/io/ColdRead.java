package io.odradek.log.io;

/**
 * What was looked for has to come from the disk, and a shard does not wait for that. Whoever catches it has an I/O
 * thread {@link #bring} it, once, and then looks again. Thread-safe.
 */
@SuppressWarnings("serial") // It never leaves the process.
public final class ColdRead extends Exception {
    private final Runnable bringing;
    private volatile boolean brought;

    ColdRead(Runnable bringing) {
        super("not in the page cache", null, false, false);
        this.bringing = bringing;
    }

    /** Reads it into the page cache. Blocks. A disk that fails says so to whoever looks again. */
    public void bring() {
        bringing.run();
        brought = true;
    }

    boolean wasBrought() {
        return brought;
    }
}
