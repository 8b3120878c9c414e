package io.odradek.log.dir;

import io.odradek.log.io.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses and builds the names of partition directories in a log directory: {@code topic-partition} for a replica, and
 * {@code topic-partition.ID-delete} and similar for one that is deleted, moving or stray. An entry that does not match
 * exactly was not created by a broker, however similar its name. Stateless.
 */
public final class ReplicaFolder {
    /** The suffix of a replica that the cluster metadata does not know. */
    public static final String STRAY = "-stray";

    /** The maximum file name length of common file systems. */
    private static final int NAME_BYTES_MAX = 255;

    private static final Pattern REPLICA = Pattern.compile("([a-zA-Z0-9._-]{1,249})-(0|[1-9][0-9]{0,9})");

    /** A topic id in base64 or hexadecimal, followed by a counter if the name was already taken. */
    private static final String ID = "\\.(?:[0-9a-f]{32}|[0-9A-Za-z_-]{22})(?:\\.[0-9]+)?";

    private static final Pattern SUFFIXED = Pattern.compile("(.+-[0-9]+)" + ID + "(-delete|-future|-moved|-stray)");

    private ReplicaFolder() {}

    /** The topic and partition in a directory name. */
    public record Replica(String topic, int partition) {}

    /** Returns the replica that a directory of this name holds, or null if it is not a replica's name. */
    public static @Nullable Replica replica(String name) {
        Matcher matcher = REPLICA.matcher(name);
        if (!matcher.matches()) {
            return null;
        }
        long partition = Long.parseLong(matcher.group(2));
        return partition > Integer.MAX_VALUE ? null : new Replica(matcher.group(1), (int) partition);
    }

    /** Returns whether {@code name} is that of a replica directory that was renamed with {@code suffix}. */
    public static boolean isAside(String name, String suffix) {
        return name.endsWith(suffix) && SUFFIXED.matcher(name).matches();
    }

    /**
     * Returns a sibling path with {@code suffix} to which a replica's directory can be renamed. The topic name is
     * shortened if the result would be too long.
     *
     * @param id the topic id
     * @param attempt starts at 1; higher values avoid an existing name
     */
    public static Path aside(Path replica, String id, String suffix, int attempt) {
        return replica.resolveSibling(withSuffix(
                String.valueOf(replica.getFileName()), "." + id + (attempt == 1 ? "" : "." + attempt) + suffix));
    }

    /** Appends {@code end} to a replica's directory name, shortening the topic name if necessary. */
    static String withSuffix(String replica, String end) {
        int dash = Math.max(0, replica.lastIndexOf('-'));
        String tail = replica.substring(dash) + end;
        return replica.substring(0, Math.min(dash, NAME_BYTES_MAX - tail.length())) + tail;
    }

    /** Returns the first path from {@link #aside} that does not exist. */
    public static Path freeAside(Disk disk, Path replica, String id, String suffix) throws IOException {
        int attempt = 1;
        while (disk.exists(aside(replica, id, suffix, attempt))) {
            attempt++;
        }
        return aside(replica, id, suffix, attempt);
    }
}
