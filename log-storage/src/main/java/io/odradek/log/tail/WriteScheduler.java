package io.odradek.log.tail;

import java.io.IOException;

/** What a log that defers its writes needs from its owner. Called on the log's event loop unless noted; nothing may block. */
public interface WriteScheduler {
    TailMemory memory();

    /** Throws, with a shortage as the cause, unless the log may accept this many bytes of records. */
    void admit(int bytes) throws IOException;

    /** Whether disk space is held for all unwritten bytes, so that the journal may acknowledge them. */
    boolean holdsSpace();

    /**
     * Has an I/O thread drain the queue.
     *
     * @param urgent false for records, which may wait for more
     */
    void schedule(boolean urgent);

    /** The log is about to hold another file. */
    void beforeFileOpen();

    /** Runs a task on an I/O thread. Called on any thread. */
    void runBlocking(Runnable task);
}
