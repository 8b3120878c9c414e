package io.odradek.tools.transfer;

import io.odradek.common.id.KafkaUuid;
import io.odradek.tools.cli.TablePrinter;
import io.odradek.tools.transfer.logs.LogTransfer.Method;
import io.odradek.tools.transfer.plan.MetadataRecordFactory;
import io.odradek.tools.transfer.plan.TransferFindings;
import io.odradek.wire.control.metadata.ConfigRecord;
import io.odradek.wire.control.metadata.PartitionRecord;
import io.odradek.wire.control.metadata.Uuid;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Prints what an import or export transfers, what it skips, and where records may be lost. */
public record TransferReport(PrintWriter out, List<MetadataRecord> records) {

    public void topics() {
        Map<Uuid, List<PartitionRecord>> partitions = records.stream()
                .filter(MetadataRecord::hasPartition)
                .map(MetadataRecord::getPartition)
                .collect(Collectors.groupingBy(PartitionRecord::getTopicId));
        Map<String, String> settings = records.stream()
                .map(MetadataRecord::getConfig)
                .filter(config -> config.getResourceType() == MetadataRecordFactory.TOPIC)
                .collect(Collectors.toMap(
                        ConfigRecord::getResourceName,
                        config -> config.getKey() + "=" + config.getValue(),
                        (a, b) -> a + "," + b));
        List<List<String>> rows = new ArrayList<>();
        records.stream()
                .filter(MetadataRecord::hasTopic)
                .map(MetadataRecord::getTopic)
                .forEach(topic -> {
                    List<PartitionRecord> topicPartitions = Objects.requireNonNull(partitions.get(topic.getTopicId()));
                    rows.add(List.of(
                            topic.getName(),
                            KafkaUuid.print(MetadataRecordFactory.id(topic.getTopicId())),
                            Integer.toString(topicPartitions.size()),
                            Integer.toString(topicPartitions.getFirst().getReplicasCount()),
                            settings.getOrDefault(topic.getName(), "")));
                });
        TablePrinter.print(out, List.of("TOPIC", "ID", "PARTITIONS", "REPLICAS", "SETTINGS"), rows);
    }

    void summary(NodeLogTransfer logs, TransferFindings findings) {
        section(
                "Transferred",
                List.of(
                        "topics: %d, partitions: %d, with committed offsets and transaction state"
                                .formatted(count(MetadataRecord::hasTopic), count(MetadataRecord::hasPartition)),
                        "settings: %d, ACLs: %d, quotas: %d, SCRAM credentials: %d, delegation tokens: %d"
                                .formatted(
                                        count(MetadataRecord::hasConfig),
                                        count(MetadataRecord::hasAcl),
                                        count(MetadataRecord::hasClientQuota),
                                        count(MetadataRecord::hasScram),
                                        count(MetadataRecord::hasDelegationToken)),
                        "replicas on this node: %d; %s linked, %s copied, %s converted from message formats 0 and 1"
                                .formatted(
                                        logs.replicas().size(),
                                        size(logs.bytes(Method.LINKED)),
                                        size(logs.bytes(Method.COPIED)),
                                        size(logs.bytes(Method.CONVERTED)))));
        section("Not transferred", findings.skipped());
        section("Notes", findings.notes());
        section("Acknowledged records may be lost", findings.losses());
    }

    public long count(Predicate<MetadataRecord> filter) {
        return records.stream().filter(filter).count();
    }

    public void section(String heading, Collection<String> lines) {
        if (!lines.isEmpty()) {
            out.println(heading + ":");
            lines.forEach(line -> out.println("  " + line));
        }
    }

    static String size(long bytes) {
        int thousands = Math.min(4, (Long.toString(bytes).length() - 1) / 3);
        return thousands == 0
                ? bytes + " B"
                : String.format(
                        Locale.ROOT, "%.1f %cB", bytes / Math.pow(1000, thousands), "kMGT".charAt(thousands - 1));
    }
}
