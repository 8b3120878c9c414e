package io.odradek.tools.mirror.read;

import io.odradek.tools.cli.CommandException;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Reruns a mirror command on kafka-clients 3.9, which supports all broker versions. The 4.x client cannot send every
 * needed request to old brokers.
 */
public final class LegacyClientLauncher {
    private static final String DIRECTORY = "mirror-3.9";

    private LegacyClientLauncher() {}

    public static boolean isOldClient() {
        return LegacyClientLauncher.class.getResource("/org/apache/kafka/clients/admin/GroupListing.class") == null;
    }

    /** Runs the command with the old library first on its class path; its {@code main} exits the process. */
    public static void rerun(Class<?> command, List<String> arguments)
            throws IOException, ReflectiveOperationException, URISyntaxException {
        Path directory = Path.of(command.getProtectionDomain()
                        .getCodeSource()
                        .getLocation()
                        .toURI())
                .resolveSibling(DIRECTORY);
        var path = new ArrayList<URL>();
        if (Files.isDirectory(directory)) {
            try (var jars = Files.newDirectoryStream(directory, "kafka-clients-3.*.jar")) {
                for (Path jar : jars) {
                    path.add(jar.toUri().toURL());
                }
            }
        }
        if (path.isEmpty()) {
            throw new CommandException(
                    ("Brokers before Kafka 2.4 need kafka-clients 3.9, which is missing from %s; extract"
                                    + " the distribution again")
                            .formatted(directory));
        }
        for (String part : System.getProperty("java.class.path").split(File.pathSeparator)) {
            if (!new File(part).getName().startsWith("kafka-clients-")) {
                path.add(Path.of(part).toUri().toURL());
            }
        }
        try (var loader = new URLClassLoader(path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            Thread.currentThread().setContextClassLoader(loader);
            loader.loadClass(command.getName())
                    .getMethod("main", String[].class)
                    .invoke(null, (Object) arguments.toArray(String[]::new));
        }
    }
}
