package io.odradek.broker.schemas.runtime;

import io.odradek.log.io.NioDisk;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.constant.ClassDesc;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Loads Apache's client library and {@code libs/schemas}. It looks in its own jars first, because the node's class path may
 * have other versions of them. Their code logs through {@link LibraryLoggers}. Thread-safe.
 *
 * <p>The web console uses the same instance: the client library registers its SASL mechanisms for the whole JVM, and they
 * accept callbacks only from their own copy of it.
 */
public final class SchemaClassLoader extends URLClassLoader {
    private static final String LOGGER_FACTORY = "org.slf4j.LoggerFactory";

    /** Always taken from the node. */
    private static final List<String> SHARED = List.of("java.", "io.odradek.common.", "io.odradek.log.", "org.slf4j.");

    private static @Nullable SchemaClassLoader installed;

    static {
        registerAsParallelCapable();
    }

    public SchemaClassLoader(List<URL> classPath) {
        super("schemas", classPath.toArray(URL[]::new), SchemaClassLoader.class.getClassLoader());
    }

    /** The loader for the distribution that this process runs from. */
    public static synchronized SchemaClassLoader ofDistribution() throws IOException {
        if (installed == null) {
            Path libs = Path.of(System.getProperty("odradek.home", "."), "libs").toAbsolutePath();
            List<URL> classPath = new ArrayList<>(jars(libs, "kafka-clients-"));
            classPath.addAll(jars(libs.resolve("schemas"), ""));
            installed = new SchemaClassLoader(classPath);
        }
        return installed;
    }

    private static List<URL> jars(Path directory, String prefix) throws IOException {
        var disk = new NioDisk();
        List<URL> jars = new ArrayList<>();
        for (Path file : disk.isDirectory(directory) ? disk.list(directory) : List.<Path>of()) {
            String name = String.valueOf(file.getFileName());
            if (name.startsWith(prefix) && name.endsWith(".jar")) {
                jars.add(file.toUri().toURL());
            }
        }
        return jars;
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        boolean loggerFactory = name.equals(LOGGER_FACTORY);
        if (!loggerFactory && SHARED.stream().anyMatch(name::startsWith)) {
            return getParent().loadClass(name);
        }
        synchronized (getClassLoadingLock(name)) {
            @Nullable Class<?> loaded = findLoadedClass(name);
            if (loaded != null) {
                return loaded;
            }
            try {
                return loggerFactory ? defineLoggerFactory() : findClass(name);
            } catch (ClassNotFoundException notHere) {
                return getParent().loadClass(name);
            }
        }
    }

    /** An empty subclass, so that calls of SLF4J's static methods resolve to those of {@link LibraryLoggers}. */
    private Class<?> defineLoggerFactory() {
        byte[] code = ClassFile.of()
                .build(
                        ClassDesc.of(LOGGER_FACTORY),
                        type -> type.withFlags(ClassFile.ACC_PUBLIC)
                                .withSuperclass(ClassDesc.of(LibraryLoggers.class.getName())));
        return defineClass(LOGGER_FACTORY, code, 0, code.length);
    }

    @Override
    public @Nullable URL getResource(String name) {
        @Nullable URL own = findResource(name);
        return own != null ? own : super.getResource(name);
    }

    /** Never mixes the two sources: the node's service providers do not implement this loader's copy of an interface. */
    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
        Enumeration<URL> own = findResources(name);
        return own.hasMoreElements() ? own : super.getResources(name);
    }
}
