package io.odradek.broker.app.hosted;

import io.odradek.broker.schemas.runtime.SchemaClassLoader;
import io.odradek.common.plugin.IsolatedClassLoader;
import io.odradek.config.key.ConfigKey;
import io.odradek.config.node.BrokerConfig;
import io.odradek.config.node.ServerArguments;
import io.odradek.log.io.Disk;
import java.io.IOException;
import java.net.URL;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Lazily loads the tools that run inside a node: the web console and the balancer. They are ordinary Kafka clients, and
 * take Apache's client library and the schema libraries from {@link SchemaClassLoader}. Thread-safe.
 */
public final class HostedTools {
    private static final String[] JARS = {"odradek-tools-", "odradek-http-console-", "picocli-"};

    private final Disk disk;
    private @Nullable IsolatedClassLoader loader;

    public HostedTools(Disk disk) {
        this.disk = disk;
    }

    /**
     * @param name the class name relative to {@code io.odradek}
     * @throws IOException if the class is missing or rejects its settings
     */
    public <T> T create(String name, Class<T> type, Object... arguments) throws IOException {
        // Apache's clients load their plug-ins from the context class loader, as do the threads that they start.
        Thread.currentThread().setContextClassLoader(loader());
        return loader().create("io.odradek." + name, type, arguments);
    }

    /** Reads the operator's client settings from the file that the key names. */
    public static Map<String, String> clientOverrides(BrokerConfig config, ConfigKey<String> file) {
        return config.get(file).isEmpty()
                ? Map.of()
                : ServerArguments.parse(config.get(file)).properties();
    }

    /** Closes a tool returned by {@link #create}, if there is one. */
    public static void close(@Nullable Object tool) {
        if (tool instanceof AutoCloseable closeable) {
            try {
                closeable.close();
            } catch (Exception e) {
                LoggerFactory.getLogger(HostedTools.class).debug("{} failed to close cleanly.", tool.getClass(), e);
            }
        }
    }

    private synchronized IsolatedClassLoader loader() throws IOException {
        if (loader == null) {
            Path libs = IsolatedClassLoader.libs();
            List<URL> jars = IsolatedClassLoader.urls(
                    IsolatedClassLoader.jars(disk, libs, JARS),
                    IsolatedClassLoader.jars(disk, libs.resolve("console")));
            loader = new IsolatedClassLoader("tools", jars, List.of(), SchemaClassLoader.ofDistribution());
        }
        return loader;
    }
}
