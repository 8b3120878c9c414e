package io.odradek.benchmarks;

import io.odradek.benchmarks.report.Figure;
import io.odradek.benchmarks.report.Measure;
import io.odradek.benchmarks.report.Samples;
import io.odradek.benchmarks.report.Unit;
import java.util.List;
import java.util.Locale;

/** Renders the main table of docs/reference/benchmarks.md: Odradek's default configuration against Apache Kafka. */
record HeadlineTable(Samples samples, ComparisonOptions options) {
    private static final String CPU = "CPU s per million records";

    private record Row(String workload, String title, Measure measure) {}

    String markdown() {
        var table = new StringBuilder("\n## Summary\n\n| workload | measure | Odradek | ")
                .append(Contender.APACHE.title())
                .append(" | ratio | with `flush.messages=1` | ratio |\n|---|---|---|---|---|---|---|\n");
        for (Row row : rows()) {
            Figure odradek = samples.figure(row.measure, Contender.SYNC.title());
            table.append("| %s | %s | %s |".formatted(row.workload, row.title, odradek));
            for (Contender apache : List.of(Contender.APACHE, Contender.APACHE_FSYNC)) {
                Figure base = samples.figure(row.measure, apache.title());
                table.append(" %s | %s |".formatted(base, odradek.dividedBy(base)));
            }
            table.append('\n');
        }
        return table.toString();
    }

    private List<Row> rows() {
        String one = ThroughputBenchmark.ONE_PARTITION;
        String large = ThroughputBenchmark.LARGE_BATCHES;
        String small = ThroughputBenchmark.SMALL_RECORDS;
        String acknowledged = LatencyBenchmark.acknowledged(LatencyBenchmark.DEFAULT_LINGER_MS);
        double gigabytes = options.gigabytes.getFirst();
        return List.of(
                rate("1 partition, 1,000 B records", Workload.THROUGHPUT, one),
                new Row("", CPU, Workload.THROUGHPUT.measure(one + ": all nodes", Unit.CPU_SECONDS_PER_MILLION)),
                rate("the same in batches of 500 KB", Workload.THROUGHPUT, large),
                new Row("", CPU, Workload.THROUGHPUT.measure(large + ": all nodes", Unit.CPU_SECONDS_PER_MILLION)),
                rate("6 partitions, 100 B records", Workload.THROUGHPUT, small),
                new Row("", CPU, Workload.THROUGHPUT.measure(small + ": all nodes", Unit.CPU_SECONDS_PER_MILLION)),
                rate("1 record per request, 1 producer", Workload.TINY, SingleRecordBenchmark.name(1)),
                rate("1 record per request, 16 producers", Workload.TINY, SingleRecordBenchmark.name(16)),
                new Row(
                        "2,000 records/s",
                        "produce latency, p50, ms",
                        Workload.LATENCY.measure(acknowledged + ": p50", Unit.MS)),
                new Row("", "produce latency, p99, ms", Workload.LATENCY.measure(acknowledged + ": p99", Unit.MS)),
                new Row(
                        String.format(
                                Locale.ROOT,
                                "%,d records/s to 10 consumer groups, and a catch-up reader",
                                options.fanOutRate),
                        CPU,
                        Workload.FANOUT.measure(FanOutBenchmark.CPU, Unit.CPU_SECONDS_PER_MILLION)),
                new Row(
                        "",
                        "produce latency, p99, ms",
                        Workload.FANOUT.measure(FanOutBenchmark.ACKNOWLEDGED_P99, Unit.MS)),
                new Row(
                        "",
                        "end-to-end latency, p99, ms",
                        Workload.FANOUT.measure(FanOutBenchmark.DELIVERED_P99, Unit.MS)),
                new Row(
                        "`kill -9` of the leader",
                        "time without an acknowledgement, ms",
                        Workload.OUTAGE.measure(OutageBenchmark.KILL + OutageBenchmark.LED, Unit.MS)),
                new Row(
                        String.format(
                                Locale.ROOT,
                                "`kill -9` of all nodes, %,d partitions, %s GB per node",
                                options.recoveryPartitions,
                                RecoveryBenchmark.show(gigabytes)),
                        "time until writable, s",
                        Workload.RECOVERY.measure(
                                RecoveryBenchmark.label(options.recoveryPartitions, gigabytes), Unit.SECONDS)));
    }

    private static Row rate(String title, Workload workload, String label) {
        return new Row(title, "records/s", workload.measure(label, Unit.RECORDS_PER_SECOND));
    }
}
