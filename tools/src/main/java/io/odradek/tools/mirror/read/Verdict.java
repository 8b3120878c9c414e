package io.odradek.tools.mirror.read;

import io.odradek.tools.mirror.compare.Comparison;
import io.odradek.tools.mirror.compare.Finding;
import io.odradek.tools.mirror.compare.Kind;
import io.odradek.tools.mirror.compare.Marks;
import io.odradek.tools.mirror.compare.Positions;
import java.util.ArrayList;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.jspecify.annotations.Nullable;

/** Draws from a comparison all that is to be kept when its hashes are gone. */
record Verdict(PartitionPair pair, Marks source, Marks target, Comparison comparison) {
    Compared compared(Scope scope) {
        String subject = pair.source().partition().toString();
        var findings = new ArrayList<>(comparison.findings(subject));
        unread("source", source, pair.source())
                .ifPresent(text -> findings.add(new Finding(Kind.UNREAD, subject, text)));
        unread("target", target, pair.target())
                .ifPresent(text -> findings.add(new Finding(Kind.UNREAD, subject, text)));
        if (!comparison.alignment().timed()) {
            findings.add(
                    new Finding(Kind.LEFT_OUT, subject, "timestamps: the target gives its own, or records have none"));
        }
        if (pair.terms().sameOffsets()
                && (comparison.countOf(Kind.OLDER) > 0
                        || pair.source().end() > pair.target().end())) {
            findings.add(new Finding(
                    Kind.OFFSETS,
                    subject,
                    "the source has offsets %d to %d, the target %d to %d"
                            .formatted(
                                    source.start(),
                                    pair.source().end(),
                                    target.start(),
                                    pair.target().end())));
        }
        var positions = new Positions(comparison, scope.allowed().contains(Kind.APPENDED));
        var translated = new TreeMap<String, Long>();
        pair.source()
                .positions()
                .forEach((group, at) -> positions.translate(at.offset()).ifPresent(to -> translated.put(group, to)));
        Stream.concat(pair.source().positions().keySet().stream(), pair.target().positions().keySet().stream())
                .distinct()
                .forEach(group -> misplaced(group, positions).ifPresent(findings::add));
        return new Compared(
                pair,
                Compared.Read.of(source, comparison.sourceCount()),
                Compared.Read.of(target, target.size()),
                comparison.alignment().pairs(),
                translated,
                comparison.alignment().lastCopied(),
                findings);
    }

    private Optional<Finding> misplaced(String group, Positions positions) {
        Long from = offset(pair.source(), group);
        Long to = offset(pair.target(), group);
        Optional<String> fault;
        if (from == null) {
            fault = Optional.of("at target offset %d, and nowhere on the source".formatted(to));
        } else if (to == null) {
            fault = Optional.of("at source offset %d, and nowhere on the target".formatted(from));
        } else {
            fault = positions.fault(from, to);
        }
        return fault.map(text -> new Finding(
                Kind.POSITION, pair.source().partition().toString(), 1, from, to, "group " + group + " is " + text));
    }

    private static @Nullable Long offset(PartitionPair.Half half, String group) {
        OffsetAndMetadata position = half.positions().get(group);
        return position == null ? null : position.offset();
    }

    private static Optional<String> unread(String side, Marks read, PartitionPair.Half half) {
        return read.end() >= half.end()
                ? Optional.empty()
                : Optional.of(
                        "offsets %d to %d of the %s lie behind an open transaction; give a longer --wait, or see kafka-transactions.sh"
                                .formatted(read.end(), half.end() - 1, side));
    }
}
