package io.odradek.config.node;

import io.odradek.config.LogKeys;
import io.odradek.config.key.ConfigKey;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Matches the entries of {@code cordoned.log.dirs} with a node's log directories. Stateless. */
public final class Cordons {
    private static final String ALL = "*";

    private Cordons() {}

    /** Whether an entry cordons the directory. */
    public static boolean covers(String entry, String directory) {
        try {
            return entry.equals(ALL) || absolute(entry).equals(absolute(directory));
        } catch (InvalidPathException _) {
            return false;
        }
    }

    private static Path absolute(String path) {
        return Path.of(path).toAbsolutePath().normalize();
    }

    /** Why the node with these static properties cannot enforce {@code value}. */
    public static Optional<String> problem(String value, Map<String, String> properties) {
        List<String> logDirs = LogKeys.logDirsIn(properties);
        return LogKeys.CORDONED.parse(value).stream()
                .filter(entry -> logDirs.stream().noneMatch(directory -> covers(entry, directory)))
                .findFirst()
                .map(entry -> "%s contains '%s': it must be * or a list of this broker's log directories, %s."
                        .formatted(LogKeys.CORDONED.name(), ConfigKey.displayValue(entry), logDirs));
    }

    /** Why a node that does not know the broker's log directories refuses {@code value}. */
    public static Optional<String> problemElsewhere(String value) {
        return LogKeys.CORDONED.parse(value).stream().allMatch(ALL::equals)
                ? Optional.empty()
                : Optional.of(
                        "Only its own broker can check the paths in %s. Send the request to that broker with --bootstrap-server, or cordon all its directories with *."
                                .formatted(LogKeys.CORDONED.name()));
    }
}
