package io.odradek.log.io;

import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Thrown if the process has run out of file descriptors. The disk itself is healthy. */
public final class OpenFilesException extends IOException {
    public OpenFilesException(Path path, @Nullable Throwable reason) {
        super(
                "Cannot open "
                        + path
                        + ": this process has too many open files; raise its limit (ulimit -n, or"
                        + " LimitNOFILE of its service)",
                reason);
    }
}
