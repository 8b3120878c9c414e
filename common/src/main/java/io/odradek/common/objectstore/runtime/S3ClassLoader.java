package io.odradek.common.objectstore.runtime;

import io.odradek.common.objectstore.BlockingStore;
import io.odradek.common.objectstore.ObjectStoreConfig;
import io.odradek.common.objectstore.ObjectStoreException;
import io.odradek.common.objectstore.ObjectStoreException.Kind;
import io.odradek.log.io.Disk;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Loads the S3 store and the AWS SDK from {@code libs/s3}. They see only the JDK and Odradek's common classes, so they
 * neither conflict with the node's libraries nor write to its log. Thread-safe.
 */
final class S3ClassLoader extends URLClassLoader {
    private static final String STORE = "io.odradek.log.s3.S3Store";
    private static final Map<Path, S3ClassLoader> LOADERS = new HashMap<>();

    static {
        registerAsParallelCapable();
    }

    private S3ClassLoader(List<URL> jars) {
        super("s3", jars.toArray(URL[]::new), getPlatformClassLoader());
    }

    /** Blocks for seconds on the first call. */
    static BlockingStore newStore(Disk disk, Path libs, ObjectStoreConfig config) {
        try {
            S3ClassLoader loader = of(disk, libs);
            Thread.currentThread().setContextClassLoader(loader);
            return loader.loadClass(STORE)
                    .asSubclass(BlockingStore.class)
                    .getConstructor(ObjectStoreConfig.class)
                    .newInstance(config);
        } catch (InvocationTargetException e) {
            throw ObjectStoreException.of(e.getTargetException());
        } catch (IOException | ReflectiveOperationException | LinkageError e) {
            throw new ObjectStoreException(
                    Kind.MISCONFIGURED,
                    "Failed to load the S3 client, which %s needs, from %s: %s"
                            .formatted(config.location().configKey(), libs, e),
                    e);
        }
    }

    private static synchronized S3ClassLoader of(Disk disk, Path libs) throws IOException {
        S3ClassLoader loader = LOADERS.get(libs);
        if (loader == null) {
            List<URL> jars = new ArrayList<>();
            for (Path file : disk.list(libs)) {
                if (file.toString().endsWith(".jar")) {
                    jars.add(file.toUri().toURL());
                }
            }
            if (jars.isEmpty()) {
                throw new IOException("the directory has no jars");
            }
            loader = new S3ClassLoader(jars);
            LOADERS.put(libs, loader);
        }
        return loader;
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        return name.startsWith("io.odradek.common.") || name.startsWith("io.odradek.log.io.")
                ? S3ClassLoader.class.getClassLoader().loadClass(name)
                : super.loadClass(name, resolve);
    }
}
