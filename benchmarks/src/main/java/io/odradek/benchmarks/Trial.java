package io.odradek.benchmarks;

import io.odradek.benchmarks.load.DeviceWrites;
import io.odradek.benchmarks.report.Sample;
import io.odradek.benchmarks.report.Samples;
import io.odradek.benchmarks.report.Unit;
import io.odradek.it.cluster.ProcessCluster;
import java.util.List;
import java.util.Map;

/**
 * One round of one workload for one contender.
 *
 * @param clusters the clusters that keep running between rounds
 * @param samples collects the measurements, and discards those of a trial that fails
 */
record Trial(Workload workload, Contender contender, int round, WarmClusters clusters, Samples samples) {
    /** Starts a new three-node cluster and waits until it is ready. The caller closes it. */
    ProcessCluster start() {
        return contender.start(3);
    }

    /** Like {@link #start}, for a cluster whose data is too large to be left on the disk. */
    DisposableCluster startDisposable() {
        return new DisposableCluster(start(), this::note);
    }

    /** Returns a three-node cluster that is warmed up once and keeps running until the last round. */
    ProcessCluster warm(WarmClusters.WarmUp warmUp) throws Exception {
        return warm(Map.of(), warmUp);
    }

    /**
     * @param settings additional node settings
     */
    ProcessCluster warm(Map<String, String> settings, WarmClusters.WarmUp warmUp) throws Exception {
        return clusters.of(contender, "", settings, warmUp);
    }

    /** Repeats the loads until the cluster's CPU time per record stops falling. */
    void untilSteady(ProcessCluster cluster, List<WarmUpRule.Load> loads) throws Exception {
        clusters.rule().apply(cluster, loads, this::note);
    }

    void add(String label, Unit unit, double value) {
        samples.add(new Sample(workload.measure(label, unit), contender.title(), round, value));
    }

    /** @param storedBytes those of all replicas */
    void add(String label, DeviceWrites written, double storedBytes) {
        add(label, Unit.DEVICE_BYTES, written.bytes() / storedBytes);
        add(label, Unit.DEVICE_WRITES, written.writes() / (storedBytes / 1e6));
    }

    /** Records the milliseconds elapsed since {@code startNanos}. */
    void addSince(String label, long startNanos) {
        add(label, Unit.MS, (System.nanoTime() - startNanos) / 1e6);
    }

    /** Adds a caveat to the report. */
    void note(String text) {
        samples.note(contender.title() + ": " + text);
    }
}
