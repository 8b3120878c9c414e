package io.odradek.log.partition;

import io.odradek.log.io.DiskFullException;
import java.io.IOException;

/** Runs writes that may be skipped while the disk is full. */
final class OptionalWrites {
    private OptionalWrites() {}

    interface Write {
        void run() throws IOException;
    }

    /** For a write that only a lack of space excuses. */
    static void unlessFull(Write write) throws IOException {
        try {
            write.run();
        } catch (DiskFullException _) {
            // Freeing space must not need space.
        }
    }

    /** Runs the write. Returns false if the disk is full or too many files are open. */
    static boolean tryWrite(Write write) throws IOException {
        try {
            write.run();
            return true;
        } catch (IOException e) {
            if (LogException.isTransient(e)) {
                return false;
            }
            throw e;
        }
    }
}
