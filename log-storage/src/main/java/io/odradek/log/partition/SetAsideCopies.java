package io.odradek.log.partition;

import io.odradek.log.dir.ReplicaFolder;
import io.odradek.log.io.Disk;
import io.odradek.log.journal.Journal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The records in a log directory that no replica uses: stray directories and the {@link Quarantine}. Every method blocks. */
public final class SetAsideCopies {
    private static final Logger LOG = LoggerFactory.getLogger(SetAsideCopies.class);

    private SetAsideCopies() {}

    /** Durably deletes the copies whose {@link PartitionMetadata} or {@link JournalTicket} names a purged topic. */
    public static void erase(Disk disk, Path logDirectory, Set<UUID> purged) throws IOException {
        List<Path> copies = new ArrayList<>(Quarantine.list(disk, logDirectory));
        disk.list(logDirectory).stream()
                .filter(path -> ReplicaFolder.isAside(String.valueOf(path.getFileName()), ReplicaFolder.STRAY))
                .forEach(copies::add);
        Set<Integer> marks = purged.stream().map(JournalTicket::markOf).collect(Collectors.toSet());
        for (Path copy : copies) {
            if (copy.endsWith(Journal.VISIBLE_NAME)) {
                UnclaimedEntries.erase(disk, copy, marks);
            } else if (topicOf(disk, copy).filter(purged::contains).isPresent()) {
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
