package io.odradek.log.dir;

import io.odradek.log.io.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The feature levels that {@code kafka-storage.sh format} chose for a new cluster: lines of {@code name=level} in the
 * file {@code initial-features} of the metadata log directory. Features that it does not list start at their defaults.
 */
public record InitialFeatures(Map<String, Integer> levels) {
    public static final InitialFeatures NONE = new InitialFeatures(Map.of());

    private static final String FILE_NAME = "initial-features";
    private static final Pattern LINE = Pattern.compile("([a-z.]+)=(\\d)");

    public InitialFeatures {
        levels = Map.copyOf(levels);
    }

    /** @throws IOException if the file exists but is unreadable or malformed */
    public static InitialFeatures read(Disk disk, Path metadataLogDirectory) throws IOException {
        Path file = metadataLogDirectory.resolve(FILE_NAME);
        if (!disk.exists(file)) {
            return NONE;
        }
        Map<String, Integer> levels = new TreeMap<>();
        for (String line : SmallFile.read(disk, file).lines().toList()) {
            Matcher parts = LINE.matcher(line);
            if (!parts.matches()) {
                throw new IOException(
                        file
                                + " has a line that is not feature=level. Correct it, or delete the file if the cluster has started before.");
            }
            levels.put(parts.group(1), Integer.parseInt(parts.group(2)));
        }
        return new InitialFeatures(levels);
    }

    /** Writes the file, or deletes it if there are no levels. */
    public void write(Disk disk, Path metadataLogDirectory) throws IOException {
        Path file = metadataLogDirectory.resolve(FILE_NAME);
        if (levels.isEmpty()) {
            disk.delete(file);
            return;
        }
        StringBuilder text = new StringBuilder();
        new TreeMap<>(levels).forEach((name, level) -> text.append(name + "=" + level + "\n"));
        SmallFile.replace(disk, file, text.toString());
    }
}
