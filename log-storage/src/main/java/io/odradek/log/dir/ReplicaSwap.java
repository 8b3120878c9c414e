package io.odradek.log.dir;

import io.odradek.log.io.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A replica's move from one log directory to another (KIP-113), in names. The copy grows as {@code
 * topic-partition.ID-future}. Once it holds all of the log, durably, three renames exchange them,
 * each durable before the next: the copy becomes {@code topic-partition.ID-moved}, which says that
 * it is the log from now on; the old log becomes {@code topic-partition.ID-delete}; the copy takes
 * its name. Whatever happens between them, {@link #recover} ends it at the next start. Stateless;
 * every method blocks.
 */
public final class ReplicaSwap {
    /** A copy in the making. */
    public static final String FUTURE = "-future";

    /** A copy that has taken the log's place. */
    public static final String MOVED = "-moved";

    /** A log that is to go. */
    public static final String DELETED = "-delete";

    /** In a copy whose own name has no room for all of its replica's: that. */
    private static final String FULL_NAME_FILE = "replica-name";

    private static final Pattern MOVED_REPLICA = Pattern.compile("(.+)\\.[0-9a-f]{32}" + MOVED);

    private ReplicaSwap() {}

    /** Where the copy of a replica grows. */
    public static Path future(Path directory, String replica, UUID id) {
        return directory.resolve(named(replica, id, FUTURE));
    }

    private static String named(String replica, UUID id, String suffix) {
        return ReplicaFolder.withSuffix(replica, "." + id.toString().replace("-", "") + suffix);
    }

    /** First: the copy, whole and durable, is the log from now on. */
    public static void promote(Disk disk, Path to, String replica, UUID id) throws IOException {
        Path copy = future(to, replica, id);
        if (!named(replica, id, MOVED).startsWith(replica)) {
            SmallFile.replace(disk, copy.resolve(FULL_NAME_FILE), replica);
        }
        disk.rename(copy, to.resolve(named(replica, id, MOVED)));
        disk.syncDirectory(to);
    }

    /** Second: the old log is to go; returns under which name. */
    public static Path retire(Disk disk, Path from, String replica, UUID id) throws IOException {
        Path deletedPath = from.resolve(named(replica, id, DELETED));
        disk.rename(from.resolve(replica), deletedPath);
        disk.syncDirectory(from);
        return deletedPath;
    }

    /** Third: the copy takes the log's name. */
    public static void settle(Disk disk, Path to, String replica, UUID id) throws IOException {
        disk.rename(to.resolve(named(replica, id, MOVED)), to.resolve(replica));
        disk.syncDirectory(to);
        disk.delete(to.resolve(replica).resolve(FULL_NAME_FILE));
    }

    /**
     * Ends what a crash interrupted: gives copies that count their names, and old logs of theirs
     * the names by which they go. Called before the directories are used.
     *
     * @param directories those that work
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
                            entry,
                            disk.exists(fullNameFile) ? SmallFile.read(disk, fullNameFile) : matcher.group(1));
                }
            }
        }
    }

    private static void finish(Disk disk, List<Path> directories, Path moved, String replica) throws IOException {
        String name = String.valueOf(moved.getFileName());
        String id = name.substring(name.lastIndexOf('.'), name.length() - MOVED.length());
        for (Path directory : directories) {
            Path old = directory.resolve(replica);
            if (disk.exists(old)) {
                disk.rename(old, directory.resolve(ReplicaFolder.withSuffix(replica, id + DELETED)));
                disk.syncDirectory(directory);
            }
        }
        Path target = moved.resolveSibling(replica);
        disk.rename(moved, target);
        for (Path directory : directories) {
            if (target.startsWith(directory)) {
                disk.syncDirectory(directory);
            }
        }
        disk.delete(target.resolve(FULL_NAME_FILE));
    }
}
