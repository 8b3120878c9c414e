package io.odradek.sim;

import io.odradek.sim.mixed.client.MixedPlan;
import io.odradek.sim.mixed.model.FeatureCoverage;
import io.odradek.sim.tier.TierPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Runs a range of seeds on several threads, one thread per run, and aggregates the results. Thread-safe. */
public final class SoakRunner {
    /** The number of runs between two progress reports. */
    private static final int PROGRESS_INTERVAL = 100;

    private final long from;
    private final long seeds;
    private final boolean keepGoing;
    private final Consumer<ClusterFailure> onFailure;
    private final LongConsumer progress;
    private final Map<String, Long> faults = new TreeMap<>();
    private final Map<String, Long> operations = new TreeMap<>();
    private final Map<String, Integer> failures = new TreeMap<>();
    private final FeatureCoverage coverage = new FeatureCoverage();
    private boolean onlyMixed;
    private boolean onlyTiered;
    private long next;
    private long taken;
    private long run;
    private long virtualNanos;
    private long acknowledged;
    private double minutes;

    /**
     * @param onFailure receives each failure, one at a time
     * @param progress periodically receives the number of completed runs
     */
    public SoakRunner(
            long from, long seeds, boolean keepGoing, Consumer<ClusterFailure> onFailure, LongConsumer progress) {
        this.from = from;
        this.seeds = seeds;
        this.keepGoing = keepGoing;
        this.onFailure = onFailure;
        this.progress = progress;
        this.next = from;
    }

    /** Skips the seeds without the mixed workload. Call it before {@link #run}. */
    public void onlyMixed() {
        onlyMixed = true;
    }

    /** Skips the seeds without tiered storage, and does not count them. Call it before {@link #run}. */
    public void onlyTiered() {
        onlyTiered = true;
    }

    /** Runs all seeds, or stops at the first failure unless {@code keepGoing} is set. */
    public SoakRunner run(int threads) throws InterruptedException {
        long startNanos = System.nanoTime();
        List<Thread> workers = new ArrayList<>();
        for (int i = 0; i < threads; i++) {
            workers.add(Thread.ofPlatform()
                    .name("simulation-" + i)
                    .uncaughtExceptionHandler(this::onDied)
                    .start(this::work));
        }
        for (Thread worker : workers) {
            worker.join();
        }
        minutes = (System.nanoTime() - startNanos) / 6e10;
        return this;
    }

    private void work() {
        for (OptionalLong claimed = take(); claimed.isPresent(); claimed = take()) {
            long seed = claimed.getAsLong();
            if (onlyMixed && MixedPlan.of(seed).isEmpty()) {
                continue;
            }
            Simulation.@Nullable Result result = null;
            @Nullable ClusterFailure failure = null;
            try {
                result = new Simulation(seed).run();
            } catch (ClusterFailure e) {
                failure = e;
            }
            recordRun(result, failure);
        }
    }

    /** An error such as a lack of memory ends a worker without a result for its seed. */
    private synchronized void onDied(Thread worker, Throwable cause) {
        failures.merge(worker.getName() + " died of " + cause, 1, Integer::sum);
        Objects.requireNonNull(worker.getThreadGroup()).uncaughtException(worker, cause);
    }

    private synchronized OptionalLong take() {
        if ((failed() && !keepGoing) || taken >= seeds) {
            return OptionalLong.empty();
        }
        while (onlyTiered && !TierPlan.of(next).isEnabled()) {
            next++;
        }
        taken++;
        return OptionalLong.of(next++);
    }

    private synchronized void recordRun(Simulation.@Nullable Result result, @Nullable ClusterFailure failure) {
        run++;
        if (result != null) {
            virtualNanos += result.virtualNanos();
            acknowledged += result.acknowledged();
            coverage.add(result.coverage());
            result.faults().forEach((kind, times) -> faults.merge(kind, (long) times, Long::sum));
            result.operations().forEach((kind, times) -> operations.merge(kind, times, Long::sum));
        }
        if (failure != null) {
            failures.merge(failure.property(), 1, Integer::sum);
            onFailure.accept(failure);
        }
        if (run % PROGRESS_INTERVAL == 0) {
            progress.accept(run);
        }
    }

    public synchronized boolean failed() {
        return !failures.isEmpty();
    }

    /** Summarizes the faults, operations, feature coverage and failures. */
    public synchronized String report() {
        return """
                %d seeds from %d in %.1f min (%.0f a minute), %.1f virtual hours, %d records acknowledged
                Faults: %s
                Operations: %s
                %s
                Failures: %s""".formatted(
                        run,
                        from,
                        minutes,
                        run / minutes,
                        virtualNanos / 3.6e12,
                        acknowledged,
                        faults,
                        operations,
                        coverage,
                        failures);
    }
}
