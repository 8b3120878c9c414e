package io.odradek.benchmarks;

import io.odradek.benchmarks.load.DeviceWrites;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.ProcessCluster;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Keeps clusters running across rounds and workloads, so that measurements see JIT-compiled code. The clusters of the
 * other contenders are idle meanwhile.
 */
final class WarmClusters implements AutoCloseable {
    /** Without the delay, every warm-up and trial with consumer groups would first wait for 3 s. */
    private static final Map<String, String> SHARED_SETTINGS = Map.of("group.initial.rebalance.delay.ms", "0");

    private final Map<String, DisposableCluster> started = new HashMap<>();
    private final Map<String, Throwable> failed = new HashMap<>();
    private final WarmUpRule rule;
    private final Function<Contender, List<SteadyBenchmark>> sharing;
    private final Consumer<String> notes;

    /** Creates the topics and applies the same load as the measurement. */
    interface WarmUp {
        void load(ProcessCluster cluster) throws Exception;
    }

    /**
     * @param sharing the benchmarks that will run on a contender's shared cluster
     * @param notes receives the problems that the nodes logged
     */
    WarmClusters(WarmUpRule rule, Function<Contender, List<SteadyBenchmark>> sharing, Consumer<String> notes) {
        this.rule = rule;
        this.sharing = sharing;
        this.notes = notes;
    }

    WarmUpRule rule() {
        return rule;
    }

    /** Returns the contender's cluster for all steady benchmarks, warmed up with the loads of all of them. */
    ProcessCluster shared(Contender contender, Consumer<String> warmUpNotes) throws Exception {
        return of(contender, "", SHARED_SETTINGS, cluster -> {
            var loads = new ArrayList<WarmUpRule.Load>();
            for (SteadyBenchmark benchmark : sharing.apply(contender)) {
                loads.addAll(benchmark.prepare(cluster));
            }
            rule.apply(cluster, loads, warmUpNotes);
        });
    }

    /**
     * @param variant distinguishes several clusters of one contender
     */
    ProcessCluster of(Contender contender, String variant, Map<String, String> settings, WarmUp warmUp)
            throws Exception {
        return cluster(contender + variant, () -> contender.start(variant, 3, settings), warmUp);
    }

    /** Returns the single Apache Kafka node that all contenders mirror from. */
    ProcessCluster source(WarmUp fill) throws Exception {
        var spec = ClusterSpec.combined("measured-source", 1);
        return cluster("source", () -> ProcessCluster.start(spec, Contender.APACHE.distribution()), fill);
    }

    /** A failed warm-up is not repeated, because it takes minutes. */
    private ProcessCluster cluster(String name, Supplier<ProcessCluster> start, WarmUp warmUp) throws Exception {
        Throwable failure = failed.get(name);
        if (failure != null) {
            throw new IllegalStateException("Failed to warm up the cluster: " + failure, failure);
        }
        DisposableCluster warm = started.get(name);
        if (warm == null) {
            warm = new DisposableCluster(start.get(), note -> notes.accept(name + ": " + note));
            try {
                warmUp.load(warm.cluster());
            } catch (Exception | Error e) {
                failed.put(name, e);
                warm.close();
                throw e;
            }
            started.put(name, warm);
        }
        // Otherwise one contender's fsyncs would wait for what the previous one left in the page cache.
        DeviceWrites.writeBack(warm.cluster());
        return warm.cluster();
    }

    @Override
    public void close() {
        started.values().forEach(DisposableCluster::close);
    }
}
