package io.odradek.broker.app.startup;

import io.odradek.common.objectstore.ObjectStore;
import io.odradek.common.objectstore.ObjectStoreConfig;
import io.odradek.common.objectstore.ObjectStoreException;
import io.odradek.common.objectstore.StoreLocation;
import io.odradek.common.objectstore.StoreProperties;
import io.odradek.common.objectstore.runtime.ObjectStores;
import io.odradek.config.node.BrokerConfig;
import io.odradek.config.node.NodeTopology;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens a broker's object store. That only validates its settings, so a store that is down never delays the start. */
public final class ObjectStoreSetup {
    private static final Logger LOG = LoggerFactory.getLogger(ObjectStoreSetup.class);

    private ObjectStoreSetup() {}

    /** Returns null unless this node is a broker with tiered storage. */
    public static @Nullable ObjectStore open(BrokerConfig config, NodeTopology plan) throws StartupException {
        if (!plan.broker() || !StoreProperties.isTieredStorageEnabled(config.originals())) {
            return null;
        }
        ObjectStoreConfig store;
        try {
            store = new ObjectStoreConfig(config.originals());
        } catch (ObjectStoreException e) {
            throw new StartupException(String.valueOf(e.getMessage()), e);
        }
        if (store.location() instanceof StoreLocation.Directory directory) {
            check(directory, plan);
        }
        LOG.info("Tiered storage uses the object store {}.", store.location());
        // Not the node's Disk: the store's files belong to the whole cluster.
        return ObjectStores.open(store);
    }

    private static void check(StoreLocation.Directory directory, NodeTopology plan) throws StartupException {
        if (plan.logDirs().contains(directory.root())) {
            throw new StartupException("%s names the log directory %s: give the object store a directory of its own."
                    .formatted(directory.configKey(), directory));
        }
        if (directory.isDefault()) {
            LOG.warn(
                    "No object store is configured, so tiered records stay on this node's disk. For a backup, or for a"
                            + " cluster with several brokers, set {} to a bucket or a shared directory.",
                    directory.configKey());
        }
    }
}
