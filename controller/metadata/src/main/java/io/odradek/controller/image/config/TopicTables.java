package io.odradek.controller.image.config;

import io.odradek.config.table.TableKeys;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.TopicImage;
import io.odradek.controller.image.Uuids;
import io.odradek.controller.image.table.TableImage;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.control.tables.TableRecord;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

/** Relates the Iceberg tables of an image to its topics and their configs. Pure. */
public record TopicTables(ClusterImage image) {
    /** The names of the tables that topics' configs ask for, by topic. */
    public SortedMap<String, String> wanted() {
        SortedMap<String, String> tables = new TreeMap<>();
        image.configs().forEach((resource, configs) -> {
            if (resource.type() == ConfigResource.Type.TOPIC && TableKeys.isEnabled(configs)) {
                tables.put(resource.name(), TableKeys.tableName(resource.name(), configs));
            }
        });
        return tables;
    }

    public Optional<String> wantedBy(String topic) {
        return Optional.of(image.configsOf(ConfigResource.topic(topic)))
                .filter(TableKeys::isEnabled)
                .map(configs -> TableKeys.tableName(topic, configs));
    }

    /** The name whose ACLs apply to the table. A deleted topic can be restored under another. */
    public String topicOf(TableRecord table) {
        return image.topic(Uuids.fromProto(table.getTopicId()))
                .map(TopicImage::name)
                .orElse(table.getTopic());
    }

    public boolean isDeleting(TableRecord table) {
        UUID topicId = Uuids.fromProto(table.getTopicId());
        return table.getDeleting()
                || (table.getDeleteAtPurge()
                        && image.topic(topicId).isEmpty()
                        && image.deletedTopics().retained(topicId).isEmpty());
    }

    /** Whether its catalog has had the table. */
    public static boolean isCreated(TableRecord table) {
        return table.getCreatedExternally() || table.hasRows();
    }

    /** The registered tables, by each name that they {@linkplain TableKeys#claims claim}. */
    public record Names(Map<String, Map.Entry<String, TableRecord>> claimed) {
        /** The table that keeps this topic from having one of that name. */
        public Optional<String> rivalOf(String name, UUID topicId) {
            return TableKeys.claims(name).stream()
                    .flatMap(claim -> Stream.ofNullable(claimed.get(claim)))
                    .filter(other -> !other.getKey().equals(name)
                            || !Uuids.fromProto(other.getValue().getTopicId()).equals(topicId))
                    .map(Map.Entry::getKey)
                    .findFirst();
        }
    }

    public Names names() {
        Map<String, Map.Entry<String, TableRecord>> claimed = new HashMap<>();
        image.tables()
                .byName()
                .forEach((name, table) ->
                        TableKeys.claims(name).forEach(claim -> claimed.put(claim, Map.entry(name, table))));
        return new Names(claimed);
    }

    public static String nameIsTaken(String rival) {
        return "The name is taken by table %s, which holds other records. Set %s to another name, or delete that table with kafka-iceberg.sh --delete."
                .formatted(rival, TableKeys.TABLE.name());
    }

    /** The records by which a topic's tables outlive its name and its configs. */
    public List<MetadataRecord> onDeletion(TopicImage topic) {
        Map<String, String> configs = image.configsOf(ConfigResource.topic(topic.name()));
        return image.tables().byName().entrySet().stream()
                .filter(table -> Uuids.fromProto(table.getValue().getTopicId()).equals(topic.id()))
                .sorted(Map.Entry.comparingByKey())
                .map(table -> TableImage.record(
                        table.getKey(),
                        table.getValue().toBuilder()
                                .setTopic(topic.name())
                                .setDeleteAtPurge(TableKeys.DELETE.in(configs))
                                .build()))
                .toList();
    }
}
