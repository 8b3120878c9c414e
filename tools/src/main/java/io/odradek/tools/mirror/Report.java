package io.odradek.tools.mirror;

import io.odradek.tools.cli.Table;
import io.odradek.tools.mirror.compare.Finding;
import io.odradek.tools.mirror.compare.Kind;
import io.odradek.tools.mirror.compare.Marks;
import io.odradek.tools.mirror.read.Compared;
import io.odradek.tools.mirror.read.Outcome;
import io.odradek.tools.mirror.read.Scope;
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

/** An outcome as people read it. */
record Report(Outcome outcome, Scope scope) {
    private static final int SHOWN_OF_A_KIND = 20;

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

    Result result(List<Finding> findings) {
        return findings.stream()
                .filter(finding -> finding.counts(scope.allowed()))
                .map(finding -> finding.kind() == Kind.UNREAD ? Result.INCOMPLETE : Result.DIFFERENT)
                .max(Comparator.naturalOrder())
                .orElse(Result.SAME);
    }

    void print(PrintWriter out) {
        Table.print(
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
                outcome.topics().stream().map(Report::row).toList());
        List<Finding> all = outcome.findings();
        var differences = all.stream()
                .filter(f -> f.counts(scope.allowed()) && f.kind() != Kind.UNREAD)
                .toList();
        var allowed =
                all.stream().filter(f -> scope.allowed().contains(f.kind())).toList();
        var left = all.stream()
                .filter(f -> f.kind() == Kind.UNREAD || f.kind().weight() == Kind.Weight.NOTE)
                .toList();
        section(out, "Differences", differences);
        section(out, "Allowed", allowed);
        section(out, "Not compared", left);
        List<Compared> partitions = outcome.partitions();
        out.printf(
                "%nUp to %s: %s, %s, %s, %s.%n",
                outcome.moment(),
                Finding.number(outcome.topics().size(), "topic"),
                Finding.number(partitions.size(), "partition"),
                Finding.number(sum(partitions, Compared::equal), "equal record"),
                Finding.number(positions(partitions), "group position"));
        out.println(
                switch (result()) {
                    case SAME ->
                        "No difference" + (left.isEmpty() ? "" : " in what was compared")
                                + (allowed.isEmpty() ? "." : ", but those allowed.");
                    case INCOMPLETE -> "Incomplete: not everything could be read.";
                    case DIFFERENT -> Finding.number(differences.size(), "difference") + ".";
                });
    }

    static void section(PrintWriter out, String title, List<Finding> findings) {
        if (!findings.isEmpty()) {
            out.printf("%n%s:%n", title);
        }
        findings.stream()
                .collect(Collectors.groupingBy(Finding::kind, TreeMap::new, Collectors.toList()))
                .forEach((kind, all) -> {
                    all.stream()
                            .limit(SHOWN_OF_A_KIND)
                            .forEach(f -> out.printf("  [%s] %s: %s%n", kind, f.subject(), f.text()));
                    if (all.size() > SHOWN_OF_A_KIND) {
                        out.printf(
                                "  [%s] %d more; kafka-verify-mirror.sh --json lists all%n",
                                kind, all.size() - SHOWN_OF_A_KIND);
                    }
                });
    }

    private static List<String> row(Outcome.Topic topic) {
        List<Compared> all = topic.partitions();
        String found = topic.findings().stream()
                .map(Finding::kind)
                .distinct()
                .sorted()
                .map(Kind::toString)
                .collect(Collectors.joining(","));
        return Stream.<Object>of(
                        topic.name(),
                        all.size(),
                        sum(all, p -> p.source().records()),
                        sum(all, p -> p.target().records()),
                        sum(all, Compared::equal),
                        checksum(all, Compared::source),
                        checksum(all, Compared::target),
                        positions(all),
                        found.isEmpty() ? "-" : found)
                .map(Object::toString)
                .toList();
    }

    private static String checksum(List<Compared> partitions, Function<Compared, Compared.Read> side) {
        long sum = partitions.stream()
                .map(side)
                .flatMapToLong(read -> LongStream.of(read.keys(), read.values(), read.headers()))
                .reduce(0, Marks::mix);
        return partitions.isEmpty() ? "-" : HexFormat.of().toHexDigits((int) sum);
    }

    private static long positions(List<Compared> partitions) {
        return sum(partitions, p -> p.pair().source().positions().size());
    }

    private static long sum(List<Compared> partitions, ToLongFunction<Compared> of) {
        return partitions.stream().mapToLong(of).sum();
    }
}
