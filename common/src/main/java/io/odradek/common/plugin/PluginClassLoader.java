package io.odradek.common.plugin;

import io.odradek.log.io.NioDisk;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Loads plug-ins, Apache's client library and the adapters between the two. It looks in its own jars first, so a plug-in can
 * bring other versions of the node's libraries. All plug-ins of a process share it, because those of one vendor share static
 * state. Thread-safe.
 */
public final class PluginClassLoader extends URLClassLoader {
    private static final String ADAPTERS = "io.odradek.tools.plugin.";

    /** Always taken from the node: the interfaces that it calls, and its log. */
    private static final List<String> SHARED =
            List.of("io.odradek.wire.", "io.odradek.log.", "io.odradek.common.", "org.slf4j.", "org.apache.logging.");

    private static @Nullable PluginClassLoader instance;

    static {
        registerAsParallelCapable();
    }

    PluginClassLoader(List<Path> classPath, ClassLoader parent) throws IOException {
        super("plugins", urls(classPath), parent);
    }

    /**
     * Creates an adapter. The first call creates the class loader.
     *
     * @param name of a class in {@code io.odradek.tools.plugin} with one public constructor, which takes {@code arguments}
     * @throws IOException with the constructor's message, if it throws
     */
    public static <T> T newAdapter(String name, Class<T> type, Object... arguments) throws IOException {
        try {
            return type.cast(
                    instance().loadClass(ADAPTERS + name).getConstructors()[0].newInstance(arguments));
        } catch (InvocationTargetException e) {
            throw new IOException(e.getTargetException().getMessage(), e.getTargetException());
        } catch (ReflectiveOperationException | LinkageError e) {
            throw new IOException(
                    "plug-ins need odradek-tools and kafka-clients in libs/ of the distribution (%s)".formatted(e), e);
        }
    }

    private static synchronized PluginClassLoader instance() throws IOException {
        if (instance == null) {
            Path libs = Path.of(System.getProperty("odradek.home", "."), "libs").toAbsolutePath();
            instance = new PluginClassLoader(
                    PluginClassPath.of(new NioDisk(), libs, System.getenv("CLASSPATH")),
                    PluginClassLoader.class.getClassLoader());
        }
        return instance;
    }

    private static URL[] urls(List<Path> classPath) throws IOException {
        List<URL> urls = new ArrayList<>();
        for (Path entry : classPath) {
            urls.add(entry.toUri().toURL());
        }
        return urls.toArray(URL[]::new);
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (SHARED.stream().anyMatch(name::startsWith)) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            @Nullable Class<?> loaded = findLoadedClass(name);
            if (loaded != null) {
                return loaded;
            }
            try {
                return getPlatformClassLoader().loadClass(name);
            } catch (ClassNotFoundException notInJdk) {
                try {
                    return findClass(name);
                } catch (ClassNotFoundException notInPlugins) {
                    return getParent().loadClass(name);
                }
            }
        }
    }

    @Override
    public @Nullable URL getResource(String name) {
        @Nullable URL own = findResource(name);
        return own != null ? own : super.getResource(name);
    }

    /** Never mixes the two sources: the node's service providers do not implement the plug-in's copy of an interface. */
    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
        Enumeration<URL> own = findResources(name);
        return own.hasMoreElements() ? own : super.getResources(name);
    }
}
