package io.odradek.broker.app;

import io.odradek.log.dir.TransferFiles;
import io.odradek.log.io.Disk;
import io.odradek.log.io.LinkedDisk;
import io.odradek.log.io.NioDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The disk under a node: the operating system's, unless a test puts another in its place. */
final class DiskFactory {
    /** Names a class on the class path, for tests that lose what was not synced. */
    private static final String PROPERTY = "odradek.disk";

    private DiskFactory() {}

    /** Keeps the original of an imported node from being written to. */
    static Disk open(List<Path> logDirs) throws StartupException {
        Disk disk = open();
        return logDirs.stream().anyMatch(directory -> mayBeImported(disk, directory)) ? new LinkedDisk(disk) : disk;
    }

    private static boolean mayBeImported(Disk disk, Path directory) {
        try {
            return disk.exists(directory.resolve(TransferFiles.RECEIPT));
        } catch (IOException e) {
            return true;
        }
    }

    static Disk open() throws StartupException {
        String name = System.getProperty(PROPERTY, "");
        if (name.isEmpty()) {
            return new NioDisk();
        }
        try {
            return Class.forName(name).asSubclass(Disk.class).getConstructor().newInstance();
        } catch (ReflectiveOperationException | ClassCastException e) {
            throw new StartupException(
                    "-D%s=%s does not name a disk: %s. Leave it out to use the real one.".formatted(PROPERTY, name, e),
                    e);
        }
    }
}
