package io.odradek.benchmarks;

import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Distribution;
import io.odradek.it.cluster.ProcessCluster;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A cluster for each contender that stays up from round to round, so that what is measured are
 * nodes whose code is compiled. Those whose turn it is not are at rest.
 */
final class WarmClusters implements AutoCloseable {
    private final Map<Contender, ProcessCluster> started = new EnumMap<>(Contender.class);
    private @Nullable ProcessCluster source;

    /** Makes the topics and loads the nodes as they will be when measured. */
    interface WarmUp {
        void load(ProcessCluster cluster) throws Exception;
    }

    /** Begins anew with the next call where warming up failed. */
    ProcessCluster of(Contender contender, Map<String, String> settings, WarmUp warmUp) throws Exception {
        ProcessCluster cluster = started.get(contender);
        if (cluster == null) {
            cluster = loaded(contender.start(3, settings), warmUp);
            started.put(contender, cluster);
        }
        return cluster;
    }

    /** One node of Apache Kafka for all contenders to copy from. */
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
