package io.odradek.log.partition;

import io.odradek.log.dir.ReplicaFolder;
import io.odradek.log.io.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The records in a log directory that no replica uses: stray directories and the {@link Quarantine}. Every method blocks. */
public final class SetAsideCopies {
    private static final Logger LOG = LoggerFactory.getLogger(SetAsideCopies.class);

    private SetAsideCopies() {}

    /** Durably deletes the copies whose {@link PartitionMetadata} names a purged topic. */
    public static void erase(Disk disk, Path logDirectory, Predicate<UUID> isPurged) throws IOException {
        List<Path> copies = new ArrayList<>(Quarantine.list(disk, logDirectory));
        disk.list(logDirectory).stream()
                .filter(path -> ReplicaFolder.isAside(String.valueOf(path.getFileName()), ReplicaFolder.STRAY))
                .forEach(copies::add);
        for (Path copy : copies) {
            if (topicOf(disk, copy).filter(isPurged).isPresent()) {
                delete(disk, copy);
                LOG.info("Erased {}, because its topic was purged.", copy);
            }
        }
    }

    /** Empty if the path is no directory, or its topic id is missing, damaged or not readable by this user. */
    static Optional<UUID> topicOf(Disk disk, Path directory) throws IOException {
        try {
            return disk.isDirectory(directory) ? PartitionMetadata.read(disk, directory) : Optional.empty();
        } catch (IOException e) {
            return switch (LogException.categoryOf(e)) {
                case CORRUPT, BLOCKED -> Optional.empty();
                case FULL, RETRIABLE, CLOSED, FAILED -> throw e;
            };
        }
    }

    /** The topic id goes last, so that the rest is found again after a crash. No broker creates subdirectories here; they stay. */
    private static void delete(Disk disk, Path copy) throws IOException {
        Path topicId = copy.resolve(PartitionMetadata.NAME);
        for (Path file : disk.list(copy)) {
            if (!file.equals(topicId) && !disk.isDirectory(file)) {
                disk.delete(file);
            }
        }
        disk.syncDirectory(copy);
        disk.delete(topicId);
        if (disk.list(copy).isEmpty()) {
            disk.delete(copy);
            disk.syncDirectory(Objects.requireNonNull(copy.getParent()));
        }
    }
}
