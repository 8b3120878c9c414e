package io.odradek.broker.app.startup;

import io.odradek.broker.replica.disk.HungDisks;
import io.odradek.log.dir.LogDirCase;
import io.odradek.log.dir.TransferFiles;
import io.odradek.log.io.Disk;
import io.odradek.log.io.LinkedDisk;
import io.odradek.log.io.NioDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Creates the node's {@link Disk}: the real file system, unless a test substitutes another implementation. */
public final class DiskFactory {
    /** Names a {@link Disk} implementation on the class path, for tests that discard data that was not fsynced. */
    private static final String PROPERTY = "odradek.disk";

    private DiskFactory() {}

    /**
     * For a node imported from Apache Kafka, returns a disk that never writes through hard links to the original files.
     * Log directories on a case-insensitive file system are made case-sensitive, as topic names are.
     */
    public static Disk open(List<Path> logDirs) throws StartupException {
        Disk disk = StartupDiskProbe.failUnresponsive(open(), logDirs, HungDisks.STARTUP_TIMEOUT);
        boolean imported = logDirs.stream().anyMatch(directory -> mayBeImported(disk, directory));
        return LogDirCase.caseSensitive(imported ? new LinkedDisk(disk) : disk, logDirs);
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
                    "-D%s=%s does not name a Disk implementation: %s. Omit it to use the real file system."
                            .formatted(PROPERTY, name, e),
                    e);
        }
    }
}
