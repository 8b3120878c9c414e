package io.odradek.broker.app;

import io.odradek.broker.config.BrokerConfig;
import io.odradek.controller.image.config.ConfigKey;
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
 * Loads the tools that run inside a node, the console and the balancer, when they are first needed. They are clients like any
 * other, on Apache's client library, which so stays off the node's class path. Thread-safe.
 */
final class HostedTools {
    private static final List<String> JARS = List.of("odradek-tools-", "kafka-clients-", "picocli-");

    private final Disk disk;
    private @Nullable ClassLoader loader;

    HostedTools(Disk disk) {
        this.disk = disk;
    }

    /**
     * @param name of a class below {@code io.odradek.tools} whose constructor takes the two maps
     * @throws IOException when it is not there, or refuses its settings
     */
    <T> T create(String name, Class<T> type, Map<String, String> client, Map<String, String> options) throws IOException {
        try {
            // Apache's clients look for their parts there, and so do the threads that they start.
            Thread.currentThread().setContextClassLoader(loader());
            return loader().loadClass(ToolsClassLoader.TOOLS + name)
                    .asSubclass(type)
                    .getConstructor(Map.class, Map.class)
                    .newInstance(client, options);
        } catch (InvocationTargetException e) {
            throw new IOException(e.getTargetException().getMessage(), e);
        } catch (ReflectiveOperationException | LinkageError e) {
            throw new IOException("libs/ of the distribution is not whole (%s): unpack it anew.".formatted(e), e);
        }
    }

    /** The operator's client settings, from the file that this key names. */
    static Map<String, String> clientOverrides(BrokerConfig config, ConfigKey<String> file) throws StartupException {
        return config.get(file).isEmpty() ? Map.of() : ServerArguments.read(Path.of(config.get(file)));
    }

    /** Ends what {@link #create} made, if it did. */
    static void close(@Nullable Object tool) {
        if (tool instanceof AutoCloseable closeable) {
            try {
                closeable.close();
            } catch (Exception e) {
                LoggerFactory.getLogger(HostedTools.class).debug("{} did not end in order.", tool.getClass(), e);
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

    /** Never takes the tools from the node, which has their jar without what it needs where it reads a brought log configuration. */
    private static final class ToolsClassLoader extends URLClassLoader {
        static final String TOOLS = "io.odradek.tools.";

        ToolsClassLoader(List<URL> jars) {
            super("tools", jars.toArray(URL[]::new), HostedTools.class.getClassLoader());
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
