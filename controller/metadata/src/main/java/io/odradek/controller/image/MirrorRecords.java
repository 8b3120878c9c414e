package io.odradek.controller.image;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.odradek.common.id.KafkaUuid;
import io.odradek.controller.image.mirror.MirrorImage;
import io.odradek.controller.image.mirror.MirrorTopic;
import io.odradek.wire.control.metadata.ConfigRecord;
import io.odradek.wire.control.metadata.MetadataRecord;
import io.odradek.wire.control.mirror.MirrorCheckpoint;
import io.odradek.wire.control.mirror.MirrorPartitionRecord;
import io.odradek.wire.control.mirror.MirrorRecord;
import io.odradek.wire.control.mirror.MirrorSecrets;
import io.odradek.wire.control.mirror.MirrorTopicRecord;
import io.odradek.wire.control.mirror.TopicOwnership;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;

/** Encodes {@link MirrorImage} in the metadata log; see mirror.proto. A null value removes an entry. */
public final class MirrorRecords {
    private static final String PREFIX = "mirror/";
    private static final String BY_NAME = PREFIX + "name/";
    private static final String BY_TOPIC = PREFIX + "topic/";
    private static final String ACLS = PREFIX + "acls";
    private static final String OWNERS = PREFIX + "owners";
    private static final String MIRROR = "mirror";
    private static final String SECRETS = "secrets";
    private static final String TOPIC = "topic";
    private static final String CHECKPOINT = "checkpoint";

    private MirrorRecords() {}

    public static boolean isMirror(ConfigRecord record) {
        return record.getResourceType() == ConfigResource.Type.BROKER.code()
                && record.getResourceName().startsWith(PREFIX);
    }

    /** The mirror whose secrets {@code record} sets; empty for any other record. */
    public static Optional<String> secretsOf(ConfigRecord record) {
        return mirrorOf(record).filter(_ -> record.getKey().equals(SECRETS));
    }

    /** The mirror whose own record or secrets {@code record} changes; empty for any other record. */
    public static Optional<String> mirrorOf(ConfigRecord record) {
        return suffix(record, BY_NAME);
    }

    /** The topic whose state {@code record} changes; empty for any other record. */
    public static Optional<UUID> topicOf(ConfigRecord record) {
        return suffix(record, BY_TOPIC).map(KafkaUuid::parse);
    }

    /** The topic whose ownership {@code record} changes; empty for any other record. */
    public static Optional<UUID> ownedTopicOf(ConfigRecord record) {
        return suffix(record, OWNERS).map(_ -> KafkaUuid.parse(record.getKey()));
    }

    private static Optional<String> suffix(ConfigRecord record, String prefix) {
        String name = record.getResourceName();
        return isMirror(record) && name.startsWith(prefix)
                ? Optional.of(name.substring(prefix.length()))
                : Optional.empty();
    }

    public static MetadataRecord mirror(String name, @Nullable MirrorRecord value) {
        return record(BY_NAME + name, MIRROR, base64(value));
    }

    public static MetadataRecord secrets(String name, @Nullable MirrorSecrets value) {
        return record(BY_NAME + name, SECRETS, base64(value));
    }

    public static MetadataRecord acl(UUID id, @Nullable String mirror) {
        return record(ACLS, KafkaUuid.print(id), mirror);
    }

    public static MetadataRecord owner(UUID topicId, @Nullable TopicOwnership value) {
        return record(OWNERS, KafkaUuid.print(topicId), base64(value));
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
        return record(BY_TOPIC + KafkaUuid.print(id), TOPIC, base64(value));
    }

    public static MetadataRecord checkpoint(UUID topicId, @Nullable MirrorCheckpoint value) {
        return record(BY_TOPIC + KafkaUuid.print(topicId), CHECKPOINT, base64(value));
    }

    public static MetadataRecord partition(UUID topicId, int partition, MirrorPartitionRecord value) {
        return record(BY_TOPIC + KafkaUuid.print(topicId), Integer.toString(partition), base64(value));
    }

    private static @Nullable String base64(@Nullable MessageLite value) {
        return value == null ? null : Base64.getEncoder().encodeToString(value.toByteArray());
    }

    private static MetadataRecord record(String resource, String key, @Nullable String value) {
        ConfigRecord.Builder config = new ConfigResource(ConfigResource.Type.BROKER, resource)
                .toProto()
                .setKey(key);
        return MetadataRecord.newBuilder()
                .setConfig(value == null ? config : config.setValue(value))
                .build();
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

    /** @throws IllegalStateException if the record is malformed, or its topic is not mirrored */
    public static MirrorImage replay(MirrorImage image, ConfigRecord record) {
        var mirrors = image.mirrors();
        var secrets = image.secrets();
        var acls = image.acls();
        var topics = image.topics();
        var owners = image.owners();
        Optional<String> name = mirrorOf(record);
        Optional<UUID> ownedId = ownedTopicOf(record);
        Optional<UUID> topicId = topicOf(record);
        if (topicId.isPresent()) {
            topics = with(topics, topicId.get(), replay(topicId.get(), topics.get(topicId.get()), record));
        } else if (ownedId.isPresent()) {
            owners = with(owners, ownedId.get(), parse(record, TopicOwnership.parser()));
        } else if (name.isEmpty()) {
            acls = with(acls, KafkaUuid.parse(record.getKey()), record.hasValue() ? record.getValue() : null);
        } else if (record.getKey().equals(SECRETS)) {
            secrets = with(secrets, name.get(), parse(record, MirrorSecrets.parser()));
        } else {
            mirrors = with(mirrors, name.get(), parse(record, MirrorRecord.parser()));
        }
        return new MirrorImage(mirrors, secrets, acls, topics, owners);
    }

    private static @Nullable MirrorTopic replay(UUID id, @Nullable MirrorTopic old, ConfigRecord record) {
        MirrorCheckpoint none = MirrorCheckpoint.getDefaultInstance();
        if (record.getKey().equals(TOPIC)) {
            @Nullable MirrorTopicRecord value = parse(record, MirrorTopicRecord.parser());
            if (value == null) {
                return null;
            }
            return old == null
                    ? new MirrorTopic(id, value, HashTreePMap.empty(), none)
                    : new MirrorTopic(id, value, old.partitions(), old.checkpoint());
        }
        if (old == null) {
            throw new IllegalStateException(
                    "the metadata log changes " + record.getResourceName() + ", which is not mirrored");
        }
        if (record.getKey().equals(CHECKPOINT)) {
            return new MirrorTopic(
                    id,
                    old.record(),
                    old.partitions(),
                    Objects.requireNonNullElse(parse(record, MirrorCheckpoint.parser()), none));
        }
        var partitions =
                with(old.partitions(), Integer.valueOf(record.getKey()), parse(record, MirrorPartitionRecord.parser()));
        return new MirrorTopic(id, old.record(), partitions, old.checkpoint());
    }

    private static <K, V> PMap<K, V> with(PMap<K, V> map, K key, @Nullable V value) {
        return value == null ? map.minus(key) : map.plus(key, value);
    }

    private static <T> @Nullable T parse(ConfigRecord record, Parser<T> parser) {
        try {
            return record.hasValue() ? parser.parseFrom(Base64.getDecoder().decode(record.getValue())) : null;
        } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
            throw new IllegalStateException(
                    "the metadata log has a malformed record for " + record.getResourceName(), e);
        }
    }
}
