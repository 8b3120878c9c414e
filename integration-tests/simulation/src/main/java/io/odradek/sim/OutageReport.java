package io.odradek.sim;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;

/**
 * The results of running many seeds of {@link OutageSimulation}, {@link LivenessSimulation} or {@link ZoneSimulation}.
 *
 * @param waitsMs the longest produce latency of each seed, sorted
 */
record OutageReport(List<Long> waitsMs, List<ClusterFailure> failures) {
    private record Outcome(long waitMs, List<ClusterFailure> failure) {}

    static OutageReport run(long from, long seeds, int threads) throws InterruptedException {
        return run(from, seeds, threads, seed -> new OutageSimulation(seed, false).run());
    }

    /** @param simulation runs a seed, and returns its longest wait */
    static OutageReport run(long from, long seeds, int threads, LongUnaryOperator simulation)
            throws InterruptedException {
        try (ExecutorService workers = Executors.newFixedThreadPool(threads)) {
            List<Outcome> outcomes = workers
                    .invokeAll(LongStream.range(from, from + seeds)
                            .<Callable<Outcome>>mapToObj(seed -> () -> outcome(seed, simulation))
                            .toList())
                    .stream()
                    .map(Future::resultNow)
                    .toList();
            return new OutageReport(
                    outcomes.stream()
                            .filter(outcome -> outcome.failure.isEmpty())
                            .map(Outcome::waitMs)
                            .sorted()
                            .toList(),
                    outcomes.stream()
                            .flatMap(outcome -> outcome.failure.stream())
                            .toList());
        }
    }

    private static Outcome outcome(long seed, LongUnaryOperator simulation) {
        try {
            return new Outcome(simulation.applyAsLong(seed), List.of());
        } catch (ClusterFailure failure) {
            return new Outcome(-1, List.of(failure));
        }
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        failures.forEach(failure -> text.append(failure.getMessage()).append('\n'));
        if (!waitsMs.isEmpty()) {
            text.append("Longest produce latency per seed: %d ms at the median, %d ms at 99 %%, %d ms at most"
                    .formatted(
                            waitsMs.get(waitsMs.size() / 2),
                            waitsMs.get(waitsMs.size() * 99 / 100),
                            waitsMs.getLast()));
        }
        return text.toString();
    }
}
