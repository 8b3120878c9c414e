package io.odradek.benchmarks;

import io.odradek.it.cluster.ProcessCluster;
import java.util.List;

/** A benchmark that leaves its cluster healthy and idle, and so shares one warm cluster with the others of its kind. */
interface SteadyBenchmark extends Benchmark {
    /** Creates the topics, and returns the loads that warm up what this benchmark measures. */
    List<WarmUpRule.Load> prepare(ProcessCluster cluster) throws Exception;

    void measure(Trial trial, ProcessCluster cluster) throws Exception;

    @Override
    default void run(Trial trial) throws Exception {
        measure(trial, trial.clusters().shared(trial.contender(), trial::note));
    }
}
