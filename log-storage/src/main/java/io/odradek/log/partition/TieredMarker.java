package io.odradek.log.partition;

import io.odradek.log.io.Disk;
import io.odradek.log.segment.SegmentFiles;
import java.io.IOException;
import java.nio.file.Path;

/**
 * An empty file {@code 00000000000000000000.tiered}, which records that the log's start may be above its partition's,
 * because a remote log has the earlier records. It identifies an old copy after tiering was switched off. Confined to
 * its log.
 */
final class TieredMarker {
    private final LogState parts;
    private boolean present;

    TieredMarker(LogState parts) {
        this.parts = parts;
    }

    void found(Path file) {
        present |= SegmentFiles.offset(file, SegmentFiles.TIERED).orElse(-1) == 0;
    }

    boolean isPresent() {
        return present;
    }

    /** Durable with the next flush. */
    void set(boolean wanted) throws IOException {
        if (wanted == present) {
            return;
        }
        Path path = SegmentFiles.of(parts.directory, 0, SegmentFiles.TIERED);
        if (wanted) {
            parts.disk.open(path, Disk.Mode.CREATE).close();
        } else {
            parts.disk.delete(path);
        }
        present = wanted;
        parts.dirty.directories.add(parts.directory);
    }
}
