package io.odradek.tools.mirror.read;

import io.odradek.tools.mirror.compare.FindingKind;
import io.odradek.tools.mirror.compare.MirrorFinding;
import io.odradek.tools.mirror.compare.OffsetTranslator;
import io.odradek.tools.mirror.compare.PartitionComparison;
import io.odradek.tools.mirror.compare.RecordDigests;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.jspecify.annotations.Nullable;

/** Extracts from a partition's comparison everything that is needed after its record hashes are released. */
record PartitionResultBuilder(
        PartitionPair pair, RecordDigests source, RecordDigests target, PartitionComparison comparison) {
    PartitionResult build(ComparisonScope scope, List<MirrorFinding> ofBatches) {
        String subject = pair.source().partition().toString();
        var findings = new ArrayList<>(comparison.findings(subject));
        findings.addAll(ofBatches);
        unread("source", source, pair.source())
                .ifPresent(text -> findings.add(new MirrorFinding(FindingKind.UNREAD, subject, text)));
        unread("target", target, pair.target())
                .ifPresent(text -> findings.add(new MirrorFinding(FindingKind.UNREAD, subject, text)));
        if (!comparison.alignment().timed()) {
            findings.add(new MirrorFinding(
                    FindingKind.LEFT_OUT, subject, "timestamps: the target assigns its own, or the records have none"));
        }
        if (pair.criteria().sameOffsets()
                && (comparison.countOf(FindingKind.OLDER) > 0
                        || pair.source().end() > pair.target().end())) {
            findings.add(new MirrorFinding(
                    FindingKind.OFFSETS,
                    subject,
                    "the source has offsets %d to %d, the target %d to %d"
                            .formatted(
                                    source.start(),
                                    pair.source().end(),
                                    target.start(),
                                    pair.target().end())));
        }
        var translator = new OffsetTranslator(comparison, scope.allowed().contains(FindingKind.APPENDED));
        var translated = new TreeMap<String, Long>();
        pair.source()
                .committedOffsets()
                .forEach((group, at) -> translator.translate(at.offset()).ifPresent(to -> translated.put(group, to)));
        Stream.concat(
                        pair.source().committedOffsets().keySet().stream(),
                        pair.target().committedOffsets().keySet().stream())
                .distinct()
                .forEach(group -> offsetMismatch(group, translator).ifPresent(findings::add));
        return new PartitionResult(
                pair,
                PartitionResult.ReadSummary.of(source, comparison.sourceCount()),
                PartitionResult.ReadSummary.of(target, target.size()),
                comparison.alignment().pairs(),
                translated,
                comparison.alignment().lastCopied(),
                findings);
    }

    private Optional<MirrorFinding> offsetMismatch(String group, OffsetTranslator translator) {
        Long from = offset(pair.source(), group);
        Long to = offset(pair.target(), group);
        Optional<String> mismatch;
        if (from == null) {
            mismatch = Optional.of("at target offset %d, but has no offset on the source".formatted(to));
        } else if (to == null) {
            mismatch = Optional.of("at source offset %d, but has no offset on the target".formatted(from));
        } else {
            mismatch = translator.mismatch(from, to);
        }
        return mismatch.map(text -> new MirrorFinding(
                FindingKind.POSITION,
                pair.source().partition().toString(),
                1,
                from,
                to,
                "group " + group + " is " + text));
    }

    private static @Nullable Long offset(PartitionPair.PartitionState partitionState, String group) {
        OffsetAndMetadata position = partitionState.committedOffsets().get(group);
        return position == null ? null : position.offset();
    }

    private static Optional<String> unread(
            String side, RecordDigests read, PartitionPair.PartitionState partitionState) {
        return read.end() >= partitionState.end()
                ? Optional.empty()
                : Optional.of(("offsets %d to %d of the %s are blocked by an open transaction; increase --wait,"
                                + " or see kafka-transactions.sh")
                        .formatted(read.end(), partitionState.end() - 1, side));
    }
}
