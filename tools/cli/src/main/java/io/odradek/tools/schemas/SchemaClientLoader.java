package io.odradek.tools.schemas;

import io.odradek.common.schemas.client.SchemaClient;
import io.odradek.common.schemas.client.SchemaClientSettings;
import io.odradek.tools.cli.CommandException;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Loads the schema registry's client from {@code libs/schemas} at first use, so that no other command pays for it. The
 * client shares only Odradek's common classes and the logging API with its caller: {@code CLASSPATH} may have other
 * versions of Avro or Jackson. Thread-safe.
 */
public final class SchemaClientLoader extends URLClassLoader {
    /** The client's libraries that nodes use too, and that are therefore in {@code libs}. */
    private static final String SHARED_JARS = "{protobuf-java,proto-google-common-protos,re2j}-*.jar";

    private static @Nullable SchemaClientLoader instance;

    static {
        registerAsParallelCapable();
    }

    private SchemaClientLoader(List<URL> jars) {
        super("schema-client", jars.toArray(URL[]::new), getPlatformClassLoader());
    }

    /** @throws CommandException if the distribution lacks the client */
    public static SchemaClient open(SchemaClientSettings settings) {
        try {
            return implementation()
                    .asSubclass(SchemaClient.class)
                    .getConstructor(SchemaClientSettings.class)
                    .newInstance(settings);
        } catch (IOException | ReflectiveOperationException | LinkageError e) {
            throw new CommandException(
                    "Failed to load the schema registry's client from libs/schemas: "
                            + Objects.requireNonNullElse(e.getCause(), e),
                    e);
        }
    }

    /** In a node, the tools' own loader already has {@code libs/schemas}. */
    private static Class<?> implementation() throws IOException, ClassNotFoundException {
        try {
            return SchemaClientLoader.class.getClassLoader().loadClass(SchemaClient.IMPLEMENTATION);
        } catch (ClassNotFoundException _) {
            return instance().loadClass(SchemaClient.IMPLEMENTATION);
        }
    }

    private static synchronized SchemaClientLoader instance() throws IOException {
        if (instance == null) {
            Path libs = Path.of(System.getProperty("odradek.home", "."), "libs");
            List<URL> jars = new ArrayList<>();
            addJars(libs.resolve("schemas"), "*.jar", jars);
            addJars(libs, SHARED_JARS, jars);
            instance = new SchemaClientLoader(jars);
        }
        return instance;
    }

    private static void addJars(Path directory, String glob, List<URL> jars) throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, glob)) {
            for (Path file : files) {
                jars.add(file.toUri().toURL());
            }
        }
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        return name.startsWith("io.odradek.common.") || name.startsWith("org.slf4j.")
                ? SchemaClientLoader.class.getClassLoader().loadClass(name)
                : super.loadClass(name, resolve);
    }
}
