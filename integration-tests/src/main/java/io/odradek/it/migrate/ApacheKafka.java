package io.odradek.it.migrate;

import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Distribution;
import io.odradek.it.cluster.ProcessCluster;
import java.nio.file.Path;

/** Starts Apache Kafka 4.4.0 as the source cluster of a migration, tuned for a fast startup. Not for benchmarks. */
public final class ApacheKafka {
    /** JVM options for a server that runs for seconds, and spends them on loading and compiling classes. */
    public static final String FAST_START = "-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:+UseCompactObjectHeaders"
            + " -Xms128m -XX:MetaspaceSize=128m -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote";

    private ApacheKafka() {}

    /** The path is relative to the integration-tests directory. */
    public static Distribution distribution() {
        return new Distribution(Path.of("../benchmarks/apache-kafka"));
    }

    /** Combined nodes with small internal topics and an eager log cleaner; the same spec works for Odradek. */
    public static ClusterSpec spec(String name, int nodes) {
        String replicas = Integer.toString(Math.min(nodes, 3));
        return ClusterSpec.combined(name, nodes)
                .with("offsets.topic.replication.factor", replicas)
                .with("offsets.topic.num.partitions", "5")
                .with("transaction.state.log.replication.factor", replicas)
                .with("transaction.state.log.min.isr", "1")
                .with("transaction.state.log.num.partitions", "3")
                .with("group.initial.rebalance.delay.ms", "0")
                .with("log.cleaner.backoff.ms", "500")
                .with("log.cleaner.dedupe.buffer.size", "4194304");
    }

    /** Only for Apache Kafka: with this environment, Odradek's nodes could not reuse the JVMs of other tests. */
    public static ClusterSpec withFastStart(ClusterSpec spec) {
        return spec.withEnvironment("KAFKA_HEAP_OPTS", "-Xmx768m")
                .withEnvironment("KAFKA_JVM_PERFORMANCE_OPTS", FAST_START);
    }

    public static ProcessCluster start(String name, int nodes) {
        return start(spec(name, nodes));
    }

    public static ProcessCluster start(ClusterSpec spec) {
        return ProcessCluster.start(withFastStart(spec), distribution());
    }
}
