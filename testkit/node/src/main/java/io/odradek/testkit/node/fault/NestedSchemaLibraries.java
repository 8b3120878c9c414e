package io.odradek.testkit.node.fault;

import io.odradek.broker.schemas.runtime.SchemaClassLoader;
import java.io.IOException;
import java.net.URL;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The class loader of the schema modules that are nested in the kit's jar. All clusters share it. Thread-safe. */
final class NestedSchemaLibraries {
    private static @Nullable ClassLoader loader;

    private NestedSchemaLibraries() {}

    static synchronized ClassLoader loader() throws IOException {
        if (loader == null) {
            @Nullable
            URL directory = NestedSchemaLibraries.class.getClassLoader().getResource("odradek-schemas/");
            if (directory == null) {
                throw new IOException("the nodes do not run from the jar of odradek-testkit");
            }
            loader = new SchemaClassLoader(List.of(directory));
            // Test runners pass -ea, which is meant for the application.
            loader.clearAssertionStatus();
        }
        return loader;
    }
}
