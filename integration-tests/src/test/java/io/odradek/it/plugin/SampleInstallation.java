package io.odradek.it.plugin;

import io.odradek.it.cluster.Distribution;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Objects;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;

/** A copy of the distribution with {@link SamplePlugins} in {@code libs/}, where an operator would put them. */
final class SampleInstallation {
    private SampleInstallation() {}

    static Distribution in(Path home) throws IOException {
        Path original = Distribution.underTest().home();
        for (String directory : new String[] {"bin", "config", "libs"}) {
            Path copy = Files.createDirectories(home.resolve(directory));
            try (Stream<Path> files = Files.list(original.resolve(directory))) {
                for (Path file : files.toList()) {
                    // The AOT caches are large, and do not fit jars in another place.
                    if (Files.isRegularFile(file) && !file.toString().endsWith(".aot")) {
                        Files.copy(file, copy.resolve(file.getFileName()), StandardCopyOption.COPY_ATTRIBUTES);
                    }
                }
            }
        }
        try (var jar = new JarOutputStream(Files.newOutputStream(home.resolve("libs/a-sample-plugins.jar")))) {
            for (Class<?> type : SamplePlugins.class.getNestMembers()) {
                String name = type.getName().replace('.', '/') + ".class";
                jar.putNextEntry(new JarEntry(name));
                try (InputStream in = Objects.requireNonNull(type.getResourceAsStream("/" + name))) {
                    in.transferTo(jar);
                }
            }
        }
        return new Distribution(home);
    }
}
