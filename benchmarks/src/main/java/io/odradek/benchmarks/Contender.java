package io.odradek.benchmarks;

import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Distribution;
import io.odradek.it.cluster.ProcessCluster;
import java.nio.file.Path;
import java.util.Map;

/** A server under test. It runs with its defaults, except for the flush policy and the retention check interval. */
enum Contender {
    /** Leaves flushing to the page cache. */
    APACHE("apache", "Apache Kafka 4.4.0", "benchmarks/apache-kafka", ""),
    PAGE_CACHE("page-cache", "Odradek, page-cache", "deploy/target/odradek", "page-cache"),
    SYNC("sync", "Odradek, sync", "deploy/target/odradek", "sync");

    private final String key;
    private final String title;
    private final String home;
    private final String flushPolicy;

    /**
     * @param key the name on the command line
     * @param title the name in the table
     * @param home the distribution's directory, relative to the repository root
     * @param flushPolicy {@code log.flush.policy}; empty if the server has no such setting
     */
    Contender(String key, String title, String home, String flushPolicy) {
        this.key = key;
        this.title = title;
        this.home = home;
        this.flushPolicy = flushPolicy;
    }

    String title() {
        return title;
    }

    /** Starts a cluster of combined broker and controller nodes, and waits until all are ready. */
    ProcessCluster start(int nodes) {
        return start(nodes, Map.of());
    }

    /**
     * @param settings additional node settings
     */
    ProcessCluster start(int nodes, Map<String, String> settings) {
        ClusterSpec spec = spec(nodes);
        for (var setting : settings.entrySet()) {
            spec = spec.with(setting.getKey(), setting.getValue());
        }
        return ProcessCluster.start(spec, new Distribution(Path.of(home)));
    }

    /** Formats the storage of such a cluster without starting it. */
    ProcessCluster formatted(int nodes) {
        return ProcessCluster.formatted(spec(nodes), new Distribution(Path.of(home)));
    }

    /** All clusters of a contender share one name and so one directory: each deletes the data of the previous one. */
    private ClusterSpec spec(int nodes) {
        var spec = ClusterSpec.combined("measured-" + key, nodes)
                // The throughput benchmark relies on prompt retention to fit on the disk.
                .with("log.retention.check.interval.ms", "10000")
                // The tiered benchmark's S3 clients have static keys, and must not look for a cloud's.
                .withEnvironment("AWS_EC2_METADATA_DISABLED", "true");
        return flushPolicy.isEmpty() ? spec : spec.with("log.flush.policy", flushPolicy);
    }

    /** Returns the name used on the command line. */
    @Override
    public String toString() {
        return key;
    }
}
