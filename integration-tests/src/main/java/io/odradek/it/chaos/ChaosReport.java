package io.odradek.it.chaos;

import io.odradek.it.chaos.fault.FaultRecord;
import io.odradek.it.chaos.workload.Workload;
import io.odradek.it.history.Anomaly;
import io.odradek.it.history.HistoryChecker;
import io.odradek.it.history.Observation;
import io.odradek.it.history.ReaderEvent;
import io.odradek.it.history.RecordId;
import io.odradek.it.history.Transaction;
import io.odradek.it.history.WriterHistory;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Formats the result of a chaos run as a Markdown page. */
final class ChaosReport {
    private static final int MAX_SHOWN_PER_KIND = 10;

    private final ChaosResult run;
    private final AckGaps ackGaps;
    private final StringBuilder page = new StringBuilder();

    private ChaosReport(ChaosResult run) {
        this.run = run;
        this.ackGaps = new AckGaps(run.history().writers(), Workload.TOPIC);
    }

    static String of(ChaosResult run) {
        var report = new ChaosReport(run);
        report.head();
        report.anomalies();
        report.records();
        report.duplicates();
        report.unavailability();
        report.faults();
        report.logs();
        return report.page.toString();
    }

    /** The verdict in a few lines. */
    static String summary(ChaosResult run) {
        var report = new ChaosReport(run);
        report.verdict();
        return report.page.toString();
    }

    @SuppressWarnings("AnnotateFormatMethod") // Every caller is in this file.
    private void line(String format, Object... args) {
        page.append(String.format(Locale.ROOT, format, args)).append('\n');
    }

    private void head() {
        line("# Chaos, seed %d", run.seed());
        line("");
        verdict();
        line("* again: `%s`", run.command());
        line("* cluster: %s", run.cluster());
        run.unavailableFaults().forEach(l -> line("* WITHOUT: %s", l));
        line("* %.0f s", run.seconds(run.endNanos()));
    }

    private void verdict() {
        line(
                "%s: %d faults, %d anomalies%s",
                run.passed() ? "GOOD" : "BAD",
                run.faults().size(),
                run.anomalies().size(),
                run.passed() ? ", everything read, every replica in sync at the end" : "");
        Map<Anomaly.Kind, Long> kinds = run.anomalies().stream()
                .collect(Collectors.groupingBy(Anomaly::kind, TreeMap::new, Collectors.counting()));
        kinds.forEach((kind, count) -> line("* %s: %d", kind.title(), count));
        line("* %s", run.leaderHistory().summary());
        run.leaderHistory().violations().forEach(v -> line("* event history: %s", v));
        run.unfinished().forEach(u -> line("* at the end: %s", u));
        run.crashes().forEach(d -> line("* %s", d));
        run.blockedLoops().forEach(b -> line("* blocked: %s", b));
        run.diskFullCrashes().forEach(d -> line("* %s, while its disk was full", d));
    }

    private void anomalies() {
        line("\n## Anomalies\n");
        if (run.anomalies().isEmpty()) {
            line("None.");
        }
        var shown = new EnumMap<Anomaly.Kind, Integer>(Anomaly.Kind.class);
        for (Anomaly anomaly : run.anomalies()) {
            if (shown.merge(anomaly.kind(), 1, Integer::sum) <= MAX_SHOWN_PER_KIND) {
                line("* **%s**, %s: %s", anomaly.kind().title(), anomaly.partition(), anomaly.description());
                anomaly.records().forEach(r -> line("  * %s", record(r)));
            }
        }
        shown.forEach((kind, count) -> {
            if (count > MAX_SHOWN_PER_KIND) {
                line("* ... %d of %s in total", count, kind.title());
            }
        });
    }

    private String record(Observation seen) {
        String label = "an unreadable record";
        if (seen.value() != RecordId.CORRUPT) {
            int id = RecordId.writer(seen.value());
            List<WriterHistory> writers = run.history().writers();
            String producer = id < writers.size() ? writers.get(id).producer() : "writer " + id;
            label = "%s's record %d".formatted(producer, RecordId.sequence(seen.value()));
        }
        OptionalInt leader = run.poller().leader(String.valueOf(seen.partition()), seen.atNanos());
        return String.format(
                Locale.ROOT,
                "%s at offset %d, %s at %.3f s%s",
                label,
                seen.offset(),
                seen.by(),
                run.seconds(seen.atNanos()),
                leader.isPresent() ? ", led by node " + leader.getAsInt() : "");
    }

    private void records() {
        List<WriterHistory> writers = run.history().writers();
        long sent = writers.stream().mapToLong(WriterHistory::count).sum();
        long acknowledged =
                writers.stream().mapToLong(WriterHistory::acknowledged).sum();
        long rejected = writers.stream().mapToLong(WriterHistory::rejected).sum();
        long read = run.history().readers().stream().mapToLong(r -> r.records()).sum();
        long last = run.history().last().values().stream()
                .mapToLong(p -> p.offsets().length)
                .sum();
        long starts = run.history().groups().stream()
                .mapToLong(g -> g.starts().size())
                .sum();
        long commits = run.history().groups().stream()
                .mapToLong(g -> g.commits().size())
                .sum();
        long moves = run.history().readers().stream()
                .flatMap(r -> r.events().stream())
                .filter(e -> e instanceof ReaderEvent.PositionReset)
                .count();
        line("\n## Records\n");
        line("| sent | acknowledged | rejected | unknown outcome | polled | read at the end |");
        line("|---:|---:|---:|---:|---:|---:|");
        line(
                "| %d | %d | %d | %d | %d | %d |",
                sent, acknowledged, rejected, sent - acknowledged - rejected, read, last);
        line("");
        line(
                "%d topics created and deleted; group members took over partitions %d times and committed"
                        + " offsets %d times; readers changed position %d times.",
                run.topicsCreated(), starts, commits, moves);
        long committed = run.history().transactions().stream()
                .filter(t -> t.outcome() == Transaction.Outcome.COMMITTED)
                .count();
        line("");
        line(
                "Copiers committed %d transactions, and %d were aborted.",
                committed, run.history().transactions().size() - committed);
    }

    private void duplicates() {
        long duplicates = HistoryChecker.countProducerDuplicates(run.history());
        if (duplicates > 0) {
            line("");
            line(
                    "%d records are duplicated because a producer expired a batch and resent its"
                            + " in-flight batches for that partition with new sequence numbers (KAFKA-14034). This"
                            + " is not an anomaly of the cluster.",
                    duplicates);
        }
    }

    private void unavailability() {
        line("\n## Unavailability, by kind of fault\n");
        line(
                "The longest time in ms without an acknowledgement on any partition of `%s`, from the"
                        + " start of a fault to the next fault. Producers wait 100 ms or more between retries.\n",
                Workload.TOPIC);
        line("| fault | times | p50 | p99 | max |");
        line("|---|---:|---:|---:|---:|");
        var byKind = new TreeMap<String, List<FaultRecord>>();
        var alone = run.faults().stream().filter(FaultRecord::exclusive).toList();
        alone.forEach(f ->
                byKind.computeIfAbsent(f.kind().title(), k -> new ArrayList<>()).add(f));
        byKind.put(
                "~ overlapping faults, or an unhealthy cluster",
                run.faults().stream().filter(f -> !f.exclusive()).toList());
        byKind.put("~ all faults", run.faults());
        byKind.forEach((kind, faults) -> {
            var p = Percentiles.of(faults.stream().map(this::longestGapMs).toList());
            line("| %s | %d | %d | %d | %d |", kind, p.count(), p.p50(), p.p99(), p.max());
        });
    }

    private long longestGapMs(FaultRecord fault) {
        return ackGaps.longestMs(fault.beganNanos(), fault.nextFaultNanos());
    }

    private void faults() {
        line("\n## Faults\n");
        line("| at s | fault | target | duration ms | longest gap ms | healthy again after ms | |");
        line("|---:|---|---|---:|---:|---:|---|");
        for (FaultRecord fault : run.faults()) {
            line(
                    "| %.1f | %s | %s | %d | %d | %s | %s |",
                    run.seconds(fault.beganNanos()),
                    fault.kind().title(),
                    fault.target(),
                    ms(fault.endedNanos() - fault.beganNanos()),
                    longestGapMs(fault),
                    recoveryMs(fault),
                    fault.error());
        }
    }

    /** The time from the repair of the fault until the monitor saw a healthy cluster. */
    private String recoveryMs(FaultRecord fault) {
        return run.poller().views().stream()
                .filter(v -> v.isHealthy() && v.requestedNanos() > fault.endedNanos())
                .findFirst()
                .filter(v -> v.requestedNanos() <= fault.nextFaultNanos())
                .map(v -> String.valueOf(ms(v.atNanos() - fault.endedNanos())))
                .orElse("");
    }

    private static long ms(long nanos) {
        return nanos / 1_000_000;
    }

    private void logs() {
        line("\n## Logs\n");
        run.logs().forEach(l -> line("* `%s`", l));
    }
}
