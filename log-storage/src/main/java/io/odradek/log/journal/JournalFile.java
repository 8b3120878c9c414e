package io.odradek.log.journal;

import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import java.io.IOException;
import java.nio.file.Path;

/** The journal's file, whose name depends on the data format. Thread-safe: a rename excludes the other calls. All of them block. */
final class JournalFile {
    private final Disk disk;
    private final Path hidden;
    private final Path visible;

    /** The name of a new file. */
    private Path preferred;

    private volatile Path lastFound;

    JournalFile(Disk disk, Path directory) {
        this.disk = disk;
        this.hidden = directory.resolve(Journal.NAME);
        this.visible = directory.resolve(Journal.VISIBLE_NAME);
        this.preferred = hidden;
        this.lastFound = hidden;
    }

    /** If both exist, a release that knows only the hidden name has run last. */
    private Path find() throws IOException {
        lastFound = disk.exists(hidden) ? hidden : disk.exists(visible) ? visible : preferred;
        return lastFound;
    }

    synchronized DiskFile open(Disk.Mode mode) throws IOException {
        return disk.open(find(), mode);
    }

    synchronized boolean exists() throws IOException {
        return disk.exists(find());
    }

    synchronized void delete() throws IOException {
        disk.delete(visible);
        disk.delete(hidden);
    }

    /** The caller fsyncs the directory. */
    synchronized void setVisible(boolean isVisible) throws IOException {
        preferred = isVisible ? visible : hidden;
        Path found = find();
        if (!found.equals(preferred)) {
            disk.rename(found, preferred);
            lastFound = preferred;
        }
    }

    @Override
    public String toString() {
        return lastFound.toString();
    }
}
