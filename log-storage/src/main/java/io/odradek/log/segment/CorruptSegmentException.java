package io.odradek.log.segment;

import java.io.IOException;
import java.nio.file.Path;

/** Thrown if a segment no longer contains a valid batch at a position where one was written. */
public final class CorruptSegmentException extends IOException {

    private final transient Path path;
    private final long position;

    public CorruptSegmentException(Path path, long position) {
        super("Invalid record batch in " + path + " at position " + position);
        this.path = path;
        this.position = position;
    }

    public Path path() {
        return path;
    }

    public long position() {
        return position;
    }
}
