package io.odradek.log.partition;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Thrown if a log is corrupt before its end, so that it is not just a torn write. The replica is not served and must be
 * restored from another one.
 */
public final class CorruptLogException extends LogException {

    private final transient Path file;
    private final long position;

    CorruptLogException(Path file, long position, String description, @Nullable Throwable cause) {
        super(
                Category.CORRUPT,
                description
                        + " in "
                        + file
                        + " at position "
                        + position
                        + ". This replica is not served; the broker replicates it again once"
                        + " another replica is the leader. If this is the only replica, truncating"
                        + " the file at that position keeps everything before it and loses the rest",
                cause);
        this.file = file;
        this.position = position;
    }

    public Path file() {
        return file;
    }

    public long position() {
        return position;
    }
}
