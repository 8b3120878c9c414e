package io.odradek.benchmarks;

import io.odradek.config.NetKeys;
import io.odradek.config.ReplicationKeys;
import io.odradek.config.key.ConfigKey;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Distribution;
import io.odradek.it.cluster.ProcessCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * A server under test. It runs with its defaults, except for the flush policy, the retention check interval, final
 * deletions, and Apache Kafka's socket settings, which are set to Odradek's defaults.
 */
enum Contender {
    /** Leaves flushing to the page cache. */
    APACHE("apache", "Apache Kafka 4.4.0", Map.of()),
    /** Has the durability of Odradek's default: every replica fsyncs a batch before it is acknowledged. */
    APACHE_FSYNC("apache-fsync", "Apache Kafka 4.4.0, flush.messages=1", Map.of("log.flush.interval.messages", "1")),
    PAGE_CACHE("page-cache", "Odradek, page-cache", Map.of("log.flush.policy", "page-cache")),
    /** Odradek's default configuration. */
    SYNC("sync", "Odradek, sync", Map.of());

    /** The socket settings whose defaults may differ between the servers. */
    private static final List<ConfigKey<Integer>> SOCKET_KEYS =
            List.of(NetKeys.SEND_BUFFER, NetKeys.RECEIVE_BUFFER, NetKeys.BACKLOG, ReplicationKeys.RECEIVE_BUFFER);

    private final String key;
    private final String title;

    @SuppressWarnings("ImmutableEnumChecker") // Map.of is immutable.
    private final Map<String, String> flushSettings;

    /**
     * @param key the name on the command line
     * @param title the name in the table
     */
    Contender(String key, String title, Map<String, String> flushSettings) {
        this.key = key;
        this.title = title;
        this.flushSettings = flushSettings;
    }

    String title() {
        return title;
    }

    boolean isApache() {
        return this == APACHE || this == APACHE_FSYNC;
    }

    Distribution distribution() {
        return new Distribution(Path.of(isApache() ? "benchmarks/apache-kafka" : "deploy/target/odradek"));
    }

    /** Starts a cluster of combined broker and controller nodes, and waits until all are ready. */
    ProcessCluster start(int nodes) {
        return start(nodes, Map.of());
    }

    /**
     * @param settings additional node settings
     */
    ProcessCluster start(int nodes, Map<String, String> settings) {
        return start("", nodes, settings);
    }

    /**
     * @param suffix distinguishes the directories of a contender's clusters that run at the same time
     */
    ProcessCluster start(String suffix, int nodes, Map<String, String> settings) {
        return ProcessCluster.start(with(spec(suffix, nodes), settings), distribution());
    }

    /** Formats the storage of such a cluster without starting it. */
    ProcessCluster formatted(int nodes) {
        return ProcessCluster.formatted(spec(nodes), distribution());
    }

    /** All clusters of a contender share one name and so one directory: each deletes the data of the previous one. */
    ClusterSpec spec(int nodes) {
        return spec("", nodes);
    }

    private ClusterSpec spec(String suffix, int nodes) {
        var spec = ClusterSpec.combined("measured-" + key + suffix, nodes)
                // The throughput benchmark relies on prompt retention to fit on the disk.
                .with("log.retention.check.interval.ms", "10000")
                // The tiered benchmark's S3 clients have static keys, and must not look for a cloud's.
                .withEnvironment("AWS_EC2_METADATA_DISABLED", "true");
        if (isApache()) {
            for (ConfigKey<Integer> socketKey : SOCKET_KEYS) {
                spec = spec.with(socketKey.name(), socketKey.byDefault().toString());
            }
        } else {
            // Workloads delete their topics to free the disk.
            spec = spec.with("deleted.topic.retention.ms", "0");
        }
        return with(spec, flushSettings);
    }

    private static ClusterSpec with(ClusterSpec base, Map<String, String> settings) {
        ClusterSpec spec = base;
        for (var setting : settings.entrySet()) {
            spec = spec.with(setting.getKey(), setting.getValue());
        }
        return spec;
    }

    /** Returns the name used on the command line. */
    @Override
    public String toString() {
        return key;
    }
}
