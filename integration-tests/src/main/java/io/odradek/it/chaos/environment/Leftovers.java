package io.odradek.it.chaos.environment;

import io.odradek.it.cluster.Command;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Cleans up after crashed runs. The names of network namespaces and mounts contain the id of the process that created
 * them, and the next run removes those whose process is gone.
 */
final class Leftovers {
    private static final String PREFIX = "odchaos-";
    private static final Pattern OWNED = Pattern.compile(PREFIX + "(\\d+)-");

    private Leftovers() {}

    /** Returns a name for {@code what} that contains this process's id. */
    static String name(String what) {
        return PREFIX + ProcessHandle.current().pid() + "-" + what;
    }

    /** Removes what dead processes left behind, and returns the names. */
    static List<String> sweep() {
        var swept = new ArrayList<String>();
        try {
            Path namespaces = Path.of("/run/netns");
            if (Files.isDirectory(namespaces)) {
                try (Stream<Path> all = Files.list(namespaces)) {
                    for (Path path : all.filter(p -> isStale(p.toString())).toList()) {
                        String name = String.valueOf(path.getFileName());
                        Command.of("ip", "netns", "del", name).run().ok();
                        swept.add(name);
                    }
                }
            }
            for (String line : Files.readAllLines(Path.of("/proc/mounts"))) {
                String mountPoint = line.split(" ")[1];
                if (isStale(mountPoint)) {
                    Command.of("fsfreeze", "-u", mountPoint).run();
                    Command.of("umount", "-l", mountPoint).run().ok();
                    swept.add(mountPoint);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("failed to scan for leftovers of earlier runs", e);
        }
        return swept;
    }

    /** Returns the names that belong to dead processes. */
    static List<String> stale(List<String> names) {
        return names.stream().filter(Leftovers::isStale).toList();
    }

    private static boolean isStale(String name) {
        var owner = OWNED.matcher(name);
        return owner.find() && ProcessHandle.of(Long.parseLong(owner.group(1))).isEmpty();
    }
}
