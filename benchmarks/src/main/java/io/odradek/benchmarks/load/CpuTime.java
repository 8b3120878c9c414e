package io.odradek.benchmarks.load;

import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** The CPU time (user plus system) of several processes, in seconds per process. */
public record CpuTime(List<Double> seconds) {
    /** Returns the CPU time of all nodes so far. */
    public static CpuTime of(ProcessCluster cluster) {
        return of(cluster.nodes().stream().map(NodeProcess::pid).toList());
    }

    public static CpuTime of(List<Long> pids) {
        return new CpuTime(pids.stream().map(ProcessStats::cpuSeconds).toList());
    }

    /** Returns the CPU time that all nodes use during the next {@code seconds}. */
    public static CpuTime during(ProcessCluster cluster, int seconds) throws InterruptedException {
        CpuTime before = of(cluster);
        Thread.sleep(Duration.ofSeconds(seconds));
        return of(cluster).since(before);
    }

    public CpuTime since(CpuTime earlier) {
        return new CpuTime(IntStream.range(0, seconds.size())
                .mapToObj(i -> seconds.get(i) - earlier.seconds.get(i))
                .toList());
    }

    public double sum() {
        return seconds.stream().mapToDouble(s -> s).sum();
    }

    public List<Double> busiestFirst() {
        return seconds.stream().sorted(Comparator.reverseOrder()).toList();
    }
}
