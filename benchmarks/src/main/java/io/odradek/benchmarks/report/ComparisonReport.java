package io.odradek.benchmarks.report;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** Writes a results directory: the tables, a chart per workload, all samples and the warm-up curves. */
public final class ComparisonReport {
    private final Path directory;
    private final String heading;
    private final String commit;
    private final List<String> contenders;
    private final Set<String> charted = new HashSet<>();

    /**
     * @param contenders in column order; ratios are relative to the first that runs a workload
     */
    public ComparisonReport(Path directory, String heading, String commit, List<String> contenders) {
        this.directory = directory;
        this.heading = heading;
        this.commit = commit;
        this.contenders = contenders;
    }

    public Path table() {
        return directory.resolve("README.md");
    }

    /** Draws the chart of a finished workload, for the next {@link #write}. */
    public void drawChart(Samples samples, String workload) throws IOException {
        Files.createDirectories(directory);
        if (new RatioChart(samples, columns(samples, workload)).draw(workload, directory.resolve(workload + ".png"))) {
            charted.add(workload);
        }
    }

    /**
     * Replaces the output of the previous call, so an aborted run leaves its partial results.
     *
     * @param summary Markdown that follows the workloads' tables
     */
    public void write(Samples samples, String summary) throws IOException {
        Files.createDirectories(directory);
        var markdown = new StringBuilder(heading).append("Measured commit " + commit + ".\n");
        for (String workload : samples.workloads()) {
            markdown.append("\n## ").append(workload).append("\n\n");
            markdown.append(new ComparisonTable(samples, columns(samples, workload)).of(workload));
            if (charted.contains(workload)) {
                markdown.append("\n![](").append(workload).append(".png)\n");
            }
        }
        markdown.append(summary);
        markdown.append(list(
                "Failed trials",
                samples.failures().stream()
                        .map(f -> "%s, round %d, %s: %s".formatted(f.workload(), f.round(), f.contender(), f.reason()))
                        .toList()));
        markdown.append(list("Notes", samples.notes()));
        Files.writeString(table(), markdown);
        Files.writeString(directory.resolve("samples.csv"), csv(samples));
        if (!samples.warmUp().isEmpty()) {
            Files.writeString(directory.resolve("warm-up.csv"), warmUpCsv(samples));
        }
    }

    private static String warmUpCsv(Samples samples) {
        return samples.warmUp().stream()
                .map(point -> String.format(
                        Locale.ROOT,
                        "%s,%d,%.2f,%.3f\n",
                        point.cluster(),
                        point.seconds(),
                        point.cpuSecondsPerMillion(),
                        point.compilerShare()))
                .collect(Collectors.joining(
                        "", "cluster,seconds,CPU s per million records,share of JIT compilers\n", ""));
    }

    /** Returns the contenders that have run the workload. */
    private List<String> columns(Samples samples, String workload) {
        return contenders.stream()
                .filter(contender -> samples.measures(workload).stream()
                        .map(measure -> samples.figure(measure, contender))
                        .anyMatch(figure -> figure.value().isPresent() || figure.failures() > 0))
                .toList();
    }

    /** Shows the first line of each item; the rest is in the progress output. */
    private static String list(String title, List<String> items) {
        return items.isEmpty()
                ? ""
                : items.stream()
                        .map(item -> "* " + item.lines().findFirst().orElse("") + "\n")
                        .collect(Collectors.joining("", "\n## " + title + "\n\n", ""));
    }

    private String csv(Samples samples) {
        return samples.all().stream()
                .map(s -> "%s,\"%s\",\"%s\",\"%s\",%d,%s,%s\n"
                        .formatted(
                                s.measure().workload(),
                                s.measure().label(),
                                s.measure().unit(),
                                s.contender(),
                                s.round(),
                                s.value(),
                                commit))
                .collect(Collectors.joining("", "workload,measure,unit,contender,round,value,commit\n", ""));
    }
}
