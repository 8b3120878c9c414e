package io.odradek.log.dir;

import io.odradek.log.io.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The folders that a broker makes in a log directory, by their names: {@code topic-partition}, and
 * {@code topic-partition.ID-delete} and its like for what became of one. Whatever else lies there
 * is somebody else's, however much its name may look like one of these. Stateless.
 */
public final class ReplicaFolder {
    /** Behind the id of a replica that no metadata explained. */
    public static final String STRAY = "-stray";

    /** The longest name that file systems take. */
    private static final int NAME_BYTES_MAX = 255;

    private static final Pattern REPLICA = Pattern.compile("([a-zA-Z0-9._-]{1,249})-(0|[1-9][0-9]{0,9})");

    /** The id of a topic, or one in hexadecimal digits; a number where there was one before. */
    private static final String ID = "\\.(?:[0-9a-f]{32}|[0-9A-Za-z_-]{22})(?:\\.[0-9]+)?";

    private static final Pattern SUFFIXED = Pattern.compile("(.+-[0-9]+)" + ID + "(-delete|-future|-moved|-stray)");

    private ReplicaFolder() {}

    /** A replica's name. */
    public record Replica(String topic, int partition) {}

    /** The replica whose log such a folder holds; null if it is no such folder. */
    public static @Nullable Replica replica(String name) {
        Matcher matcher = REPLICA.matcher(name);
        if (!matcher.matches()) {
            return null;
        }
        long partition = Long.parseLong(matcher.group(2));
        return partition > Integer.MAX_VALUE ? null : new Replica(matcher.group(1), (int) partition);
    }

    /** Whether it is what became of a replica, as {@code suffix} says. */
    public static boolean isAside(String name, String suffix) {
        return name.endsWith(suffix) && SUFFIXED.matcher(name).matches();
    }

    /**
     * A name beside a replica's folder for what becomes of it; that of the topic is cut where it
     * would be too long.
     *
     * @param id of its topic
     * @param attempt from 1 on, for there may be one by that name
     */
    public static Path aside(Path replica, String id, String suffix, int attempt) {
        return replica.resolveSibling(withSuffix(
                String.valueOf(replica.getFileName()), "." + id + (attempt == 1 ? "" : "." + attempt) + suffix));
    }

    /** The name of a replica's folder with {@code end}; the topic's is cut where it must be. */
    static String withSuffix(String replica, String end) {
        int dash = Math.max(0, replica.lastIndexOf('-'));
        String tail = replica.substring(dash) + end;
        return replica.substring(0, Math.min(dash, NAME_BYTES_MAX - tail.length())) + tail;
    }

    /** The first such name that is free. */
    public static Path freeAside(Disk disk, Path replica, String id, String suffix) throws IOException {
        int attempt = 1;
        while (disk.exists(aside(replica, id, suffix, attempt))) {
            attempt++;
        }
        return aside(replica, id, suffix, attempt);
    }
}
