package io.odradek.tools.mirror.read;

import io.odradek.common.plugin.IsolatedClassLoader;
import io.odradek.log.io.NioDisk;
import io.odradek.tools.cli.CommandException;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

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
        List<Path> library = IsolatedClassLoader.jars(new NioDisk(), directory, "kafka-clients-3.");
        if (library.isEmpty()) {
            throw new CommandException(
                    ("Brokers before Kafka 2.4 need kafka-clients 3.9, which is missing from %s; extract"
                                    + " the distribution again")
                            .formatted(directory));
        }
        List<Path> others = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(part -> !new File(part).getName().startsWith("kafka-clients-"))
                .map(Path::of)
                .toList();
        try (var loader = new IsolatedClassLoader(
                "kafka-3.9",
                IsolatedClassLoader.urls(library, others),
                List.of(),
                ClassLoader.getPlatformClassLoader())) {
            Thread.currentThread().setContextClassLoader(loader);
            loader.loadClass(command.getName())
                    .getMethod("main", String[].class)
                    .invoke(null, (Object) arguments.toArray(String[]::new));
        }
    }
}
