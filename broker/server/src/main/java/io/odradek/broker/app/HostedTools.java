package io.odradek.broker.app;

import io.odradek.broker.config.BrokerConfig;
import io.odradek.broker.schemas.runtime.SchemaClassLoader;
import io.odradek.config.ConfigKey;
import io.odradek.log.io.Disk;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Lazily loads the tools that run inside a node: the web console and the balancer. They are ordinary Kafka clients, and
 * take Apache's client library and the schema libraries from {@link SchemaClassLoader}. Thread-safe.
 */
final class HostedTools {
    private static final List<String> JARS = List.of("odradek-tools-", "picocli-");

    private final Disk disk;
    private @Nullable ClassLoader loader;

    HostedTools(Disk disk) {
        this.disk = disk;
    }

    /**
     * @param name the class name relative to {@code io.odradek.tools}; its constructor takes the two maps
     * @throws IOException if the class is missing or rejects its settings
     */
    <T> T create(String name, Class<T> type, Map<String, String> client, Map<String, String> options)
            throws IOException {
        try {
            // Apache's clients load their plug-ins from the context class loader, as do the threads that they start.
            Thread.currentThread().setContextClassLoader(loader());
            return loader().loadClass(ToolsClassLoader.TOOLS + name)
                    .asSubclass(type)
                    .getConstructor(Map.class, Map.class)
                    .newInstance(client, options);
        } catch (InvocationTargetException e) {
            throw new IOException(e.getTargetException().getMessage(), e);
        } catch (ReflectiveOperationException | LinkageError e) {
            throw new IOException(
                    "libs/ of the distribution is incomplete (%s): extract the archive again.".formatted(e), e);
        }
    }

    /** Reads the operator's client settings from the file that the key names. */
    static Map<String, String> clientOverrides(BrokerConfig config, ConfigKey<String> file) throws StartupException {
        return config.get(file).isEmpty() ? Map.of() : ServerArguments.read(Path.of(config.get(file)));
    }

    /** Closes a tool returned by {@link #create}, if there is one. */
    static void close(@Nullable Object tool) {
        if (tool instanceof AutoCloseable closeable) {
            try {
                closeable.close();
            } catch (Exception e) {
                LoggerFactory.getLogger(HostedTools.class).debug("{} failed to close cleanly.", tool.getClass(), e);
            }
        }
    }

    private synchronized ClassLoader loader() throws IOException {
        if (loader == null) {
            Path libs = Path.of(System.getProperty("odradek.home", "."), "libs");
            List<URL> jars = new ArrayList<>();
            for (Path file : disk.list(libs)) {
                String name = String.valueOf(file.getFileName());
                if (JARS.stream().anyMatch(name::startsWith)) {
                    jars.add(file.toUri().toURL());
                } else if (name.equals("console")) {
                    for (Path jar : disk.list(file)) {
                        jars.add(jar.toUri().toURL());
                    }
                }
            }
            loader = new ToolsClassLoader(jars);
        }
        return loader;
    }

    /**
     * Never loads the tools from the parent: with a custom logging configuration, the node's class path has their jar
     * but not its dependencies.
     */
    private static final class ToolsClassLoader extends URLClassLoader {
        static final String TOOLS = "io.odradek.tools.";

        ToolsClassLoader(List<URL> jars) throws IOException {
            super("tools", jars.toArray(URL[]::new), SchemaClassLoader.ofDistribution());
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (!name.startsWith(TOOLS)) {
                return super.loadClass(name, resolve);
            }
            synchronized (getClassLoadingLock(name)) {
                Class<?> loaded = findLoadedClass(name);
                return loaded != null ? loaded : findClass(name);
            }
        }
    }
}
