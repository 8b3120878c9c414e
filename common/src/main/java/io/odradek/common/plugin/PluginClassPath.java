package io.odradek.common.plugin;

import io.odradek.log.io.Disk;
import io.odradek.log.io.NioDisk;
import io.odradek.log.io.WholeFile;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Loads plug-ins, Apache's client library and the adapters between the two. All plug-ins of a process share one class
 * loader, because those of one vendor share static state. Thread-safe.
 */
public final class PluginClassPath {
    /** The interfaces that the node calls, and its log. */
    private static final List<String> SHARED =
            List.of("io.odradek.wire.", "io.odradek.log.", "io.odradek.common.", "org.slf4j.", "org.apache.logging.");

    /** Written by the build: the distribution's own jars in {@code libs/}, as {@code ./a.jar:./b.jar}. */
    private static final String OWN_JARS = "distribution.jars";

    private static final int OWN_JARS_BYTES_MAX = 1 << 20;

    private static @Nullable IsolatedClassLoader loader;

    private PluginClassPath() {}

    /**
     * Creates an adapter. The first call creates the class loader.
     *
     * @param name of a class in {@code io.odradek.broker.plugin}
     * @throws IOException with the constructor's message, if it throws
     */
    public static <T> T newAdapter(String name, Class<T> type, Object... arguments) throws IOException {
        return loader().create("io.odradek.broker.plugin." + name, type, arguments);
    }

    private static synchronized IsolatedClassLoader loader() throws IOException {
        if (loader == null) {
            loader = loaderOf(of(new NioDisk(), IsolatedClassLoader.libs(), System.getenv("CLASSPATH")));
        }
        return loader;
    }

    static IsolatedClassLoader loaderOf(List<Path> classPath) throws IOException {
        return new IsolatedClassLoader(
                "plugins",
                IsolatedClassLoader.urls(classPath, List.of()),
                SHARED,
                PluginClassPath.class.getClassLoader());
    }

    /**
     * In order: the adapters and Apache's client library, {@code libs/plugins/}, the jars that the operator added to {@code
     * libs/}, the entries of {@code CLASSPATH}, and Jackson, which plug-ins find in Apache Kafka's distribution too.
     */
    static List<Path> of(Disk disk, Path libs, @Nullable String classPathVariable) throws IOException {
        Set<String> own = ownJars(disk, libs);
        List<Path> path = new ArrayList<>();
        List<Path> added = new ArrayList<>(IsolatedClassLoader.jars(disk, libs.resolve("plugins")));
        for (Path jar : IsolatedClassLoader.jars(disk, libs)) {
            String name = String.valueOf(jar.getFileName());
            boolean isOwn = own.contains(name);
            if ((isOwn || own.isEmpty())
                    && (name.startsWith("odradek-broker-plugins-") || name.startsWith("kafka-clients-"))) {
                path.add(jar);
            } else if (!isOwn) {
                added.add(jar);
            }
        }
        path.addAll(added);
        if (classPathVariable != null) {
            for (String entry : classPathVariable.split(File.pathSeparator, -1)) {
                path.addAll(expand(disk, entry));
            }
        }
        IsolatedClassLoader.jars(disk, libs, "jackson-").stream()
                .filter(jar -> !path.contains(jar))
                .forEachOrdered(path::add);
        return path;
    }

    private static Set<String> ownJars(Disk disk, Path libs) throws IOException {
        return WholeFile.read(disk, libs.resolve(OWN_JARS), OWN_JARS_BYTES_MAX)
                .map(bytes -> StandardCharsets.UTF_8.decode(bytes).toString().strip())
                .map(names -> Set.copyOf(List.of(names.replace("./", "").split(":", -1))))
                .orElse(Set.of());
    }

    /** As the {@code java} launcher reads an entry, except that an empty one is not the working directory. */
    private static List<Path> expand(Disk disk, String entry) throws IOException {
        try {
            if (entry.equals("*") || entry.endsWith("/*") || entry.endsWith(File.separator + "*")) {
                return IsolatedClassLoader.jars(
                        disk, Path.of(entry.substring(0, entry.length() - 1)).toAbsolutePath());
            }
            return entry.isEmpty() ? List.of() : List.of(Path.of(entry).toAbsolutePath());
        } catch (InvalidPathException e) {
            throw new IOException("CLASSPATH has an invalid entry: " + e.getMessage(), e);
        }
    }
}
