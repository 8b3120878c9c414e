package io.odradek.tools.recovery;

import io.odradek.common.text.TerminalText;
import io.odradek.tools.recovery.plan.RecoveryPlan;
import io.odradek.tools.transfer.TransferReport;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import java.io.PrintWriter;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/** Prints what a recovery restores, what it cannot, and where records may be lost. */
record RecoveryReport(PrintWriter out, RecoveryPlan plan) {

    void print(Set<Integer> nodes, boolean withTopics) {
        out.printf(
                "Cluster %s, nodes %s, fingerprint %s (must be the same on every node)%n",
                plan.clusterId(), nodes, plan.fingerprint());
        TransferReport report = new TransferReport(out, plan.snapshot().records());
        if (withTopics) {
            report.topics();
        }
        long renamed = nodes.stream()
                .flatMap(node -> plan.stateOf(node).getRenamesList().stream())
                .filter(rename -> rename.getFrom().endsWith("-stray"))
                .count();
        report.section(
                "Recovered",
                List.of(
                        "metadata: " + plan.source(),
                        "voters: " + plan.voters(),
                        "topics: %d, partitions: %d, adopted -stray directories: %d"
                                .formatted(
                                        report.count(MetadataRecord::hasTopic),
                                        report.count(MetadataRecord::hasPartition),
                                        renamed),
                        "ACLs: %d, quotas: %d, SCRAM credentials: %d"
                                .formatted(
                                        report.count(MetadataRecord::hasAcl),
                                        report.count(MetadataRecord::hasClientQuota),
                                        report.count(MetadataRecord::hasScram))));
        report.section("Not recovered", printable(plan.findings().skipped()));
        report.section("Notes", printable(plan.findings().notes()));
        report.section(
                "Acknowledged records may be lost", printable(plan.findings().losses()));
    }

    /** User names may contain any character. */
    private static List<String> printable(Collection<String> lines) {
        return lines.stream().map(TerminalText::printable).toList();
    }
}
