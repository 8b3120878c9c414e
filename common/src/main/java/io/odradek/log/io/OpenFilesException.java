package io.odradek.log.io;

import java.io.IOException;
import java.nio.file.Path;

/** Thrown if the process has run out of file descriptors. The disk itself is healthy. */
public final class OpenFilesException extends IOException {
    OpenFilesException(Path path, Throwable reason) {
        super(
                "Cannot open "
                        + path
                        + ": this process has too many open files; raise its limit (ulimit -n, or"
                        + " LimitNOFILE of its service)",
                reason);
    }
}
