package io.odradek.log.io;

import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Thrown if a path cannot be used although the disk works: the name is taken or too long, a file is in the place of a
 * directory, or another process is still using it. If the JDK has a specific type for the condition, such as
 * {@link java.nio.file.AccessDeniedException}, that one is thrown instead.
 */
public final class BlockedPathException extends IOException {

    public BlockedPathException(Path path, String cause, @Nullable Throwable reason) {
        super(path + ": " + cause, reason);
    }
}
