package io.odradek.benchmarks;

import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Distribution;
import io.odradek.it.cluster.ProcessCluster;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one cluster per contender running across rounds, so that measurements see JIT-compiled code. The clusters of
 * the other contenders are idle meanwhile.
 */
final class WarmClusters implements AutoCloseable {
    private final Map<Contender, ProcessCluster> started = new EnumMap<>(Contender.class);
    private @Nullable ProcessCluster source;

    /** Creates the topics and applies the same load as the measurement. */
    interface WarmUp {
        void load(ProcessCluster cluster) throws Exception;
    }

    /** Returns the contender's cluster. If the warm-up fails, the next call starts a new one. */
    ProcessCluster of(Contender contender, Map<String, String> settings, WarmUp warmUp) throws Exception {
        ProcessCluster cluster = started.get(contender);
        if (cluster == null) {
            cluster = loaded(contender.start(3, settings), warmUp);
            started.put(contender, cluster);
        }
        return cluster;
    }

    /** Returns the single Apache Kafka node that all contenders mirror from. */
    ProcessCluster source(WarmUp fill) throws Exception {
        if (source == null) {
            var apache = new Distribution(Path.of("benchmarks/apache-kafka"));
            source = loaded(ProcessCluster.start(ClusterSpec.combined("measured-source", 1), apache), fill);
        }
        return source;
    }

    private static ProcessCluster loaded(ProcessCluster cluster, WarmUp warmUp) throws Exception {
        try {
            warmUp.load(cluster);
            return cluster;
        } catch (Exception | Error e) {
            cluster.close();
            throw e;
        }
    }

    @Override
    public void close() {
        if (source != null) {
            source.close();
        }
        started.values().forEach(ProcessCluster::close);
    }
}
