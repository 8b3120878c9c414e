package io.odradek.tools.mirror.manage;

import io.odradek.wire.api.LeftBehind;
import io.odradek.wire.message.AlterMirrorsResponse.Finding;
import io.odradek.wire.message.DescribeMirrorsResponse.DescribedPartition;
import io.odradek.wire.message.DescribeMirrorsResponse.DescribedTopic;
import java.util.List;
import java.util.Locale;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/** Prints what a failover would lose, and what a planned switch would leave behind. */
record CheckText(MirrorText text) {
    void failover(List<DescribedTopic> topics) {
        text.line("A failover would now lose at most:");
        text.table(
                List.of("TOPIC", "TRANSACTIONS", "OFFSETS", "MS", "OFFSETS-IF-KEEP-RECORDS"),
                topics.stream()
                        .map(topic -> List.of(
                                topic.name(),
                                topic.hasCut() ? "whole" : "may be cut",
                                missing(topic, DescribedPartition::recoveryOffset),
                                topic.partitions().stream().anyMatch(partition -> partition.recoveryMs() < 0)
                                        ? "-"
                                        : Long.toString(topic.partitions().stream()
                                                .mapToLong(DescribedPartition::recoveryMs)
                                                .max()
                                                .orElse(0)),
                                missing(topic, DescribedPartition::offset))));
        text.line("The offsets count from the source's end when it was last seen.");
        text.out().println();
    }

    private static String missing(DescribedTopic topic, ToLongFunction<DescribedPartition> kept) {
        return topic.partitions().stream()
                        .anyMatch(partition -> partition.sourceOffset() < 0 || kept.applyAsLong(partition) < 0)
                ? "-"
                : Long.toString(topic.partitions().stream()
                        .mapToLong(partition -> Math.max(0, partition.sourceOffset() - kept.applyAsLong(partition)))
                        .sum());
    }

    void plannedSwitch(List<Finding> findings) {
        text.line(
                findings.isEmpty()
                        ? "A planned switch would leave nothing behind."
                        : "A planned switch would leave behind:");
        findings.forEach(this::finding);
        List<Finding> blocking = findings.stream().filter(Finding::blocks).toList();
        if (hasObstacle(blocking)) {
            text.line("It does not go ahead unless that changes.");
        } else if (!blocking.isEmpty()) {
            text.line("It does not go ahead unless that changes, or it gets --accept %s.".formatted(kinds(blocking)));
        }
    }

    void finding(Finding finding) {
        text.line("  %s%s: %s"
                .formatted(
                        finding.kind().toLowerCase(Locale.ROOT),
                        finding.blocks() ? "" : " (only a note)",
                        finding.message()));
    }

    static boolean hasObstacle(List<Finding> findings) {
        return findings.stream().anyMatch(finding -> finding.kind().equals(LeftBehind.OBSTACLE));
    }

    static String kinds(List<Finding> findings) {
        return findings.stream()
                .map(finding -> finding.kind().toLowerCase(Locale.ROOT))
                .distinct()
                .collect(Collectors.joining(","));
    }
}
