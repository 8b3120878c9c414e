package io.odradek.tools.transfer.plan;

import io.odradek.tools.cli.CommandException;
import io.odradek.wire.control.metadata.ConfigRecord;
import io.odradek.wire.control.metadata.Uuid;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.control.metadatalog.TieringEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** What an export does about tiered storage, whose objects Apache Kafka cannot read. Stateless. */
final class TieredExport {
    static final String ENABLE = "remote.storage.enable";

    private static final int NAMES_MAX = 20;

    private TieredExport() {}

    /**
     * Refuses the export while a topic has a remote log. Its local logs may lack most of its records, and copying them
     * back loses nothing, so this is not a loss that the operator can accept.
     */
    static void requireLocalTopics(List<MetadataRecord> metadata) {
        Set<Uuid> withHeads = metadata.stream()
                .map(record -> record.getTiering().getHead())
                .filter(TieringEntry.Head::hasValue)
                .map(TieringEntry.Head::getTopicId)
                .collect(Collectors.toSet());
        List<String> tiered = metadata.stream()
                .filter(MetadataRecord::hasTopic)
                .map(MetadataRecord::getTopic)
                .filter(topic -> withHeads.contains(topic.getTopicId()))
                .map(topic -> topic.getName())
                .sorted()
                .toList();
        if (!tiered.isEmpty()) {
            throw new CommandException(
                    ("These topics have records in tiered storage, which Apache Kafka cannot read, so nothing was written:"
                                    + " %s%s. Start Odradek and set %s=false on them, without"
                                    + " remote.log.delete.on.disable: the brokers then copy the records back to their"
                                    + " disks. Export again when kafka-get-offsets.sh --time latest-tiered shows no"
                                    + " offset for them.")
                            .formatted(
                                    String.join(", ", tiered.subList(0, Math.min(tiered.size(), NAMES_MAX))),
                                    tiered.size() > NAMES_MAX ? " and " + (tiered.size() - NAMES_MAX) + " more" : "",
                                    ENABLE));
        }
    }

    /** Returns the dynamic configs without those of tiered storage. No topic has a remote log. */
    static List<ConfigRecord> without(List<ConfigRecord> settings, TransferFindings findings) {
        List<ConfigRecord> others = new ArrayList<>();
        for (ConfigRecord setting : settings) {
            if (setting.getKey().equals(ENABLE)
                    && Boolean.parseBoolean(setting.getValue().strip())) {
                findings.skipped()
                        .add(DynamicConfigMigration.name(setting)
                                + ": nothing was uploaded yet, so it has all records");
            } else {
                others.add(setting);
            }
        }
        return others;
    }

    static void report(List<MetadataRecord> metadata, TransferFindings findings) {
        if (metadata.stream().anyMatch(record -> record.getTiering().hasStoreId())) {
            findings.notes()
                    .add("the object store keeps its backups and the objects that Odradek had not deleted yet:"
                            + " delete them when you no longer need them");
        }
    }
}
