package io.odradek.it.config;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.internals.BrokerSecurityConfigs;

/** Apache Kafka's key definitions, read from its server jars. {@link ConfigDef} comes from the test's own client library. */
@SuppressWarnings("unchecked") // Reflection returns raw types.
final class ApacheDefinitions implements AutoCloseable {
    private static final String DYNAMIC = "server.config.DynamicConfig$Broker";
    private static final String GROUP = "coordinator.group.GroupConfig";

    private final URLClassLoader loader;

    ApacheDefinitions(Path libs) throws IOException {
        List<URL> urls = new ArrayList<>();
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(libs, "*.jar")) {
            for (Path jar : jars) {
                urls.add(jar.toUri().toURL());
            }
        }
        loader = new URLClassLoader(urls.toArray(URL[]::new), getClass().getClassLoader());
    }

    /** The keys of {@code server.properties}, and those that can only be set dynamically. */
    Map<String, ConfigDef.ConfigKey> node() throws ReflectiveOperationException {
        var keys = new TreeMap<>((Map<String, ConfigDef.ConfigKey>) call(DYNAMIC, "configKeys"));
        keys.putAll(((ConfigDef) field("server.config.AbstractKafkaConfig", "CONFIG_DEF")).configKeys());
        return keys;
    }

    /** The keys that Apache Kafka itself classifies as security keys. */
    Set<String> security() throws ReflectiveOperationException {
        var keys = new TreeSet<>(BrokerSecurityConfigs.CONFIG_DEF.names());
        keys.addAll(((ConfigDef) field("server.config.DelegationTokenManagerConfigs", "CONFIG_DEF")).names());
        return keys;
    }

    /** {@code per-broker} or {@code cluster-wide}, for each dynamic key. */
    Map<String, String> updateModes() throws ReflectiveOperationException {
        var modes = new TreeMap<>(
                (Map<String, String>) call("server.config.DynamicBrokerConfig", "dynamicConfigUpdateModes"));
        ((Set<String>) call(DYNAMIC, "names")).forEach(name -> modes.putIfAbsent(name, "cluster-wide"));
        return modes;
    }

    Map<String, ConfigDef.ConfigKey> topic() throws ReflectiveOperationException {
        return (Map<String, ConfigDef.ConfigKey>) call("storage.internals.log.LogConfig", "configKeys");
    }

    Map<String, ConfigDef.ConfigKey> group() throws ReflectiveOperationException {
        return ((ConfigDef) field(GROUP, "CONFIG_DEF")).configKeys();
    }

    Map<String, ConfigDef.ConfigKey> clientMetrics() throws ReflectiveOperationException {
        return ((ConfigDef) call("server.metrics.ClientMetricsConfigs", "configDef")).configKeys();
    }

    /** The broker key that is the default of each topic or group key. */
    Map<String, String> synonyms() throws ReflectiveOperationException {
        var synonyms = new TreeMap<>(
                (Map<String, String>) field("server.config.ServerTopicConfigSynonyms", "TOPIC_CONFIG_SYNONYMS"));
        ((Map<String, Optional<String>>) field(GROUP, "ALL_GROUP_CONFIG_SYNONYMS"))
                .forEach((name, broker) -> broker.ifPresent(key -> synonyms.put(name, key)));
        return synonyms;
    }

    private Object call(String type, String method) throws ReflectiveOperationException {
        return loader.loadClass("org.apache.kafka." + type).getMethod(method).invoke(null);
    }

    private Object field(String type, String name) throws ReflectiveOperationException {
        return loader.loadClass("org.apache.kafka." + type).getField(name).get(null);
    }

    @Override
    public void close() throws IOException {
        loader.close();
    }
}
