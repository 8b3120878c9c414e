package io.odradek.tools.configs;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Lists the dynamic topic and broker config keys for the help, from the generated {@code config-keys.txt}. */
final class KnownKeys {
    private KnownKeys() {}

    /** The footer of the command's help, with one line per key. */
    static String[] help() {
        List<String> lines = new ArrayList<>();
        String kind = "";
        for (String line : declared().lines().toList()) {
            String[] parts = line.split(" ", 3);
            if (!parts[0].equals(kind)) {
                kind = parts[0];
                lines.add("");
                lines.add("Configs of " + kind + ":");
            }
            lines.add("  %-40s %s".formatted(parts[1], parts[2]));
        }
        return lines.toArray(String[]::new);
    }

    private static String declared() {
        try (InputStream in = KnownKeys.class.getResourceAsStream("config-keys.txt")) {
            if (in == null) {
                throw new IllegalStateException("config-keys.txt is missing from this build");
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
