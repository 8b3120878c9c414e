package io.odradek.benchmarks;

import io.odradek.benchmarks.load.ApacheTools;
import io.odradek.benchmarks.load.ApacheTools.ProducerLoad;
import io.odradek.benchmarks.load.CpuTime;
import io.odradek.benchmarks.report.Unit;
import java.util.List;
import java.util.Map;

/**
 * Measures CPU time per record at a fixed rate right after startup, before the JIT compiler has warmed up.
 *
 * @param seconds the length of the measurement
 */
record ColdStartBenchmark(int seconds) implements Benchmark {
    private static final ProducerLoad STREAM = new ProducerLoad("cold", 1_000, List.of("acks=all"));
    private static final int PER_SECOND = 5_000;

    @Override
    public void run(Trial trial) throws Exception {
        try (var cluster = trial.start()) {
            cluster.createTopic(STREAM.topic(), 6, 3, Map.of("min.insync.replicas", "2"));
            CpuTime before = CpuTime.of(cluster);
            var produced = new ApacheTools(cluster).produce(STREAM, (long) seconds * PER_SECOND, PER_SECOND);
            trial.add(
                    "the first %d s after a start, 5,000 records of 1000 B/s: all nodes".formatted(seconds),
                    Unit.CPU_SECONDS_PER_MILLION,
                    CpuTime.of(cluster).since(before).sum() / produced.records() * 1e6);
        }
    }
}
