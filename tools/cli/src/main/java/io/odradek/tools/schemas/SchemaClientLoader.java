package io.odradek.tools.schemas;

import io.odradek.common.plugin.IsolatedClassLoader;
import io.odradek.common.schemas.client.SchemaClient;
import io.odradek.common.schemas.client.SchemaClientSettings;
import io.odradek.log.io.NioDisk;
import io.odradek.tools.cli.CommandException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Loads the schema registry's client from {@code libs/schemas} at first use, so that no other command pays for it. The
 * client shares only Odradek's common classes and the logging API with its caller: {@code CLASSPATH} may have other
 * versions of Avro or Jackson. Thread-safe.
 */
public final class SchemaClientLoader {
    /** The client's libraries that nodes use too, and that are therefore in {@code libs}. */
    private static final String[] SHARED_JARS = {"protobuf-java-", "proto-google-common-protos-", "re2j-"};

    private static @Nullable IsolatedClassLoader instance;

    private SchemaClientLoader() {}

    /** @throws CommandException if the distribution lacks the client */
    public static SchemaClient open(SchemaClientSettings settings) {
        try {
            return loader().create(SchemaClient.IMPLEMENTATION, SchemaClient.class, settings);
        } catch (IOException e) {
            throw new CommandException(
                    "Failed to load the schema registry's client from libs/schemas: " + e.getMessage(), e);
        }
    }

    private static synchronized IsolatedClassLoader loader() throws IOException {
        if (instance == null) {
            var disk = new NioDisk();
            Path libs = IsolatedClassLoader.libs();
            // In a node, the tools' own loader has the client already.
            instance = SchemaClientLoader.class.getClassLoader() instanceof IsolatedClassLoader hosted
                    ? hosted
                    : new IsolatedClassLoader(
                            "schema-client",
                            IsolatedClassLoader.urls(
                                    IsolatedClassLoader.jars(disk, libs.resolve("schemas")),
                                    IsolatedClassLoader.jars(disk, libs, SHARED_JARS)),
                            List.of("io.odradek.common.", "com.github.benmanes.caffeine.", "org.slf4j."),
                            ClassLoader.getPlatformClassLoader());
        }
        return instance;
    }
}
