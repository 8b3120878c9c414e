package io.odradek.benchmarks;

import io.odradek.benchmarks.report.Figure;
import io.odradek.benchmarks.report.Measure;
import io.odradek.benchmarks.report.Samples;
import io.odradek.benchmarks.report.Unit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Renders the performance targets for Odradek's default configuration that this run has measured. */
record TargetTable(Samples samples, ComparisonOptions options) {
    /** The largest growth of the recovery time with the amount of data that counts as flat. */
    private static final double FLAT = 1.25;

    private record Row(String title, Figure figure, boolean isMinimum, double target) {
        String markdown() {
            return "| %s | %s | %s %s | %s |\n"
                    .formatted(
                            title,
                            figure,
                            isMinimum ? "≥" : "≤",
                            String.valueOf(target).replaceAll("\\.0$", ""),
                            verdict());
        }

        private String verdict() {
            if (figure.failures() > 0) {
                return "failed";
            }
            double value = figure.value().orElseThrow();
            return (isMinimum ? value >= target : value <= target) ? "met" : "missed";
        }
    }

    String markdown() {
        var rows = new ArrayList<Row>();
        addRecovery(rows);
        addSize(rows);
        addLoops(rows);
        addDistance(rows);
        addThroughput(rows);
        return rows.stream()
                .filter(row -> row.figure.value().isPresent() || row.figure.failures() > 0)
                .map(Row::markdown)
                .collect(Collectors.joining("", "\n## Targets\n\n| | measured | target | |\n|---|---|---|---|\n", ""));
    }

    private void addRecovery(List<Row> rows) {
        double smallest = options.gigabytes.getFirst();
        String base = RecoveryBenchmark.show(smallest) + " GB";
        rows.add(atMost(
                "recovery time with " + base + " per node, relative to Apache Kafka",
                against(Contender.APACHE, recovery(smallest)),
                0.15));
        for (double gigabytes : options.gigabytes.subList(1, options.gigabytes.size())) {
            rows.add(atMost(
                    "recovery time with " + RecoveryBenchmark.show(gigabytes) + " GB per node, relative to " + base,
                    relative(recovery(gigabytes), recovery(smallest)),
                    FLAT));
        }
    }

    private Measure recovery(double gigabytes) {
        return Workload.RECOVERY.measure(RecoveryBenchmark.label(options.recoveryPartitions, gigabytes), Unit.SECONDS);
    }

    private void addSize(List<Row> rows) {
        int largest = options.largePartitions.getLast();
        if (options.largePartitions.size() > 1) {
            rows.add(growth("start until the first response", LargeClusterBenchmark.FIRST_RESPONSE, Unit.SECONDS, 3));
            rows.add(growth("start until all replicas are in sync", LargeClusterBenchmark.IN_SYNC, Unit.SECONDS, 3));
            rows.add(growth(
                    "unavailability after the active controller is killed",
                    LargeClusterBenchmark.FAILOVER,
                    Unit.MS,
                    2));
            for (String heap :
                    List.of(LargeClusterBenchmark.HEAP_AFTER_WRITES, LargeClusterBenchmark.HEAP_AFTER_RESTART)) {
                rows.add(atMost(heap + ", KiB", odradek(large(largest, heap, Unit.KIB)), 2));
            }
        }
        String memory = WaitingConsumersBenchmark.memory(options.waitingConsumers);
        rows.add(atMost(memory + ", MiB", odradek(Workload.WAITING.measure(memory, Unit.MIB)), 300));
    }

    private Row growth(String title, String label, Unit unit, double target) {
        int smallest = options.largePartitions.getFirst();
        int largest = options.largePartitions.getLast();
        return atMost(
                String.format(Locale.ROOT, "%s: %,d partitions, relative to %,d", title, largest, smallest),
                relative(large(largest, label, unit), large(smallest, label, unit)),
                target);
    }

    private static Measure large(int size, String label, Unit unit) {
        return Workload.LARGE.measure(LargeClusterBenchmark.label(size, label), unit);
    }

    private void addLoops(List<Row> rows) {
        for (var load : ManyProducersBenchmark.LOADS) {
            rows.add(atMost(
                    "CPU per record with 16 loops, relative to 1: " + load.name(),
                    relative(
                            Workload.LOOPS.measure(EventLoopsBenchmark.cpu(load, 16), Unit.CPU_SECONDS_PER_MILLION),
                            Workload.LOOPS.measure(EventLoopsBenchmark.cpu(load, 1), Unit.CPU_SECONDS_PER_MILLION)),
                    1.25));
        }
    }

    private void addDistance(List<Row> rows) {
        for (Workload workload : List.of(Workload.ZONES, Workload.REGIONS)) {
            rows.add(atMost(
                    workload + ": p50 acknowledgement, relative to two round trips and one fsync",
                    odradek(workload.measure(DistanceBenchmark.RELATIVE_LATENCY, Unit.RATIO)),
                    1.2));
        }
        for (String load : List.of(DistanceBenchmark.DEFAULT_BATCHES, DistanceBenchmark.LARGE_BATCHES)) {
            rows.add(atLeast(
                    "records/s at a round trip of 40 ms, " + load + ", relative to Apache Kafka",
                    against(Contender.APACHE, Workload.REGIONS.measure(load, Unit.RECORDS_PER_SECOND)),
                    3));
        }
    }

    private Row cpuPerRecord(String load, double target) {
        Measure cpu = Workload.THROUGHPUT.measure(load + ": all nodes", Unit.CPU_SECONDS_PER_MILLION);
        return atMost("CPU per record, " + load + ", relative to Apache Kafka", against(Contender.APACHE, cpu), target);
    }

    private void addThroughput(List<Row> rows) {
        rows.add(cpuPerRecord(ThroughputBenchmark.ONE_PARTITION, 0.33));
        rows.add(cpuPerRecord(ThroughputBenchmark.LARGE_BATCHES, 0.45));
        rows.add(atMost(
                "CPU for fan-out, relative to Apache Kafka",
                against(Contender.APACHE, Workload.FANOUT.measure(FanOutBenchmark.CPU, Unit.CPU_SECONDS_PER_MILLION)),
                0.3));
        for (var load : ManyProducersBenchmark.LOADS) {
            rows.add(atLeast(
                    "records/s, " + load.label() + ", relative to Apache Kafka with `flush.messages=1`",
                    against(Contender.APACHE_FSYNC, Workload.PRODUCERS.measure(load.label(), Unit.RECORDS_PER_SECOND)),
                    5));
        }
        rows.add(atLeast(
                "records/s, one partition, relative to Apache Kafka",
                against(
                        Contender.APACHE,
                        Workload.THROUGHPUT.measure(ThroughputBenchmark.ONE_PARTITION, Unit.RECORDS_PER_SECOND)),
                2));
        rows.add(atLeast(
                "records/s, 16 single-record producers, relative to Apache Kafka",
                against(
                        Contender.APACHE,
                        Workload.TINY.measure(SingleRecordBenchmark.name(16), Unit.RECORDS_PER_SECOND)),
                2));
    }

    private Figure odradek(Measure measure) {
        return samples.figure(measure, Contender.SYNC.title());
    }

    private Figure relative(Measure measure, Measure base) {
        return odradek(measure).dividedBy(odradek(base));
    }

    private Figure against(Contender apache, Measure measure) {
        return odradek(measure).dividedBy(samples.figure(measure, apache.title()));
    }

    private static Row atMost(String title, Figure figure, double target) {
        return new Row(title, figure, false, target);
    }

    private static Row atLeast(String title, Figure figure, double target) {
        return new Row(title, figure, true, target);
    }
}
