package io.odradek.benchmarks;

import io.odradek.benchmarks.report.Measure;
import io.odradek.benchmarks.report.Sample;
import io.odradek.benchmarks.report.Samples;
import io.odradek.benchmarks.report.Unit;
import io.odradek.it.cluster.ProcessCluster;
import java.util.Map;

/**
 * One contender's turn at one workload.
 *
 * @param clusters what this workload keeps from round to round
 * @param samples where measurements go
 */
record Trial(Workload workload, Contender contender, int round, WarmClusters clusters, Samples samples) {
    /** Three nodes that are whole, and new; the caller closes them. */
    ProcessCluster start() {
        return contender.start(3);
    }

    /** Three nodes that were loaded once and stay up until the last round. */
    ProcessCluster warm(WarmClusters.WarmUp warmUp) throws Exception {
        return warm(Map.of(), warmUp);
    }

    /**
     * @param settings more of the nodes'
     */
    ProcessCluster warm(Map<String, String> settings, WarmClusters.WarmUp warmUp) throws Exception {
        return clusters.of(contender, settings, warmUp);
    }

    void add(String label, Unit unit, double value) {
        var measure = new Measure(workload.toString(), label, unit);
        samples.add(new Sample(measure, contender.title(), round, value));
    }

    /** Milliseconds since {@code startNanos}. */
    void addSince(String label, long startNanos) {
        add(label, Unit.MS, (System.nanoTime() - startNanos) / 1e6);
    }
}
