package io.odradek.common.objectstore.runtime;

import io.odradek.common.objectstore.BlockingStore;
import io.odradek.common.objectstore.ObjectStore;
import io.odradek.common.objectstore.ObjectStoreConfig;
import io.odradek.common.objectstore.ObjectStoreException;
import io.odradek.common.objectstore.StoreLocation;
import io.odradek.common.plugin.IsolatedClassLoader;
import io.odradek.log.io.DataDirectories;
import io.odradek.log.io.Disk;
import io.odradek.log.io.NioDisk;
import io.odradek.log.io.PosixFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;

/** Opens the configured object store. No thread is started, and no file or class of the store is read, until its first request. */
public final class ObjectStores {
    private static final Map<Path, IsolatedClassLoader> LOADERS = new HashMap<>();

    private ObjectStores() {}

    /**
     * Opens the store that a node with these properties uses, whether or not they enable tiered storage.
     *
     * @param properties with the references to config providers resolved
     * @throws ObjectStoreException if a setting is invalid or cannot be enforced; the message names its key
     */
    public static ObjectStore open(Map<String, String> properties) {
        return open(new ObjectStoreConfig(properties));
    }

    /** A directory's group can use its objects, because table workers and query engines may run as other users. */
    public static ObjectStore open(ObjectStoreConfig config) {
        Disk disk = new NioDisk(PosixFiles.Access.GROUP);
        if (!(config.location() instanceof StoreLocation.Directory directory)) {
            return open(config, disk);
        }
        return open(config, () -> {
            DataDirectories.closeToOthers(disk, directory.root());
            return new DirectoryStore(disk, directory, System::currentTimeMillis);
        });
    }

    public static ObjectStore open(ObjectStoreConfig config, Disk disk) {
        return open(config, disk, Path.of(System.getProperty("odradek.home", ".")));
    }

    /** @param home the distribution, whose {@code libs/s3} and {@code libs/azure} have the clients */
    public static ObjectStore open(ObjectStoreConfig config, Disk disk, Path home) {
        return open(config, () -> switch (config.location()) {
            case StoreLocation.Directory directory -> new DirectoryStore(disk, directory, System::currentTimeMillis);
            case StoreLocation.S3 _ -> newDriver("S3", disk, home, config);
            case StoreLocation.Azure _ -> newDriver("Azure", disk, home, config);
        });
    }

    /** @param backend called on a thread of the store, again after a failure */
    public static ObjectStore open(ObjectStoreConfig config, Supplier<BlockingStore> backend) {
        return new ThreadedObjectStore(config, backend);
    }

    /** Blocks for seconds on the first call. */
    private static BlockingStore newDriver(String name, Disk disk, Path home, ObjectStoreConfig config) {
        String module = name.toLowerCase(Locale.ROOT);
        Path libs = home.resolve("libs").resolve(module).toAbsolutePath();
        try {
            IsolatedClassLoader loader = loader(module, disk, libs);
            Thread.currentThread().setContextClassLoader(loader);
            return loader.create("io.odradek.log.%s.%sStore".formatted(module, name), BlockingStore.class, config);
        } catch (IOException e) {
            throw e.getCause() != null
                    ? ObjectStoreException.of(e.getCause())
                    : new ObjectStoreException(
                            ObjectStoreException.Kind.MISCONFIGURED,
                            "Failed to load the %s client, which %s needs, from %s: %s"
                                    .formatted(name, config.location().configKey(), libs, e.getMessage()),
                            e);
        }
    }

    /** A vendor's SDK sees nothing of the node's libraries, and so does not write to its log. */
    private static synchronized IsolatedClassLoader loader(String name, Disk disk, Path libs) throws IOException {
        IsolatedClassLoader loader = LOADERS.get(libs);
        if (loader == null) {
            List<Path> jars = IsolatedClassLoader.jars(disk, libs);
            if (jars.isEmpty()) {
                throw new IOException("the directory has no jars");
            }
            loader = new IsolatedClassLoader(
                    name,
                    IsolatedClassLoader.urls(jars, List.of()),
                    List.of("io.odradek.common.", "io.odradek.log.io."),
                    ClassLoader.getPlatformClassLoader());
            LOADERS.put(libs, loader);
        }
        return loader;
    }
}
