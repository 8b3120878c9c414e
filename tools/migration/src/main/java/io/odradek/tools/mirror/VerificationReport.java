package io.odradek.tools.mirror;

import io.odradek.tools.cli.TablePrinter;
import io.odradek.tools.mirror.compare.FindingKind;
import io.odradek.tools.mirror.compare.MirrorFinding;
import io.odradek.tools.mirror.compare.RecordDigests;
import io.odradek.tools.mirror.read.ComparisonResult;
import io.odradek.tools.mirror.read.ComparisonScope;
import io.odradek.tools.mirror.read.PartitionResult;
import java.io.PrintWriter;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Prints the result of comparing two clusters as text, and derives the exit status. */
record VerificationReport(ComparisonResult outcome, ComparisonScope scope) {
    private static final int MAX_SHOWN_PER_KIND = 20;

    enum Result {
        SAME(0),
        INCOMPLETE(1),
        DIFFERENT(2);

        private final int status;

        Result(int status) {
            this.status = status;
        }

        int status() {
            return status;
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    Result result() {
        return result(outcome.findings());
    }

    Result result(List<MirrorFinding> findings) {
        return findings.stream()
                .filter(finding -> finding.isFailure(scope.allowed()))
                .map(finding -> finding.kind() == FindingKind.UNREAD ? Result.INCOMPLETE : Result.DIFFERENT)
                .max(Comparator.naturalOrder())
                .orElse(Result.SAME);
    }

    void print(PrintWriter out) {
        TablePrinter.print(
                out,
                List.of(
                        "TOPIC",
                        "PARTITIONS",
                        "SOURCE-RECORDS",
                        "TARGET-RECORDS",
                        "EQUAL",
                        "SOURCE-SUM",
                        "TARGET-SUM",
                        "POSITIONS",
                        "FOUND"),
                outcome.topics().stream().map(VerificationReport::row).toList());
        List<MirrorFinding> all = outcome.findings();
        var differences = all.stream()
                .filter(f -> f.isFailure(scope.allowed()) && f.kind() != FindingKind.UNREAD)
                .toList();
        var allowed =
                all.stream().filter(f -> scope.allowed().contains(f.kind())).toList();
        var notCompared = all.stream()
                .filter(f -> f.kind() == FindingKind.UNREAD || f.kind().category() == FindingKind.Category.NOTE)
                .toList();
        section(out, "Differences", differences);
        section(out, "Allowed", allowed);
        section(out, "Not compared", notCompared);
        List<PartitionResult> partitions = outcome.partitions();
        out.printf(
                "%nUp to %s: %s, %s, %s, %s.%n",
                outcome.moment(),
                MirrorFinding.number(outcome.topics().size(), "topic"),
                MirrorFinding.number(partitions.size(), "partition"),
                MirrorFinding.number(sum(partitions, PartitionResult::equal), "equal record"),
                MirrorFinding.number(positions(partitions), "group position"));
        out.println(
                switch (result()) {
                    case SAME ->
                        "No difference" + (notCompared.isEmpty() ? "" : " in what was compared")
                                + (allowed.isEmpty() ? "." : ", except those allowed.");
                    case INCOMPLETE -> "Incomplete: not everything could be read.";
                    case DIFFERENT -> MirrorFinding.number(differences.size(), "difference") + ".";
                });
    }

    static void section(PrintWriter out, String title, List<MirrorFinding> findings) {
        if (!findings.isEmpty()) {
            out.printf("%n%s:%n", title);
        }
        findings.stream()
                .collect(Collectors.groupingBy(MirrorFinding::kind, TreeMap::new, Collectors.toList()))
                .forEach((kind, all) -> {
                    all.stream()
                            .limit(MAX_SHOWN_PER_KIND)
                            .forEach(f -> out.printf("  [%s] %s: %s%n", kind, f.subject(), f.text()));
                    if (all.size() > MAX_SHOWN_PER_KIND) {
                        out.printf(
                                "  [%s] %d more; kafka-verify-mirror.sh --json lists all%n",
                                kind, all.size() - MAX_SHOWN_PER_KIND);
                    }
                });
    }

    private static List<String> row(ComparisonResult.Topic topic) {
        List<PartitionResult> all = topic.partitions();
        String found = topic.findings().stream()
                .map(MirrorFinding::kind)
                .distinct()
                .sorted()
                .map(FindingKind::toString)
                .collect(Collectors.joining(","));
        return Stream.<Object>of(
                        topic.name(),
                        all.size(),
                        sum(all, p -> p.source().records()),
                        sum(all, p -> p.target().records()),
                        sum(all, PartitionResult::equal),
                        checksum(all, PartitionResult::source),
                        checksum(all, PartitionResult::target),
                        positions(all),
                        found.isEmpty() ? "-" : found)
                .map(Object::toString)
                .toList();
    }

    private static String checksum(
            List<PartitionResult> partitions, Function<PartitionResult, PartitionResult.ReadSummary> side) {
        long sum = partitions.stream()
                .map(side)
                .flatMapToLong(read -> LongStream.of(read.keys(), read.values(), read.headers()))
                .reduce(0, RecordDigests::mix);
        return partitions.isEmpty() ? "-" : HexFormat.of().toHexDigits((int) sum);
    }

    private static long positions(List<PartitionResult> partitions) {
        return sum(partitions, p -> p.pair().source().committedOffsets().size());
    }

    private static long sum(List<PartitionResult> partitions, ToLongFunction<PartitionResult> of) {
        return partitions.stream().mapToLong(of).sum();
    }
}
