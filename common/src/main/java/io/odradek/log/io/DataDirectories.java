package io.odradek.log.io;

import io.odradek.log.io.PosixFiles.Access;
import java.io.IOException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes existing data to other users. {@link NioDisk} creates its files closed, but an operator, a copy, the mount of
 * a volume or an earlier release may have left them open. A failure is only logged, because some file systems have
 * fixed permissions. Stateless.
 */
public final class DataDirectories {
    private static final Logger LOG = LoggerFactory.getLogger(DataDirectories.class);

    private DataDirectories() {}

    /** Leaves {@code directory}, if it exists, to its owner and its group. */
    public static void closeToOthers(Disk disk, Path directory) {
        try {
            if (!disk.exists(directory) || PosixFiles.isPublicDirectory(directory)) {
                return;
            }
            try {
                PosixFiles.restrict(directory, Access.GROUP);
            } catch (IOException _) {
                // The root of a volume belongs to another user.
                for (Path entry : disk.list(directory)) {
                    PosixFiles.restrict(entry, Access.GROUP);
                }
            }
        } catch (IOException e) {
            LOG.warn("Failed to close {} to other users: {}", directory, e.toString());
        }
    }

    /** Leaves {@code path}, if it exists, and everything below it to its owner alone. */
    public static void makePrivate(Disk disk, Path path) {
        try {
            if (disk.exists(path)) {
                PosixFiles.restrict(path, Access.OWNER);
                if (disk.isDirectory(path)) {
                    disk.list(path).forEach(entry -> makePrivate(disk, entry));
                }
            }
        } catch (IOException e) {
            LOG.warn("Failed to close the secrets in {} to other users: {}", path, e.toString());
        }
    }
}
