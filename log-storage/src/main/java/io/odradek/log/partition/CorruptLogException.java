package io.odradek.log.partition;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Bytes in the middle of a log are damaged. The log is not served; a peer has the truth. */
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
                        + ". This replica is not served; the broker copies it again once another replica leads. If this is"
                        + " the only replica, cutting the file at that position keeps everything before"
                        + " it and loses the rest",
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
