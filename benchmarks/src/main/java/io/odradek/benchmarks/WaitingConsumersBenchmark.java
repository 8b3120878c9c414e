package io.odradek.benchmarks;

import io.odradek.benchmarks.load.CpuTime;
import io.odradek.benchmarks.load.ProcessStats;
import io.odradek.benchmarks.load.WaitingConsumers;
import io.odradek.benchmarks.report.Unit;
import java.util.Locale;
import java.util.Map;

/**
 * Measures the memory and CPU time that long-polling consumers cost. They are spread evenly over the three nodes.
 *
 * @param seconds how long they wait before the memory is read
 */
record WaitingConsumersBenchmark(int consumers, int seconds) implements Benchmark {
    private static final String TOPIC = "empty";

    static String memory(int consumers) {
        return name(consumers) + ": resident memory of the largest node";
    }

    private static String name(int consumers) {
        return String.format(Locale.ROOT, "%,d waiting consumers", consumers);
    }

    @Override
    public void run(Trial trial) throws Exception {
        try (var cluster = trial.start()) {
            cluster.createTopic(TOPIC, 30, 3, Map.of());
            try (var waiting = new WaitingConsumers(cluster, TOPIC, consumers)) {
                long before = waiting.responses();
                double cpu = CpuTime.during(cluster, seconds).sum();
                double rate = (double) (waiting.responses() - before) / consumers / seconds;
                // A fetch waits for 500 ms. More responses are errors, and fewer mean that the nodes are overloaded.
                if (rate < 1 || rate > 2 + 1.0 / seconds) {
                    throw new IllegalStateException(
                            "A consumer fetched %.2f times per second, not twice".formatted(rate));
                }
                double resident = cluster.nodes().stream()
                        .mapToDouble(node -> ProcessStats.residentMiB(node.pid()))
                        .max()
                        .orElseThrow();
                trial.add(memory(consumers), Unit.MIB, resident);
                trial.add(
                        name(consumers) + ": a node",
                        Unit.PERCENT_OF_A_CORE,
                        100 * cpu / seconds / cluster.nodes().size());
            }
        }
    }
}
