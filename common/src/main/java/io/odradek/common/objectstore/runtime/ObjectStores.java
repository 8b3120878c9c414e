package io.odradek.common.objectstore.runtime;

import io.odradek.common.objectstore.BlockingStore;
import io.odradek.common.objectstore.ObjectStore;
import io.odradek.common.objectstore.ObjectStoreConfig;
import io.odradek.common.objectstore.ObjectStoreException;
import io.odradek.common.objectstore.StoreLocation;
import io.odradek.log.io.Disk;
import io.odradek.log.io.NioDisk;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Supplier;

/** Opens the configured object store. No thread is started, and no file or class of the store is read, until its first request. */
public final class ObjectStores {
    private ObjectStores() {}

    /**
     * Opens the store that a node with these properties uses, whether or not they enable tiered storage.
     *
     * @param properties with the references to config providers resolved
     * @throws ObjectStoreException if a setting is invalid or cannot be enforced; the message names its key
     */
    public static ObjectStore open(Map<String, String> properties) {
        return open(new ObjectStoreConfig(properties), new NioDisk());
    }

    public static ObjectStore open(ObjectStoreConfig config, Disk disk) {
        return open(config, disk, Path.of(System.getProperty("odradek.home", ".")));
    }

    /** @param home the distribution, whose {@code libs/s3} has the S3 client */
    public static ObjectStore open(ObjectStoreConfig config, Disk disk, Path home) {
        return open(config, () -> switch (config.location()) {
            case StoreLocation.Directory directory -> new DirectoryStore(disk, directory, System::currentTimeMillis);
            case StoreLocation.S3 _ ->
                S3ClassLoader.newStore(disk, home.resolve("libs/s3").toAbsolutePath(), config);
        });
    }

    /** @param backend called on a thread of the store, again after a failure */
    public static ObjectStore open(ObjectStoreConfig config, Supplier<BlockingStore> backend) {
        return new ThreadedObjectStore(config, backend);
    }
}
