package io.odradek.tools.mirror;

import io.odradek.tools.cli.Json;
import io.odradek.tools.mirror.compare.FindingKind;
import io.odradek.tools.mirror.compare.MirrorFinding;
import io.odradek.tools.mirror.read.ComparisonResult;
import io.odradek.tools.mirror.read.ComparisonScope;
import io.odradek.tools.mirror.read.MirrorCluster;
import io.odradek.tools.mirror.read.PartitionPair;
import io.odradek.tools.mirror.read.PartitionResult;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.TreeMap;
import org.apache.kafka.common.IsolationLevel;
import org.jspecify.annotations.Nullable;

/** Formats the result of comparing two clusters as JSON, for {@code kafka-verify-mirror.sh --json}. */
final class VerificationReportJson {
    private VerificationReportJson() {}

    static String of(VerificationReport report, MirrorCluster source, MirrorCluster target) {
        ComparisonResult outcome = report.outcome();
        return Json.write(new Report(
                report.result(),
                outcome.moment(),
                side(source),
                side(target),
                report.scope().isolation(),
                report.scope().sameOffsets(),
                outcome.findings().stream()
                        .map(finding -> finding(finding, report.scope()))
                        .toList(),
                outcome.topics().stream().map(topic -> topic(topic, report)).toList()));
    }

    private static Cluster side(MirrorCluster side) {
        return new Cluster(side.address(), side.clusterId());
    }

    private static FindingJson finding(MirrorFinding finding, ComparisonScope scope) {
        return new FindingJson(
                finding.kind(),
                finding.isFailure(scope.allowed()),
                finding.subject(),
                finding.count(),
                finding.sourceOffset(),
                finding.targetOffset(),
                finding.text());
    }

    private static TopicJson topic(ComparisonResult.Topic topic, VerificationReport report) {
        return new TopicJson(
                topic.name(),
                topic.targetName(),
                report.result(topic.findings()),
                topic.partitions().stream()
                        .map(VerificationReportJson::partition)
                        .toList());
    }

    private static PartitionJson partition(PartitionResult result) {
        PartitionPair pair = result.pair();
        return new PartitionJson(
                pair.source().partition().partition(),
                result.equal(),
                partitionSide(result.source(), pair.source()),
                partitionSide(result.target(), pair.target()));
    }

    private static Contents partitionSide(
            PartitionResult.ReadSummary readSummary, PartitionPair.PartitionState partitionState) {
        var positions = new TreeMap<String, Long>();
        partitionState.committedOffsets().forEach((group, at) -> positions.put(group, at.offset()));
        HexFormat hex = HexFormat.of();
        return new Contents(
                readSummary.start(),
                readSummary.end(),
                readSummary.records(),
                hex.toHexDigits(readSummary.keys()),
                hex.toHexDigits(readSummary.values()),
                hex.toHexDigits(readSummary.headers()),
                positions);
    }

    record Cluster(String bootstrapServer, String clusterId) {}

    record FindingJson(
            FindingKind kind,
            boolean fails,
            String subject,
            long count,
            @Nullable Long sourceOffset,
            @Nullable Long targetOffset,
            String text) {}

    record Contents(
            long startOffset,
            long endOffset,
            long records,
            String keys,
            String values,
            String headers,
            TreeMap<String, Long> positions) {}

    record PartitionJson(int partition, long equal, Contents source, Contents target) {}

    record TopicJson(
            String name, String targetName, VerificationReport.Result result, List<PartitionJson> partitions) {}

    record Report(
            VerificationReport.Result result,
            Instant moment,
            Cluster source,
            Cluster target,
            IsolationLevel isolationLevel,
            boolean sameOffsets,
            List<FindingJson> findings,
            List<TopicJson> topics) {}
}
