package io.odradek.tools.mirror;

import io.odradek.tools.cli.Json;
import io.odradek.tools.mirror.compare.MirrorFinding;
import io.odradek.tools.mirror.read.ComparisonResult;
import io.odradek.tools.mirror.read.ComparisonScope;
import io.odradek.tools.mirror.read.MirrorCluster;
import io.odradek.tools.mirror.read.PartitionPair;
import io.odradek.tools.mirror.read.PartitionResult;
import java.util.HexFormat;
import java.util.TreeMap;

/** Formats the result of comparing two clusters as JSON, for {@code kafka-verify-mirror.sh --json}. */
final class VerificationReportJson {
    private VerificationReportJson() {}

    static String of(VerificationReport report, MirrorCluster source, MirrorCluster target) {
        ComparisonResult outcome = report.outcome();
        return Json.write(Json.object(
                "result",
                report.result(),
                "moment",
                outcome.moment(),
                "source",
                side(source),
                "target",
                side(target),
                "isolationLevel",
                report.scope().isolation(),
                "sameOffsets",
                report.scope().depth() == ComparisonScope.Depth.OFFSETS,
                "findings",
                outcome.findings().stream()
                        .map(finding -> finding(finding, report.scope()))
                        .toList(),
                "topics",
                outcome.topics().stream().map(topic -> topic(topic, report)).toList()));
    }

    private static Object side(MirrorCluster side) {
        return Json.object("bootstrapServer", side.address(), "clusterId", side.clusterId());
    }

    private static Object finding(MirrorFinding finding, ComparisonScope scope) {
        return Json.object(
                "kind",
                finding.kind(),
                "fails",
                finding.isFailure(scope.allowed()),
                "subject",
                finding.subject(),
                "count",
                finding.count(),
                "sourceOffset",
                finding.sourceOffset(),
                "targetOffset",
                finding.targetOffset(),
                "text",
                finding.text());
    }

    private static Object topic(ComparisonResult.Topic topic, VerificationReport report) {
        return Json.object(
                "name",
                topic.name(),
                "targetName",
                topic.targetName(),
                "result",
                report.result(topic.findings()),
                "partitions",
                topic.partitions().stream()
                        .map(VerificationReportJson::partition)
                        .toList());
    }

    private static Object partition(PartitionResult result) {
        PartitionPair pair = result.pair();
        return Json.object(
                "partition",
                pair.source().partition().partition(),
                "equal",
                result.equal(),
                "source",
                partitionSide(result.source(), pair.source()),
                "target",
                partitionSide(result.target(), pair.target()));
    }

    private static Object partitionSide(
            PartitionResult.ReadSummary readSummary, PartitionPair.PartitionState partitionState) {
        var positions = new TreeMap<String, Long>();
        partitionState.committedOffsets().forEach((group, at) -> positions.put(group, at.offset()));
        HexFormat hex = HexFormat.of();
        return Json.object(
                "startOffset",
                readSummary.start(),
                "endOffset",
                readSummary.end(),
                "records",
                readSummary.records(),
                "keys",
                hex.toHexDigits(readSummary.keys()),
                "values",
                hex.toHexDigits(readSummary.values()),
                "headers",
                hex.toHexDigits(readSummary.headers()),
                "positions",
                positions);
    }
}
