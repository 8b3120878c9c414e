package io.odradek.benchmarks;

import io.odradek.benchmarks.load.MaintenanceTasks;
import io.odradek.benchmarks.load.MaintenanceTasks.MaintenanceTask;
import io.odradek.benchmarks.load.PacedProducer;
import io.odradek.benchmarks.report.Unit;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Measures the tail latency of a steady producer while the cluster runs maintenance tasks one after another, and
 * attributes the worst latency to each task.
 *
 * @param perSecond the produce rate, in records of 1 KB
 */
record TailLatencyBenchmark(int minutes, int perSecond) implements Benchmark {
    private static final String TOPIC = "steady";
    private static final int PARTITIONS = 6;
    private static final int RECORD_BYTES = 1_000;
    private static final int LINGER_MS = 5;
    private static final int WARM_UP_SECONDS = 40;
    private static final List<MaintenanceTask> TASKS = List.of(MaintenanceTask.values());

    /** The minimum time allotted to a task and its after-effects; the log cleaner looks for work every 15 s. */
    private static final long TASK_MS = 20_000;

    /** Extra time after a long task, so that its after-effects are not attributed to the next one. */
    private static final long AFTER_TASK_MS = 5_000;

    private static final long REPORT_THRESHOLD_MS = 100;

    private static final Map<String, String> SETTINGS = Map.of(
            "min.insync.replicas", "2",
            "segment.bytes", "67108864",
            "retention.bytes", "134217728",
            "file.delete.delay.ms", "1000");

    /** When a task ran, in wall-clock time, which the load generator's JVM shares. */
    private record TaskInterval(MaintenanceTask task, long fromMs, long untilMs) {}

    @Override
    public void run(Trial trial) throws Exception {
        try (var cluster = trial.start()) {
            cluster.createTopic(TOPIC, PARTITIONS, 3, SETTINGS);
            var tasks = new MaintenanceTasks(cluster, TOPIC, PARTITIONS);
            var order = new PacedProducer.Order(
                    cluster.bootstrap(),
                    TOPIC,
                    PARTITIONS,
                    RECORD_BYTES,
                    perSecond,
                    LINGER_MS,
                    WARM_UP_SECONDS,
                    minutes * 60);
            var load = CompletableFuture.supplyAsync(order::run);
            Thread.sleep((WARM_UP_SECONDS + 5) * 1_000L);
            List<TaskInterval> intervals = new ArrayList<>();
            for (int i = 0; !load.isDone(); i++) {
                MaintenanceTask task = TASKS.get(i % TASKS.size());
                long start = System.currentTimeMillis();
                tasks.run(task);
                long until = Math.max(start + TASK_MS, System.currentTimeMillis() + AFTER_TASK_MS);
                while (!load.isDone() && System.currentTimeMillis() < until) {
                    Thread.sleep(100);
                }
                intervals.add(new TaskInterval(task, start, System.currentTimeMillis()));
            }
            printLongWaits(load.get(), intervals);
            addResults(trial, load.get(), intervals);
        }
    }

    /** Prints the long waits with timestamps, for correlation with the nodes' logs. */
    private static void printLongWaits(PacedProducer.Report report, List<TaskInterval> intervals) {
        for (TaskInterval interval : intervals) {
            for (long at = interval.fromMs; at < interval.untilMs; at += 1_000) {
                double ms = report.longestMs(at, Math.min(at + 1_000, interval.untilMs));
                if (ms >= REPORT_THRESHOLD_MS) {
                    System.err.printf(
                            "At about %s, %d s into the task '%s': latency %.0f ms%n",
                            Instant.ofEpochMilli(at), (at - interval.fromMs) / 1_000, interval.task, ms);
                }
            }
        }
    }

    private static void addResults(Trial trial, PacedProducer.Report report, List<TaskInterval> intervals) {
        trial.add("acknowledged: p50", Unit.MS, report.acknowledged().p50Ms());
        trial.add("acknowledged: p99", Unit.MS, report.acknowledged().p99Ms());
        trial.add("acknowledged: p99.9", Unit.MS, report.acknowledged().p999Ms());
        trial.add("longest wait", Unit.MS, report.longestMs(0, Long.MAX_VALUE));
        Map<MaintenanceTask, Double> longest = new EnumMap<>(MaintenanceTask.class);
        for (TaskInterval interval : intervals) {
            longest.merge(interval.task, report.longestMs(interval.fromMs, interval.untilMs), Math::max);
        }
        longest.forEach((chore, ms) -> trial.add("longest wait while " + chore, Unit.MS, ms));
    }
}
