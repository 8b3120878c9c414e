package io.odradek.testkit.node;

import io.odradek.common.id.KafkaUuid;
import io.odradek.log.dir.MetaProperties;
import io.odradek.log.io.Disk;
import io.odradek.log.io.UnsyncedDisk;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.random.RandomGenerator;

/** A cluster's id and its temporary directory, which has one log directory for each node. Thread-safe. */
final class ClusterStorage {
    private final RandomGenerator random = new SecureRandom();
    private final String clusterId = KafkaUuid.print(KafkaUuid.random(random));
    private final Disk disk = new UnsyncedDisk();
    private final Path root;

    ClusterStorage(Path parent) {
        try {
            // Files.createDirectories rejects a symbolic link to a directory on some systems.
            Path existing = Files.isDirectory(parent) ? parent : Files.createDirectories(parent);
            root = Files.createTempDirectory(existing, "odradek-").toAbsolutePath();
        } catch (IOException e) {
            throw new IllegalStateException("Failed to create the cluster's directory in " + parent + ": " + e, e);
        }
    }

    String clusterId() {
        return clusterId;
    }

    Disk disk() {
        return disk;
    }

    Path root() {
        return root;
    }

    Path directoryOf(String node) {
        return root.resolve(node);
    }

    /** Creates a node's log directory, as {@code kafka-storage.sh format} does. */
    void format(String node, int nodeId) throws IOException {
        disk.createDirectories(directoryOf(node));
        new MetaProperties(clusterId, nodeId, KafkaUuid.random(random)).write(disk, directoryOf(node));
    }

    void delete() throws IOException {
        delete(root);
    }

    private static void delete(Path path) throws IOException {
        if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
            try (DirectoryStream<Path> entries = Files.newDirectoryStream(path)) {
                for (Path entry : entries) {
                    delete(entry);
                }
            }
        }
        Files.deleteIfExists(path);
    }
}
