package io.odradek.tools.restore;

import io.odradek.common.objectstore.ObjectStore;
import io.odradek.common.objectstore.runtime.ObjectStores;
import io.odradek.common.objectstore.runtime.RetryingStore;
import io.odradek.common.text.ConfigProviders;
import io.odradek.tools.cli.CommandException;
import io.odradek.tools.cli.PropertyArguments;
import io.odradek.tools.cli.StorageSettings;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;

/** A node on this machine, as its {@code server.properties} describes it. */
record TargetNode(Path config, StorageSettings storage, Map<String, String> properties) {

    static TargetNode of(Path config) {
        StorageSettings storage = StorageSettings.load(config);
        Properties loaded = PropertyArguments.load(config);
        try {
            ConfigProviders.resolve(loaded);
        } catch (IOException e) {
            throw new CommandException("%s: %s".formatted(config, e.getMessage()), e);
        }
        Map<String, String> properties = new TreeMap<>();
        loaded.stringPropertyNames().forEach(key -> properties.put(key, loaded.getProperty(key)));
        return new TargetNode(config, storage, properties);
    }

    int id() {
        return storage.nodeId();
    }

    String get(String key) {
        return properties.getOrDefault(key, "").strip();
    }

    boolean hasStore() {
        return get("remote.log.storage.system.enable").equalsIgnoreCase("true");
    }

    /** The ids in {@code controller.quorum.voters}. */
    List<Integer> staticVoters() {
        return Arrays.stream(get("controller.quorum.voters").split(","))
                .map(String::strip)
                .filter(voter -> voter.matches("\\d{1,9}@.*"))
                .map(voter -> Integer.valueOf(voter.substring(0, voter.indexOf('@'))))
                .toList();
    }

    /** Omits the properties, which hold secrets. */
    @Override
    public String toString() {
        return config.toString();
    }

    /** @param out is told when requests are retried */
    ObjectStore openStore(PrintWriter out) {
        return new RetryingStore(ObjectStores.open(properties), BackupCatalog::markerFor, line -> {
            out.println(line);
            out.flush();
        });
    }
}
