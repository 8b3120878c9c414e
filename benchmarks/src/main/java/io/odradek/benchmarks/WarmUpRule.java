package io.odradek.benchmarks;

import io.odradek.benchmarks.load.CompilerTime;
import io.odradek.benchmarks.load.CpuTime;
import io.odradek.benchmarks.report.WarmUpPoint;
import io.odradek.it.cluster.ProcessCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.function.Consumer;

/**
 * Warms a cluster up until its CPU time per record stops falling. The same rule applies to every contender. The loads
 * run in turn, in cycles, and a cycle's cost is the geometric mean of their costs.
 *
 * @param limit no cycle begins after this time
 * @param curve receives each cycle's result
 */
record WarmUpRule(Duration limit, Consumer<WarmUpPoint> curve) {
    /** Apache Kafka gets cheaper for minutes, by a few percent per cycle, which a comparison of single cycles would miss. */
    private static final int COMPARED_CYCLES = 4;

    /** The last cycles must cost at least this fraction of those before them. */
    private static final double STEADY = 0.95;

    /** Noise can hide a fall, so the JIT compilers must also take less than this share of the nodes' CPU time. */
    private static final double MAX_COMPILER_SHARE = 0.1;

    private static final int CYCLE_SECONDS = 6;

    /** A load that resembles a measured one. */
    interface Load {
        /** Runs for about this long, and returns the nodes' CPU seconds per record. */
        double cpuPerRecord(int seconds) throws Exception;
    }

    /** Returns a load that is a fixed amount of work. */
    static Load ofRecords(ProcessCluster cluster, long records, Callable<?> work) {
        return _ -> {
            CpuTime before = CpuTime.of(cluster);
            var _ = work.call();
            return CpuTime.of(cluster).since(before).sum() / records;
        };
    }

    /**
     * @param notes is told if the limit ends the warm-up
     */
    void apply(ProcessCluster cluster, List<Load> loads, Consumer<String> notes) throws Exception {
        long start = System.nanoTime();
        var costs = new ArrayList<Double>();
        while (true) {
            CpuTime cpu = CpuTime.of(cluster);
            CompilerTime compilers = CompilerTime.of(cluster);
            costs.add(cycle(loads));
            double compilerShare = CompilerTime.of(cluster).secondsSince(compilers)
                    / CpuTime.of(cluster).since(cpu).sum();
            Duration elapsed = Duration.ofNanos(System.nanoTime() - start);
            curve.accept(new WarmUpPoint(cluster.name(), elapsed.toSeconds(), costs.getLast() * 1e6, compilerShare));
            String state = String.format(
                    Locale.ROOT,
                    "%d s, at %.1f CPU s per million records, with %.0f %% of the CPU time in JIT compilers",
                    elapsed.toSeconds(),
                    costs.getLast() * 1e6,
                    compilerShare * 100);
            System.err.println("  warm-up: " + state);
            if (hasStoppedFalling(costs) && compilerShare < MAX_COMPILER_SHARE) {
                return;
            }
            if (elapsed.compareTo(limit) >= 0) {
                notes.accept("the warm-up reached its limit before CPU time per record was steady: after " + state);
                return;
            }
        }
    }

    private static double cycle(List<Load> loads) throws Exception {
        double sum = 0;
        for (Load load : loads) {
            sum += Math.log(load.cpuPerRecord(Math.max(1, CYCLE_SECONDS / loads.size())));
        }
        return Math.exp(sum / loads.size());
    }

    private static boolean hasStoppedFalling(List<Double> costs) {
        int n = costs.size();
        return n >= 2 * COMPARED_CYCLES && sumBefore(costs, n) >= STEADY * sumBefore(costs, n - COMPARED_CYCLES);
    }

    private static double sumBefore(List<Double> costs, int end) {
        return costs.subList(end - COMPARED_CYCLES, end).stream()
                .mapToDouble(Double::doubleValue)
                .sum();
    }
}
