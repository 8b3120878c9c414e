package io.odradek.controller.image;

import static io.odradek.controller.image.Uuids.fromProto;
import static io.odradek.controller.image.Uuids.toProto;

import io.odradek.common.id.KafkaUuid;
import io.odradek.controller.image.mirror.MirrorImage;
import io.odradek.controller.image.mirror.MirrorTopic;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.control.metadatalog.MirrorEntry;
import io.odradek.wire.control.mirror.MirrorCheckpoint;
import io.odradek.wire.control.mirror.MirrorPartitionRecord;
import io.odradek.wire.control.mirror.MirrorRecord;
import io.odradek.wire.control.mirror.MirrorSecrets;
import io.odradek.wire.control.mirror.MirrorTopicRecord;
import io.odradek.wire.control.mirror.TopicOwnership;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashTreePMap;

/** Encodes {@link MirrorImage} in the metadata log. A null value removes an entry. */
public final class MirrorRecords {
    private MirrorRecords() {}

    /** The mirror whose own record or secrets {@code entry} changes; empty for any other entry. */
    public static Optional<String> mirrorOf(MirrorEntry entry) {
        return switch (entry.getEntryCase()) {
            case DEFINITION -> Optional.of(entry.getDefinition().getName());
            case SECRETS -> Optional.of(entry.getSecrets().getName());
            default -> Optional.empty();
        };
    }

    /** The topic whose state or ownership {@code entry} changes; empty for any other entry. */
    public static Optional<UUID> topicOf(MirrorEntry entry) {
        return switch (entry.getEntryCase()) {
            case OWNER -> Optional.of(fromProto(entry.getOwner().getTopicId()));
            case TOPIC -> Optional.of(fromProto(entry.getTopic().getTopicId()));
            case CHECKPOINT -> Optional.of(fromProto(entry.getCheckpoint().getTopicId()));
            case PARTITION -> Optional.of(fromProto(entry.getPartition().getTopicId()));
            default -> Optional.empty();
        };
    }

    public static MetadataRecord mirror(String name, @Nullable MirrorRecord value) {
        var entry = MirrorEntry.Definition.newBuilder().setName(name);
        return record(MirrorEntry.newBuilder().setDefinition(value == null ? entry : entry.setValue(value)));
    }

    public static MetadataRecord secrets(String name, @Nullable MirrorSecrets value) {
        var entry = MirrorEntry.Secrets.newBuilder().setName(name);
        return record(MirrorEntry.newBuilder().setSecrets(value == null ? entry : entry.setValue(value)));
    }

    public static MetadataRecord acl(UUID id, @Nullable String mirror) {
        var entry = MirrorEntry.Acl.newBuilder().setId(toProto(id));
        return record(MirrorEntry.newBuilder().setAcl(mirror == null ? entry : entry.setValue(mirror)));
    }

    public static MetadataRecord owner(UUID topicId, @Nullable TopicOwnership value) {
        var entry = MirrorEntry.Owner.newBuilder().setTopicId(toProto(topicId));
        return record(MirrorEntry.newBuilder().setOwner(value == null ? entry : entry.setValue(value)));
    }

    /** The records that forget a topic which is being deleted. */
    public static List<MetadataRecord> onDeletion(MirrorImage image, UUID topicId) {
        List<MetadataRecord> records = new ArrayList<>();
        if (image.topic(topicId) != null) {
            records.add(topic(topicId, null));
        }
        if (image.owners().containsKey(topicId)) {
            records.add(owner(topicId, null));
        }
        return records;
    }

    /** Precedes the topic's other records. Removing it removes them too. */
    public static MetadataRecord topic(UUID id, @Nullable MirrorTopicRecord value) {
        var entry = MirrorEntry.Topic.newBuilder().setTopicId(toProto(id));
        return record(MirrorEntry.newBuilder().setTopic(value == null ? entry : entry.setValue(value)));
    }

    public static MetadataRecord checkpoint(UUID topicId, @Nullable MirrorCheckpoint value) {
        var entry = MirrorEntry.Checkpoint.newBuilder().setTopicId(toProto(topicId));
        return record(MirrorEntry.newBuilder().setCheckpoint(value == null ? entry : entry.setValue(value)));
    }

    public static MetadataRecord partition(UUID topicId, int partition, MirrorPartitionRecord value) {
        return record(MirrorEntry.newBuilder()
                .setPartition(MirrorEntry.Partition.newBuilder()
                        .setTopicId(toProto(topicId))
                        .setPartition(partition)
                        .setValue(value)));
    }

    private static MetadataRecord record(MirrorEntry.Builder entry) {
        return MetadataRecord.newBuilder().setMirror(entry).build();
    }

    /** The records that restore the image, in an order that depends on its content alone. */
    public static List<MetadataRecord> snapshot(MirrorImage image) {
        List<MetadataRecord> records = new ArrayList<>();
        new TreeMap<>(image.mirrors()).forEach((name, value) -> records.add(mirror(name, value)));
        new TreeMap<>(image.secrets()).forEach((name, value) -> records.add(secrets(name, value)));
        new TreeMap<>(image.acls()).forEach((id, name) -> records.add(acl(id, name)));
        new TreeMap<>(image.owners()).forEach((id, value) -> records.add(owner(id, value)));
        new TreeMap<>(image.topics()).forEach((id, topic) -> {
            records.add(topic(id, topic.record()));
            records.add(checkpoint(id, topic.checkpoint()));
            new TreeMap<>(topic.partitions()).forEach((index, value) -> records.add(partition(id, index, value)));
        });
        return records;
    }

    /** @throws IllegalStateException if the entry's topic is not mirrored */
    public static MirrorImage replay(MirrorImage image, MirrorEntry entry) {
        var mirrors = image.mirrors();
        var secrets = image.secrets();
        var acls = image.acls();
        var topics = image.topics();
        var owners = image.owners();
        switch (entry.getEntryCase()) {
            case DEFINITION -> {
                var it = entry.getDefinition();
                mirrors = it.hasValue() ? mirrors.plus(it.getName(), it.getValue()) : mirrors.minus(it.getName());
            }
            case SECRETS -> {
                var it = entry.getSecrets();
                secrets = it.hasValue() ? secrets.plus(it.getName(), it.getValue()) : secrets.minus(it.getName());
            }
            case ACL -> {
                var it = entry.getAcl();
                UUID id = fromProto(it.getId());
                acls = it.hasValue() ? acls.plus(id, it.getValue()) : acls.minus(id);
            }
            case OWNER -> {
                var it = entry.getOwner();
                UUID id = fromProto(it.getTopicId());
                owners = it.hasValue() ? owners.plus(id, it.getValue()) : owners.minus(id);
            }
            case TOPIC, CHECKPOINT, PARTITION -> {
                UUID id = topicOf(entry).orElseThrow();
                topics = entry.hasTopic() && !entry.getTopic().hasValue()
                        ? topics.minus(id)
                        : topics.plus(id, changed(id, topics.get(id), entry));
            }
            case ENTRY_NOT_SET -> throw ImageBuilder.unknownRecord();
        }
        return new MirrorImage(mirrors, secrets, acls, topics, owners);
    }

    private static MirrorTopic changed(UUID id, @Nullable MirrorTopic old, MirrorEntry entry) {
        if (entry.hasTopic()) {
            MirrorTopicRecord value = entry.getTopic().getValue();
            return old == null
                    ? new MirrorTopic(id, value, HashTreePMap.empty(), MirrorCheckpoint.getDefaultInstance())
                    : new MirrorTopic(id, value, old.partitions(), old.checkpoint());
        }
        if (old == null) {
            throw new IllegalStateException(
                    "the metadata log changes topic id " + KafkaUuid.print(id) + ", which is not mirrored");
        }
        if (entry.hasCheckpoint()) {
            return new MirrorTopic(
                    id, old.record(), old.partitions(), entry.getCheckpoint().getValue());
        }
        MirrorEntry.Partition partition = entry.getPartition();
        return new MirrorTopic(
                id,
                old.record(),
                old.partitions().plus(partition.getPartition(), partition.getValue()),
                old.checkpoint());
    }
}
