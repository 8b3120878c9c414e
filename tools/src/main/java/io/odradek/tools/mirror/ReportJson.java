package io.odradek.tools.mirror;

import io.odradek.tools.cli.Json;
import io.odradek.tools.mirror.compare.Finding;
import io.odradek.tools.mirror.read.Compared;
import io.odradek.tools.mirror.read.Outcome;
import io.odradek.tools.mirror.read.PartitionPair;
import io.odradek.tools.mirror.read.Scope;
import io.odradek.tools.mirror.read.Side;
import java.util.HexFormat;
import java.util.TreeMap;

/** An outcome as it is kept. */
final class ReportJson {
    private ReportJson() {}

    static String of(Report report, Side source, Side target) {
        Outcome outcome = report.outcome();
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
                report.scope().depth() == Scope.Depth.OFFSETS,
                "findings",
                outcome.findings().stream()
                        .map(finding -> finding(finding, report.scope()))
                        .toList(),
                "topics",
                outcome.topics().stream().map(topic -> topic(topic, report)).toList()));
    }

    private static Object side(Side side) {
        return Json.object("bootstrapServer", side.address(), "clusterId", side.clusterId());
    }

    private static Object finding(Finding finding, Scope scope) {
        return Json.object(
                "kind",
                finding.kind(),
                "fails",
                finding.counts(scope.allowed()),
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

    private static Object topic(Outcome.Topic topic, Report report) {
        return Json.object(
                "name",
                topic.name(),
                "targetName",
                topic.targetName(),
                "result",
                report.result(topic.findings()),
                "partitions",
                topic.partitions().stream().map(ReportJson::partition).toList());
    }

    private static Object partition(Compared compared) {
        PartitionPair pair = compared.pair();
        return Json.object(
                "partition",
                pair.source().partition().partition(),
                "equal",
                compared.equal(),
                "source",
                half(compared.source(), pair.source()),
                "target",
                half(compared.target(), pair.target()));
    }

    private static Object half(Compared.Read read, PartitionPair.Half half) {
        var positions = new TreeMap<String, Long>();
        half.positions().forEach((group, at) -> positions.put(group, at.offset()));
        HexFormat hex = HexFormat.of();
        return Json.object(
                "startOffset",
                read.start(),
                "endOffset",
                read.end(),
                "records",
                read.records(),
                "keys",
                hex.toHexDigits(read.keys()),
                "values",
                hex.toHexDigits(read.values()),
                "headers",
                hex.toHexDigits(read.headers()),
                "positions",
                positions);
    }
}
