package io.odradek.benchmarks;

import io.odradek.benchmarks.report.Unit;
import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.oracle.ProduceResults;
import io.odradek.it.oracle.SteadyProducer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;

/**
 * Measures how long partitions are unavailable after kill -9 or SIGTERM of a broker under light load, both those that
 * it led and those that it followed.
 *
 * @param brief whether to leave out SIGTERM
 */
record OutageBenchmark(boolean brief) implements Benchmark {
    static final String KILL = "kill -9";
    static final String LED = ": longest unavailability of partitions the victim led";

    private static final String TOPIC = "outage";
    private static final int PARTITIONS = 6;

    @Override
    public void run(Trial trial) throws Exception {
        measure(trial, KILL, NodeProcess::kill);
        if (!brief) {
            measure(trial, "SIGTERM", NodeProcess::terminate);
        }
    }

    private static void measure(Trial trial, String signal, Consumer<NodeProcess> stopNode) throws Exception {
        try (var cluster = trial.start()) {
            cluster.createTopic(TOPIC, PARTITIONS, 3, Map.of("min.insync.replicas", "2"));
            try (var producer = new SteadyProducer(cluster.client(Map.of()), TOPIC, PARTITIONS, 200, 200)) {
                awaitMore(producer, 5_000);
                NodeProcess victim = cluster.leader(new TopicPartition(TOPIC, 0));
                Map<Integer, Integer> leaders = cluster.leaders(TOPIC);
                long stoppedNanos = System.nanoTime();
                stopNode.accept(victim);
                Await.until("every partition has another leader", Duration.ofSeconds(60), () -> {
                    var others = cluster.leaders(TOPIC);
                    return others.size() == PARTITIONS && !others.containsValue(victim.id());
                });
                // Enough for every partition to acknowledge records again.
                awaitMore(producer, 10_000);
                List<ProduceResults> ackTimes = producer.finish();
                long now = System.nanoTime();
                IntPredicate led = p -> leaders.getOrDefault(p, -1) == victim.id();
                trial.add(signal + LED, Unit.MS, longestMs(ackTimes, led, stoppedNanos, now));
                trial.add(
                        signal + ": longest unavailability of partitions it followed",
                        Unit.MS,
                        longestMs(ackTimes, led.negate(), stoppedNanos, now));
            }
        }
    }

    private static void awaitMore(SteadyProducer producer, long count) {
        long goal = producer.acknowledged() + count;
        Await.until(count + " more acknowledgements", Duration.ofSeconds(90), () -> producer.acknowledged() >= goal);
    }

    private static double longestMs(
            List<ProduceResults> ackTimes, IntPredicate partitionFilter, long fromNanos, long toNanos) {
        return IntStream.range(0, ackTimes.size())
                        .filter(partitionFilter)
                        .mapToLong(p -> ackTimes.get(p).longestGapNanos(fromNanos, toNanos))
                        .max()
                        .orElse(0)
                / 1e6;
    }
}
