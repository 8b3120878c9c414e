package io.odradek.tools.mirror;

import io.odradek.tools.cli.Launcher;
import io.odradek.tools.cli.Tool;
import io.odradek.tools.mirror.read.ClusterComparison;
import io.odradek.tools.mirror.read.ComparisonScope;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kafka-verify-mirror.sh}: compares a cluster with its mirror or import, record by record. */
@Command(
        name = "kafka-verify-mirror.sh",
        sortOptions = false,
        description = "Compares a cluster with its mirror or import: every record, topic configs, committed"
                + " offsets and ACLs.",
        footer = "Exit status: 0 no difference, 2 differences, 1 not everything could be compared.")
public final class VerifyMirrorCommand extends Tool {
    @Mixin
    private MirrorClusterOptions clusters = new MirrorClusterOptions();

    @Option(
            names = "--same-offsets",
            description = "Records and groups must be at the same offsets, as after an import.")
    private boolean sameOffsets;

    @Option(
            names = "--same-batches",
            description =
                    "Like --same-offsets, and batches and markers must have the same bytes, as after kafka-cluster-mirrors.sh.")
    private boolean sameBatches;

    @Option(
            names = "--json",
            description = "Print one JSON object, with every partition and finding, instead of the table.")
    private boolean json;

    public static void main(String[] args) {
        Launcher.runAndExit(new VerifyMirrorCommand(), args);
    }

    @Override
    public Integer call() throws Exception {
        var depth = sameOffsets ? ComparisonScope.Depth.OFFSETS : ComparisonScope.Depth.WHOLE;
        ComparisonScope scope = clusters.scope(sameBatches ? ComparisonScope.Depth.BATCHES : depth);
        return clusters.run(getClass(), arguments(), (source, target) -> {
            var report = new VerificationReport(ClusterComparison.of(source, target, scope), scope);
            if (json) {
                out().println(VerificationReportJson.of(report, source, target));
            } else {
                report.print(out());
            }
            return report.result().status();
        });
    }
}
