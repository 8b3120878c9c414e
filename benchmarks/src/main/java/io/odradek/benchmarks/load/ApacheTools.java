package io.odradek.benchmarks.load;

import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.ProcessCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Runs Apache Kafka's ProducerPerformance and ConsumerPerformance against a cluster. */
public record ApacheTools(ProcessCluster cluster) {
    private static final String JARS = "integration-tests/kafka-tools/target/libs/*";
    private static final Pattern PRODUCED = Pattern.compile(
            "(\\d+) records sent, ([\\d.]+) records/sec .* ([\\d.]+) ms 50th," + ".* ([\\d.]+) ms 99th.*");

    /** The last two columns are MB/s and records/s, excluding the time to join the group. */
    private static final Pattern CONSUMED = Pattern.compile("(?:[^,]+, ){4}(\\d+), (?:[^,]+, ){4}([\\d.]+)");

    private static final int MIN_RECORDS = 1_000;

    /**
     * What ProducerPerformance writes.
     *
     * @param settings producer settings, as {@code key=value}
     */
    public record ProducerLoad(String topic, int recordBytes, List<String> settings) {}

    public record Produced(long records, double perSecond, double p50Ms, double p99Ms) {}

    public record Consumed(long records, double perSecond) {}

    /** Produces without throttling. */
    public Produced produce(ProducerLoad load, long records) {
        return produce(load, records, -1);
    }

    public Produced produce(ProducerLoad load, long records, int perSecond) {
        var args = new ArrayList<>(List.of("--bootstrap-server", cluster.bootstrap()));
        args.addAll(List.of("--topic", load.topic));
        args.addAll(List.of("--num-records", "" + Math.max(records, MIN_RECORDS)));
        args.addAll(List.of("--record-size", "" + load.recordBytes));
        args.addAll(List.of("--throughput", "" + perSecond));
        args.add("--command-property");
        args.addAll(load.settings);
        MatchResult m = lastLine("ProducerPerformance", args, PRODUCED);
        if (Long.parseLong(m.group(1)) < records) {
            throw new AssertionError("Only %s of %d records were acknowledged".formatted(m.group(1), records));
        }
        return new Produced(Long.parseLong(m.group(1)), number(m, 2), number(m, 3), number(m, 4));
    }

    /** Consumes from the beginning, with a new group. */
    public Consumed consume(String topic, long records) {
        return consume(topic, records, List.of());
    }

    /**
     * @param settings consumer settings, as {@code key=value}
     */
    public Consumed consume(String topic, long records, List<String> settings) {
        var args = new ArrayList<>(List.of("--bootstrap-server", cluster.bootstrap()));
        args.addAll(List.of("--topic", topic));
        args.addAll(List.of("--num-records", "" + records));
        args.addAll(List.of("--timeout", "60000"));
        settings.forEach(setting -> args.addAll(List.of("--command-property", setting)));
        MatchResult m = lastLine("ConsumerPerformance", args, CONSUMED);
        return new Consumed(Long.parseLong(m.group(1)), number(m, 2));
    }

    private static MatchResult lastLine(String tool, List<String> args, Pattern expected) {
        var line = new ArrayList<>(List.of("-Xmx512m", "-cp", JARS));
        line.add("org.apache.kafka.tools." + tool);
        line.addAll(args);
        String out = Command.of(Command.currentJava(), line.toArray(String[]::new))
                .within(Duration.ofMinutes(20))
                .run()
                .ok();
        var summary = expected.matcher(out.strip().lines().reduce("", (_, last) -> last));
        if (!summary.matches()) {
            throw new AssertionError("No summary line in the output of " + tool + ":\n" + out);
        }
        return summary.toMatchResult();
    }

    private static double number(MatchResult m, int group) {
        return Double.parseDouble(m.group(group));
    }
}
