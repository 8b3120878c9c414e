package io.odradek.raft.store;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Thrown when the Raft store's files differ from what was durably written. The node must not join the quorum with them.
 */
public final class CorruptStoreException extends IOException {

    private final Path file;
    private final long position;
    private final String finding;
    private final boolean ofNewerVersion;

    CorruptStoreException(Path file, long position, String problem) {
        this(file, position, problem, false);
    }

    CorruptStoreException(Path file, long position, String problem, boolean ofNewerVersion) {
        super(("%s is corrupt at byte %d: %s. Do not start this node on it. While all other voters are"
                        + " up and have a leader, move %s away and start again: the node will copy the log from"
                        + " that leader.")
                .formatted(file, position, problem, file.getParent()));
        this.file = file;
        this.position = position;
        this.finding = "%s is corrupt at byte %d: %s".formatted(file, position, problem);
        this.ofNewerVersion = ofNewerVersion;
    }

    /** The log ends at {@code found}, before entries that this node had fsynced. */
    CorruptStoreException(Path directory, long found, long fsynced) {
        super(
                ("%s. If the other voters have a leader, move the directory away and start again. Otherwise restore its files,"
                                + " or delete %s to start without those entries.")
                        .formatted(shortLog(directory, found, fsynced), directory.resolve(LogEndFile.NAME)));
        this.file = directory.resolve(LogEndFile.NAME);
        this.position = 0;
        this.finding = shortLog(directory, found, fsynced);
        this.ofNewerVersion = false;
    }

    private static String shortLog(Path directory, long found, long fsynced) {
        return "The log in %s has lost entries: it ends at entry %d, but was fsynced up to entry %d"
                .formatted(directory, found, fsynced);
    }

    /** The message without the recovery steps. */
    public String finding() {
        return finding;
    }

    /** The checksum is valid, so another copy would be just as unreadable. */
    public boolean isOfNewerVersion() {
        return ofNewerVersion;
    }

    public Path file() {
        return file;
    }

    public long position() {
        return position;
    }
}
