package io.odradek.log.partition;

import java.io.IOException;

/** What may wait until a full disk has room again. */
final class OptionalWrites {
    private OptionalWrites() {}

    interface Write {
        void run() throws IOException;
    }

    /** Runs it; false when there is no room for it, or too many files are open. */
    static boolean tryWrite(Write write) throws IOException {
        try {
            write.run();
            return true;
        } catch (IOException e) {
            if (LogException.categoryOf(e) == LogException.Category.FULL) {
                return false;
            }
            throw e;
        }
    }
}
