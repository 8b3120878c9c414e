package io.odradek.log.dir;

import io.odradek.log.io.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The directory renames that move a replica between log directories (KIP-113). The future replica is built as
 * {@code topic-partition.ID-future}. Once it durably holds the whole log, three renames follow, each fsynced before the
 * next: the copy becomes {@code topic-partition.ID-moved}, which is the commit point; the old log becomes
 * {@code topic-partition.ID-delete}; and the copy takes the original name. After a crash in between, {@link #recover}
 * completes the move at the next startup. A step that fails can be repeated. Stateless; every method blocks.
 */
public final class ReplicaSwap {
    /** The suffix of a copy that is being built. */
    public static final String FUTURE = "-future";

    /** The suffix of a copy that has replaced the log. */
    public static final String MOVED = "-moved";

    /** The suffix of a log that is to be deleted. */
    public static final String DELETED = "-delete";

    /** A file that holds the replica's full name if the copy's directory name had to be shortened. */
    private static final String FULL_NAME_FILE = "replica-name";

    private static final Pattern MOVED_REPLICA = Pattern.compile("(.+)\\.[0-9a-f]{32}" + MOVED);

    private ReplicaSwap() {}

    /** Returns the directory in which the future replica is built. */
    public static Path future(Path directory, String replica, UUID id) {
        return directory.resolve(named(replica, id, FUTURE));
    }

    private static String named(String replica, UUID id, String suffix) {
        return ReplicaFolder.withSuffix(replica, "." + id.toString().replace("-", "") + suffix);
    }

    /** Step 1: makes the complete, durable copy the authoritative log. */
    public static void promote(Disk disk, Path to, String replica, UUID id) throws IOException {
        Path copy = future(to, replica, id);
        if (!named(replica, id, MOVED).startsWith(replica) && disk.exists(copy)) {
            SmallFile.replace(disk, copy.resolve(FULL_NAME_FILE), replica);
        }
        rename(disk, to, named(replica, id, FUTURE), named(replica, id, MOVED));
    }

    /** Step 2: marks the old log for deletion, and returns its new path. */
    public static Path retire(Disk disk, Path from, String replica, UUID id) throws IOException {
        return rename(disk, from, replica, named(replica, id, DELETED));
    }

    private static Path rename(Disk disk, Path directory, String from, String to) throws IOException {
        Path target = directory.resolve(to);
        if (disk.exists(directory.resolve(from)) || !disk.exists(target)) {
            disk.rename(directory.resolve(from), target);
        }
        disk.syncDirectory(directory);
        return target;
    }

    /** Step 3: gives the copy the log's name. */
    public static void settle(Disk disk, Path to, String replica, UUID id) throws IOException {
        disk.delete(rename(disk, to, named(replica, id, MOVED), replica).resolve(FULL_NAME_FILE));
    }

    /**
     * Completes the moves that a crash interrupted: renames promoted copies to their final names and marks the old logs
     * for deletion. Call it before the directories are used.
     *
     * @param directories the online log directories
     */
    public static void recover(Disk disk, List<Path> directories) throws IOException {
        for (Path directory : directories) {
            for (Path entry : List.copyOf(disk.list(directory))) {
                String name = String.valueOf(entry.getFileName());
                Matcher matcher = MOVED_REPLICA.matcher(name);
                if (matcher.matches() && ReplicaFolder.replica(matcher.group(1)) != null && disk.isDirectory(entry)) {
                    Path fullNameFile = entry.resolve(FULL_NAME_FILE);
                    finish(
                            disk,
                            directories,
                            directory,
                            name,
                            disk.exists(fullNameFile) ? SmallFile.read(disk, fullNameFile) : matcher.group(1));
                }
            }
        }
    }

    private static void finish(Disk disk, List<Path> directories, Path to, String name, String replica)
            throws IOException {
        String id = name.substring(name.lastIndexOf('.'), name.length() - MOVED.length());
        for (Path directory : directories) {
            if (disk.exists(directory.resolve(replica))) {
                rename(disk, directory, replica, ReplicaFolder.withSuffix(replica, id + DELETED));
            }
        }
        Path target = rename(disk, to, name, replica);
        disk.delete(target.resolve(FULL_NAME_FILE));
    }
}
