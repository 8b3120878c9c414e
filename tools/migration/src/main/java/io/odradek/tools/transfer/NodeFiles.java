package io.odradek.tools.transfer;

import io.odradek.log.dir.ReplicaFolder;
import io.odradek.log.io.CaseSensitiveDisk;
import io.odradek.log.io.Disk;
import io.odradek.log.io.NioDisk;
import io.odradek.tools.cli.CommandException;
import io.odradek.wire.control.inventory.StoredMetadata;
import io.odradek.wire.offline.OfflineController;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.ServiceLoader;

/** The file operations on a stopped node that imports, exports and recoveries share. Stateless. */
public final class NodeFiles {

    public static final String METADATA_LOG = SourceNode.METADATA_LOG;

    private NodeFiles() {}

    /** Fails if {@code entry} of a log directory is a partition under an alias, whose records would be left out. */
    public static void rejectAlias(Path entry) {
        String name = String.valueOf(entry.getFileName());
        String original = CaseSensitiveDisk.originalName(name);
        if (!original.equals(name) && ReplicaFolder.replica(original) != null) {
            throw new CommandException(
                    ("%s is an alias from macOS or Windows: rename it to %s, on a case-sensitive file system if that"
                                    + " name is taken.")
                            .formatted(entry, original));
        }
    }

    /** Does not follow symbolic links. */
    public static void deleteTree(Disk disk, Path path) throws IOException {
        TargetDirectories.deleteTree(disk, path);
    }

    /** Replays the metadata log that consists of {@code files}. Opening a log may change it, so it reads a copy. */
    public static StoredMetadata readMetadataLog(List<Path> files, OfflineController controller) throws IOException {
        Path copy = Files.createTempDirectory("odradek-metadata");
        try {
            for (Path file : files) {
                Files.copy(file, copy.resolve(file.getFileName()));
            }
            return controller.read(copy);
        } finally {
            TargetDirectories.deleteTree(new NioDisk(), copy);
        }
    }

    /** The controller's implementation of an interface of {@code wire.offline}. */
    public static <T> T service(Class<T> type) {
        return ServiceLoader.load(type)
                .findFirst()
                .orElseThrow(() -> new CommandException(
                        "The controller's jar is not on the class path: run this through bin/kafka-storage.sh."));
    }
}
