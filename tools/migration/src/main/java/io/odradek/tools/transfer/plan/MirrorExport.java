package io.odradek.tools.transfer.plan;

import io.odradek.tools.cli.CommandException;
import io.odradek.wire.control.metadata.Uuid;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.control.metadatalog.MirrorEntry;
import io.odradek.wire.control.mirror.MirrorPhase;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** What an export does about cluster mirrors, which Apache Kafka does not have. Stateless. */
final class MirrorExport {
    private static final int NAMES_MAX = 20;

    private MirrorExport() {}

    /** Until its stop, a mirror topic has the source's open transactions, and producer ids that may be assigned again. */
    static void requireStoppedTopics(List<MetadataRecord> metadata) {
        Set<Uuid> unstopped = metadata.stream()
                .map(record -> record.getMirror().getTopic())
                .filter(entry -> entry.hasValue() && entry.getValue().getPhase() != MirrorPhase.STOPPED)
                .map(MirrorEntry.Topic::getTopicId)
                .collect(Collectors.toSet());
        List<String> names = metadata.stream()
                .filter(MetadataRecord::hasTopic)
                .map(MetadataRecord::getTopic)
                .filter(topic -> unstopped.contains(topic.getTopicId()))
                .map(topic -> topic.getName())
                .sorted()
                .toList();
        if (!names.isEmpty()) {
            throw new CommandException(
                    "These topics are still mirrored from another cluster, so nothing was written: %s%s. Start Odradek, stop them with kafka-cluster-mirrors.sh --stop, and export again."
                            .formatted(
                                    String.join(", ", names.subList(0, Math.min(names.size(), NAMES_MAX))),
                                    names.size() > NAMES_MAX ? " and " + (names.size() - NAMES_MAX) + " more" : ""));
        }
    }

    static void report(List<MetadataRecord> metadata, TransferFindings findings) {
        metadata.stream()
                .map(record -> record.getMirror().getDefinition())
                .filter(MirrorEntry.Definition::hasValue)
                .forEach(mirror -> findings.skipped()
                        .add("the mirror %s: Apache Kafka has no cluster mirrors; its topics stay"
                                .formatted(mirror.getName())));
    }
}
