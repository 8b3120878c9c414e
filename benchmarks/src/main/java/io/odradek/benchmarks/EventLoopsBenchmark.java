package io.odradek.benchmarks;

import io.odradek.benchmarks.ManyProducersBenchmark.Load;
import io.odradek.benchmarks.report.Unit;
import io.odradek.it.cluster.ProcessCluster;
import java.util.List;
import java.util.Map;

/**
 * Measures what hand-offs between Odradek's event loops cost, with the loads of {@link ManyProducersBenchmark}, in which
 * every connection uses the partitions of all loops. Each number of loops has its own warm cluster.
 *
 * @param loops the values of {@code num.network.threads}, in ascending order
 */
record EventLoopsBenchmark(List<Integer> loops, int seconds) implements Benchmark {
    static String cpu(Load load, int count) {
        return name(load, count) + ": all nodes";
    }

    private static String name(Load load, int count) {
        return "%d loop%s, %s".formatted(count, count == 1 ? "" : "s", load.name());
    }

    @Override
    public void run(Trial trial) throws Exception {
        for (int count : loops) {
            var _ = cluster(trial, count);
        }
        for (Load load : ManyProducersBenchmark.LOADS) {
            double base = 0;
            for (int count : loops) {
                var report = load.fleet().run(cluster(trial, count), seconds);
                trial.add(name(load, count), Unit.RECORDS_PER_SECOND, report.perSecond());
                trial.add(cpu(load, count), Unit.CPU_SECONDS_PER_MILLION, report.cpuPerRecord() * 1e6);
                if (count == loops.getFirst()) {
                    base = report.cpuPerRecord();
                } else {
                    trial.add(
                            name(load, count) + ": CPU per record relative to " + loops.getFirst(),
                            Unit.RATIO,
                            report.cpuPerRecord() / base);
                }
            }
        }
    }

    private ProcessCluster cluster(Trial trial, int count) throws Exception {
        var settings = Map.of("num.network.threads", String.valueOf(count));
        WarmClusters clusters = trial.clusters();
        return clusters.of(trial.contender(), "-loops-" + count, settings, cluster -> {
            var loads = new ManyProducersBenchmark(seconds).prepare(cluster);
            clusters.rule().apply(cluster, loads, note -> trial.note("num.network.threads=" + count + ": " + note));
        });
    }
}
