package io.odradek.benchmarks;

import io.odradek.benchmarks.report.Measure;
import io.odradek.benchmarks.report.Sample;
import io.odradek.benchmarks.report.Samples;
import io.odradek.benchmarks.report.Unit;
import io.odradek.it.cluster.ProcessCluster;
import java.util.Map;

/**
 * One round of one workload for one contender.
 *
 * @param clusters the clusters that this workload keeps running between rounds
 * @param samples collects the measurements
 */
record Trial(Workload workload, Contender contender, int round, WarmClusters clusters, Samples samples) {
    /** Starts a new three-node cluster and waits until it is ready. The caller closes it. */
    ProcessCluster start() {
        return contender.start(3);
    }

    /** Returns a three-node cluster that is warmed up once and keeps running until the last round. */
    ProcessCluster warm(WarmClusters.WarmUp warmUp) throws Exception {
        return warm(Map.of(), warmUp);
    }

    /**
     * @param settings additional node settings
     */
    ProcessCluster warm(Map<String, String> settings, WarmClusters.WarmUp warmUp) throws Exception {
        return clusters.of(contender, settings, warmUp);
    }

    void add(String label, Unit unit, double value) {
        var measure = new Measure(workload.toString(), label, unit);
        samples.add(new Sample(measure, contender.title(), round, value));
    }

    /** Records the milliseconds elapsed since {@code startNanos}. */
    void addSince(String label, long startNanos) {
        add(label, Unit.MS, (System.nanoTime() - startNanos) / 1e6);
    }
}
