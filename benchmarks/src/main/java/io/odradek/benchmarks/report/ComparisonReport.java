package io.odradek.benchmarks.report;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Writes a results directory: the table, a chart per workload and all samples.
 *
 * @param contenders in column order; ratios are relative to the first
 */
public record ComparisonReport(Path directory, String heading, List<String> contenders) {
    public Path table() {
        return directory.resolve("README.md");
    }

    /** Replaces the output of the previous call, so an aborted run leaves its partial results. */
    public void write(Samples samples) throws IOException {
        Files.createDirectories(directory);
        var markdown = new StringBuilder(heading);
        for (String workload : samples.workloads()) {
            markdown.append("\n## ").append(workload).append("\n\n");
            markdown.append(new ComparisonTable(samples, contenders).of(workload));
            String chart = workload + ".png";
            if (new RatioChart(samples, contenders).draw(workload, directory.resolve(chart))) {
                markdown.append("\n![](").append(chart).append(")\n");
            }
        }
        Files.writeString(table(), markdown);
        Files.writeString(directory.resolve("samples.csv"), csv(samples));
    }

    private static String csv(Samples samples) {
        return samples.all().stream()
                .map(s -> "%s,\"%s\",\"%s\",\"%s\",%d,%s\n"
                        .formatted(
                                s.measure().workload(),
                                s.measure().label(),
                                s.measure().unit(),
                                s.contender(),
                                s.round(),
                                s.value()))
                .collect(Collectors.joining("", "workload,measure,unit,contender,round,value\n", ""));
    }
}
